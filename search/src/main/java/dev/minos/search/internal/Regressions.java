package dev.minos.search.internal;

import dev.minos.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A search that goes on after a fix first shows whether the earlier findings are gone. */
final class Regressions {
    private static final int MOST = 5;

    private Regressions() {}

    static List<Scenario> of(SearchRecord earlier, SearchedSystem system, Scope scope) {
        return earlier.findings().stream()
                .flatMap(finding -> scenario(finding, system, scope))
                .limit(MOST)
                .toList();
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
