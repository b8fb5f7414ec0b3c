package dev.minos.scenario.internal.shrink;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.internal.file.AtomicFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A scenario for a failure, and how well it reproduces it.
 *
 * @param scenario exactly as it was replayed, with its seed
 * @param minimal whether shrinking came to its end
 * @param isReproduced whether it failed again: in a replay, or in a trial if the work was stopped before any replay
 * @param failsWithoutFaults whether a run without any fault showed the failure, even if the scenario has some
 */
public record Reproduction(
        Scenario scenario, Rate rate, boolean minimal, boolean isReproduced, boolean failsWithoutFaults) {
    /** Writes the scenario into a directory, and returns its file. */
    public Path write(Path directory) throws IOException {
        Path file = directory.resolve(scenario.name() + ".yaml");
        AtomicFiles.write(file, ScenarioYaml.text(scenario));
        return file;
    }
}
