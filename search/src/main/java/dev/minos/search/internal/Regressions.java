package dev.minos.search.internal;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.generate.DrawContext;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.TrafficProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A search that goes on after a fix first shows whether the earlier findings are gone. */
final class Regressions implements Strategy.First {
    private static final int MOST = 5;

    final List<Scenario> waiting;

    Regressions(SearchRecord earlier, SearchedSystem system, Scope scope) {
        Stream<Scenario> all = earlier.findings().stream().flatMap(finding -> scenario(finding, system, scope));
        waiting = new ArrayList<>(all.limit(MOST).toList());
    }

    @Override
    public boolean isDue(DrawContext context) {
        return !waiting.isEmpty();
    }

    @Override
    public Draft draw(DrawContext context) {
        return new Draft(TrafficProfile.USUAL, waiting.get(0).plan().steps());
    }

    private static Stream<Scenario> scenario(SearchRecord.Located earlier, SearchedSystem system, Scope scope) {
        try {
            Path file =
                    earlier.directory().resolve(earlier.finding().reproduction().scenario());
            Scenario scenario = Files.exists(file) ? system.fitted(system.read(file)) : null;
            return scenario != null && scope.admits(scenario) ? Stream.of(scenario) : Stream.empty();
        } catch (IOException | RuntimeException outdated) {
            // The system file has changed since.
            return Stream.empty();
        }
    }
}
