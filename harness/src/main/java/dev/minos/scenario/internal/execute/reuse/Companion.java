package dev.minos.scenario.internal.execute.reuse;

import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A scenario whose workload runs beside that of an episode, on other keys and under the episode's faults. */
public record Companion(Scenario scenario, RunDirectory directory) {
    /**
     * Returns the workloads that a scenario has {@code beside} its own. Nothing is expected of them, and {@link #delete} removes what they record.
     *
     * @throws IOException if the scenario or one of them cannot share a cluster
     */
    public static List<Companion> ofLoad(Scenario scenario, Path run) throws IOException {
        List<Companion> load = new ArrayList<>();
        for (Workload workload : scenario.beside()) {
            Scenario other = ScenarioBuilder.of(scenario, draft -> {
                draft.workload = workload;
                draft.beside = List.of();
                draft.stopAt = Set.of();
                draft.evidence = List.of();
                draft.expectations =
                        workload.modes().stream().collect(Collectors.toMap(mode -> mode, mode -> Expectation.ANY));
            });
            if (!ReusePolicy.canAccompany(scenario) || !ReusePolicy.canAccompany(other)) {
                throw new IOException(
                        "the workload '" + workload.kind().word() + "' cannot run beside that of " + scenario.name()
                                + ": both need keys of their own, and the scenario must end and expect no violation");
            }
            load.add(new Companion(
                    other, new RunDirectory(Files.createDirectories(run.resolve("beside-" + (load.size() + 1))))));
        }
        return load;
    }

    public void delete() throws IOException {
        Trees.remove(directory.path());
    }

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
