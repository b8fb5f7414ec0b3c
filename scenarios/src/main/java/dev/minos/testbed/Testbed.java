package dev.minos.testbed;

import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.report.ReportPage;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.SuiteRun;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.search.strategy.Nightly;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testbed.fit.Fitting;
import dev.minos.yaml.internal.Suggestion;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Selects scenarios by name, fits them to a place, and runs a single one for a program. */
public final class Testbed {
    public static final String DEFAULT_SUITE = "quick";

    private Testbed() {}

    /**
     * Returns the suite for the names on a command line. The name of one suite gives that suite. Other names are
     * combined into a new suite, which has a scenario only once even if several suites contain it.
     */
    public static Suite suite(List<String> names, Place place) throws IOException {
        Suite known = names.size() == 1 ? Catalogue.suite(names.get(0)).orElse(null) : null;
        if (known != null) {
            return known;
        }
        Set<Scenario> all = new LinkedHashSet<>();
        for (String name : names) {
            all.addAll(named(name, place));
        }
        List<Scenario> scenarios = List.copyOf(all);
        if (Set.copyOf(names).size() < names.size()
                || scenarios.stream().map(Scenario::name).distinct().count() < scenarios.size()) {
            throw new UnusableException("A scenario is named twice.");
        }
        String name = scenarios.size() == 1 ? scenarios.get(0).name() : "custom";
        return new Suite(name, "The scenarios named on the command line.", scenarios);
    }

    /** @param place decides which read modes and node options a file may name */
    public static List<Scenario> named(String name, Place place) throws IOException {
        if (name.matches("(?is).*\\.ya?ml")) {
            return List.of(place.read(UnusableException.unlessReadable(Path.of(name))));
        }
        return Catalogue.suite(name)
                .map(Suite::scenarios)
                .orElseGet(() -> List.of(Catalogue.scenario(name).orElseThrow(() -> unknown(name))));
    }

    private static UnusableException unknown(String name) {
        List<String> known = new ArrayList<>();
        Catalogue.suites().forEach(suite -> known.add(suite.name()));
        Catalogue.scenarios().forEach(scenario -> known.add(scenario.name()));
        return new UnusableException("There is no scenario or suite '" + name + "'." + Suggestion.of(name, known));
    }

    /**
     * Fits each scenario of a suite to the place. Scenarios that do not fit are skipped if all {@code names} are
     * built-in suites, and are an error otherwise.
     */
    public static Suite fitted(Suite suite, List<String> names, Place place, Consumer<String> told) {
        boolean mayLeaveOut = suite.scenarios().size() > 1
                && names.stream().allMatch(name -> Catalogue.suite(name).isPresent());
        List<Scenario> fitted = new ArrayList<>();
        Map<String, String> skipped = new LinkedHashMap<>();
        Map<String, List<String>> without = new LinkedHashMap<>();
        String lastReason = "";
        Scenario unpromised = null;
        for (Scenario scenario : suite.scenarios()) {
            Scenario possible = null;
            try {
                // With --nodes, the cluster may have fewer nodes than the faults name.
                String problem = place.carriesMessages() ? null : scenario.misfit();
                if (problem != null) {
                    throw new Fitting.UnfitException("in " + scenario.name() + ", " + problem);
                }
                List<String> parts = new ArrayList<>();
                possible = place.fitted(scenario, parts::add);
                fitted.add(isOfASuite(scenario, suite, names) ? Promised.within(possible, place, told) : possible);
                parts.forEach(part -> add(without, part, scenario.name()));
            } catch (Fitting.UnfitException e) {
                lastReason = String.valueOf(e.getMessage());
                unpromised = possible == null ? unpromised : possible;
                if (!mayLeaveOut && possible == null) {
                    throw new UnusableException("Nothing to run: " + lastReason + ".");
                }
                skipped.put(scenario.name(), lastReason);
            }
        }
        tellOmissions(without, skipped, told);
        if (unpromised != null
                && names.stream().allMatch(DEFAULT_SUITE::equals)
                && fitted.stream().noneMatch(Scenario::breaks)) {
            fitted.addAll(Promised.substitutes(unpromised, place, told));
        }
        if (fitted.isEmpty()) {
            throw new UnusableException("No scenario of '" + suite.name() + "' can run: " + lastReason + ".");
        }
        return new Suite(suite.name(), suite.description(), fitted, skipped);
    }

    /** Reports each missing feature once. The report gives the full reason for each skipped scenario. */
    private static void tellOmissions(
            Map<String, List<String>> without, Map<String, String> skipped, Consumer<String> told) {
        Map<String, List<String>> parts = new LinkedHashMap<>();
        without.forEach((part, all) -> add(parts, String.join(", ", all) + (all.size() > 1 ? " run" : " runs"), part));
        parts.forEach((start, all) -> told.accept(start + " on this system without " + String.join(", ", all)));
        Map<String, List<String>> names = new LinkedHashMap<>();
        skipped.forEach((name, why) -> add(names, why.replaceFirst("^(the workload )?'.*?' of \\S+", "each"), name));
        names.forEach((why, all) -> told.accept("skipped: " + String.join(", ", all) + ", because "
                + (all.size() > 1 ? why : skipped.get(all.get(0)))));
    }

    private static void add(Map<String, List<String>> groups, String key, String member) {
        groups.computeIfAbsent(key, unused -> new ArrayList<>()).add(member);
    }

    /**
     * Returns whether Minos chose the scenario as part of a suite. One that the user has named or written injects its
     * faults, whatever the store promises.
     */
    private static boolean isOfASuite(Scenario scenario, Suite suite, List<String> names) {
        return names.isEmpty()
                ? suite.scenarios().size() > 1
                : names.contains(Nightly.NAME)
                        || (!names.contains(scenario.name())
                                && names.stream()
                                        .flatMap(name -> Catalogue.suite(name).stream())
                                        .flatMap(named -> named.scenarios().stream())
                                        .anyMatch(member -> member.name().equals(scenario.name())));
    }

    /**
     * Returns the built-in scenario with this name, or reads one from a file. {@code system} is a value of
     * {@code --system}.
     */
    public static Scenario scenario(String nameOrFile, String system) throws IOException {
        List<Scenario> named = named(nameOrFile, Places.of(system));
        if (named.size() != 1) {
            throw new UnusableException("'" + nameOrFile + "' is a suite; name a single scenario.");
        }
        return named.get(0);
    }

    /** Runs a scenario in this process, which cannot enter namespaces, and writes its report below {@code out}. */
    public static RunResult run(Scenario scenario, String system, long seed, Path out, PrintWriter told, String command)
            throws IOException, InterruptedException {
        Place place = Places.of(system);
        if (place.needsNamespaces() && !NamespaceTestbed.inside()) {
            throw new UnusableException(
                    system + " has 'network: namespace', which a JUnit test cannot provide: use 'minos run --system "
                            + system + "'.");
        }
        Suite suite = fitted(
                new Suite(scenario.name(), scenario.description(), List.of(scenario)), List.of(), place, told::println);
        RunDirectory directory = RunDirectory.create(out, suite.name(), Instant.now(), seed);
        Clusters clusters = new Clusters(place, seed, Links.AS_NEEDED, told::println);
        ScenarioRun.Setup setup = new ScenarioRun.Setup(
                seed, null, command, clusters, new Console(told, false, clusters.secrets()::masked));
        RunResult result =
                new SuiteRun(suite, setup, directory, ended -> {}).run().get(0);
        try {
            ReportPage.write(directory.path());
        } catch (IOException e) {
            told.println("The report could not be written: " + Reason.of(e));
        }
        return result;
    }
}
