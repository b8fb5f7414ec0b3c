package dev.minos.scenario.internal.execute.reuse;

import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A scenario whose workload runs beside that of an episode, on other keys and under the episode's faults. */
public record Companion(Scenario scenario, RunDirectory directory) {
    /** Copies what was recorded only once: the faults, events, logs and the system's description. */
    public void copyClusterFiles(RunDirectory episode) throws IOException {
        try (Stream<Path> files = Files.list(episode.path())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = directory.path().resolve(file.getFileName());
                if (!Files.exists(copy) && !file.equals(episode.verdict())) {
                    Files.copy(file, copy);
                }
            }
        }
        Trees.copy(episode.nodes(), directory.nodes());
    }
}
