package dev.minos.scenario.internal.shrink;

import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.record.AtomicFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A scenario for a failure, and how well it reproduces it.
 *
 * @param scenario exactly as it was replayed, with its seed
 * @param minimal whether shrinking came to its end
 * @param isReproduced whether it failed again: in a replay, or in a trial if the work was stopped before any replay
 * @param failsWithoutFaults whether a run without any fault showed the failure, even if the scenario has some
 * @param latest the last replay of this scenario that showed the failure; null if none did
 */
public record Reproduction(
        Scenario scenario,
        Rate rate,
        boolean minimal,
        boolean isReproduced,
        boolean failsWithoutFaults,
        @Nullable RunResult latest) {
    /** The name of the file that reproduces a finding. Further findings of the same run have a number in theirs. */
    public static final String FILE = "finding.yaml";

    /** Writes the scenario into a directory and returns its file. */
    public Path write(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        AtomicFiles.write(file, ScenarioYaml.text(scenario));
        return file;
    }
}
