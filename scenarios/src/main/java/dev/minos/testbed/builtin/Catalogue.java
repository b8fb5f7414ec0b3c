package dev.minos.testbed.builtin;

import dev.minos.fault.internal.support.Bundled;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.system.ReadMode;
import dev.minos.testbed.fit.Fitting;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The scenarios and suites that come with Minos: the YAML files in {@code scenarios/builtin}. The files refer
 * to read modes by role. The scenarios returned here have the standard names instead, and so run on Minos' own nodes as
 * they are; {@link Fitting} adapts them to other systems.
 */
public final class Catalogue {
    private static final String ROOT = "/dev/minos/scenarios/";
    /** Caches the scenarios, which are loaded on demand: a command needs few of them, and some many times. */
    private static final Map<String, Scenario> LOADED = new ConcurrentHashMap<>();

    private Catalogue() {}

    /** Holds the list of suites, so that it is read on first use. */
    private static final class Index {
        private static final String FILE = "suites.yaml";
        static final List<YamlMap> SUITES =
                YamlMap.parse(FILE, resource(FILE)).allowing(List.of("suites")).maps("suites");
    }

    /** Returns every suite, in the order for listing. */
    public static List<Suite> suites() {
        return Index.SUITES.stream().map(Catalogue::suite).toList();
    }

    /** Returns every scenario of every suite, once. */
    public static List<Scenario> scenarios() {
        return names().map(Catalogue::load).toList();
    }

    public static Optional<Suite> suite(String name) {
        return Index.SUITES.stream()
                .filter(suite -> suite.text("name").equals(name))
                .findFirst()
                .map(Catalogue::suite);
    }

    public static Optional<Scenario> scenario(String name) {
        return names().filter(name::equals).findFirst().map(Catalogue::load);
    }

    private static Stream<String> names() {
        return Index.SUITES.stream()
                .flatMap(suite -> suite.texts("scenarios").stream())
                .distinct();
    }

    private static Suite suite(YamlMap suite) {
        suite.allowing(List.of("name", "description", "scenarios"));
        List<Scenario> scenarios =
                suite.texts("scenarios").stream().map(Catalogue::load).toList();
        return new Suite(suite.text("name"), suite.text("description"), scenarios);
    }

    /**
     * Returns the text that {@link #scenario} reads, as a template for users. It is the file with the standard names of
     * the read modes.
     */
    public static String source(String scenario) {
        String text = resource(scenario + ".yaml");
        for (ReadMode mode : ReadMode.STANDARD) {
            // Replace a role only in a key, or in the value of 'until' or 'stop-at-violation'. Descriptions stay as
            // they are.
            String role = mode.role().text();
            text = text.replaceAll("\\b" + role + "(?=(-read|-txn|-poll)?: )", mode.name())
                    .replaceAll("(?m)^((?:until|stop-at-violation): .*)\\b" + role + "\\b", "$1" + mode.name());
        }
        return text;
    }

    private static Scenario load(String name) {
        return LOADED.computeIfAbsent(name, unused -> ScenarioFile.parse(name + ".yaml", source(name)));
    }

    private static String resource(String name) {
        return Bundled.text(Catalogue.class, ROOT + name);
    }
}
