package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.cli.support.ExitCode;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The transaction workloads against real nodes. */
final class TransactionRunIT {
    @TempDir
    private Path directory = Path.of("");

    /** One node is enough: other transactions commit between a stale transaction's reads and its writes. */
    @Test
    void theRowShowsTheLevelOfEachModeAndTheReportDrawsACycle() throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("appends.yaml"), """
                name: appends
                description: Both kinds of transaction on two keys each.
                nodes: 1
                workload:
                  kind: list-append
                  keys: 2
                  clients:
                    - {count: 2, mix: {consistent-txn: 1}}
                    - {count: 4, mix: {stale-txn: 1}}
                warm-up: 0s
                time: 100ms
                schedule: [{wait: 100ms, until: {writes: 300, within: 60s}}]
                quiet: 0s
                expect: {consistent: strict-serializable, stale: not serializable}
                """);

        String output = runAndCheckAgain(file.toString());

        assertTrue(
                output.lines()
                        .anyMatch(line ->
                                line.matches("appends +passed +consistent: strict-serializable; stale shows .*")),
                output);
        assertTrue(
                Files.readString(directory.resolve("runs/latest/report.html")).contains("<svg class=\"cycle\""));
    }

    @ParameterizedTest
    @TakesLong
    @ValueSource(strings = {"list-append", "rw-register", "bank", "stale-transactions"})
    void theBuiltInScenariosEndAsExpected(String name) throws IOException, InterruptedException {
        assertTrue(runAndCheckAgain(name).contains("\nPassed: "));
    }

    private String runAndCheckAgain(String scenario) throws IOException, InterruptedException {
        Path runs = directory.resolve("runs");
        try (CommandProcess run = CommandProcess.start(directory, "run", scenario, "--out", runs.toString())) {
            assertEquals(ExitCode.AS_EXPECTED, run.exitCode(), run::output);
            StringWriter said = new StringWriter();
            PrintWriter out = new PrintWriter(said, true);
            String recorded = runs.resolve("latest").toString();
            assertEquals(ExitCode.AS_EXPECTED, Main.execute(out, out, "check", recorded), said::toString);
            return run.output();
        }
    }
}
