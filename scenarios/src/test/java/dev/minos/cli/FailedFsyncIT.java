package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.minos.cli.support.ExitCode;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that takes the kernel's cache for its disk has a hole in its log after this scenario, and does not start. */
final class FailedFsyncIT {
    @Test
    @TakesLong
    void whatANodeFindsInItsLogOutlivesThePower(@TempDir Path directory) throws IOException, InterruptedException {
        String out = directory.resolve("runs").toString();
        try (CommandProcess run = CommandProcess.start(directory, "run", "failed-fsync", "--seed", "1", "--out", out)) {
            int code = run.exitCode();
            assumeFalse(run.output().contains("its faults cannot be injected"), run::output);
            assertEquals(ExitCode.AS_EXPECTED, code, run::output);
        }
        List<String> faults = Files.readAllLines(directory.resolve("runs/latest/faults.jsonl"));
        // Only of a node that has ended and was started again does the healing tell a process.
        assertTrue(faults.get(1).contains(" runs") && !faults.get(1).contains("not up"), faults::toString);
    }
}
