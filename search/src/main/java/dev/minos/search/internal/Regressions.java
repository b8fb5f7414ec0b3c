package dev.minos.search.internal;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.internal.generate.DrawContext;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.TrafficProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A search that goes on after a fix first shows whether the earlier findings are gone. */
final class Regressions implements Strategy.First {
    private static final int MOST = 5;

    final List<Scenario> waiting;

    Regressions(SearchRecord earlier, SearchedSystem system, Scope scope) {
        Stream<Scenario> all =
                earlier.findings().stream().flatMap(finding -> scenario(finding.scenario(), system, scope));
        waiting = new ArrayList<>(all.limit(MOST).toList());
    }

    /** Returns the names of earlier and known findings, by the text of their scenario. */
    static Map<String, List<String>> names(
            SearchRecord earlier, KnownFindings known, SearchedSystem system, Scope scope) {
        Map<String, Path> files = new HashMap<>();
        earlier.findings().forEach(old -> files.put(old.finding().id(), old.scenario()));
        files.putAll(known.scenarios());
        Map<String, List<String>> names = new HashMap<>();
        files.forEach((name, file) -> scenario(file, system, scope)
                .forEach(one -> names.computeIfAbsent(ScenarioYaml.text(one), unused -> new ArrayList<>())
                        .add(name)));
        return names;
    }

    @Override
    public boolean isDue(DrawContext context) {
        return !waiting.isEmpty();
    }

    @Override
    public Draft draw(DrawContext context) {
        return new Draft(TrafficProfile.USUAL, waiting.get(0).plan().steps());
    }

    /** Returns the scenario of a finding, unless this search cannot run it. */
    static Stream<Scenario> scenario(Path file, SearchedSystem system, Scope scope) {
        try {
            Scenario scenario = Files.exists(file) ? system.fitted(system.read(file)) : null;
            return scenario != null && scope.admits(scenario) ? Stream.of(scenario) : Stream.empty();
        } catch (IOException | RuntimeException outdated) {
            // The system file has changed since.
            return Stream.empty();
        }
    }
}
