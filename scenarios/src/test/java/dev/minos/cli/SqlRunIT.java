package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.cli.support.ExitCode;
import dev.minos.drivers.ShippedSystems;
import dev.minos.system.described.SystemDescription;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JDBC driver against real servers. */
@TakesLong
final class SqlRunIT {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void eachLevelOfPostgresHoldsAndRepeatableReadAllowsG2() throws IOException, InterruptedException {
        String output = run(ExitCode.AS_EXPECTED, installed("postgres").name(), "isolation");
        assertFound("isolation +strict-serializable +snapshot-isolation with G2-item +read-committed with", output);
    }

    @Test
    void mariadbLosesUpdatesAtRepeatableReadUnlessSnapshotIsolationIsOn() throws IOException, InterruptedException {
        String output = run(ExitCode.VIOLATED, installed("mariadb").name(), "isolation");
        assertFound("isolation +strict-serializable +not repeatable-read: .*\\) +snapshot-isolation", output);
        assertFound("anomalies: .*lost-update.*G-single-item", output);
    }

    @Test
    void aClaimForTransactionsDecidesTheVerdictOfARun() throws IOException, InterruptedException {
        String text = installed("postgres")
                .text()
                .replace("{guarantee: read-committed}", "{guarantee: none, transaction-guarantee: snapshot-isolation}");
        Path file = Files.writeString(directory.resolve("mine.yaml"), text);
        assertFound("not snapshot-isolation", run(ExitCode.VIOLATED, file.toString(), "isolation"));
    }

    @Test
    void pausesAndKillsCauseNoFalseAlarm() throws IOException, InterruptedException {
        String output = run(ExitCode.AS_EXPECTED, installed("postgres").name(), "transaction-crashes");
        assertFalse(output.contains("no rule of the system file matches"), output);
    }

    @Test
    void postgresStartsAlthoughAKillHasLeftAnEmptyPidFile() throws IOException, InterruptedException {
        String text =
                installed("postgres").text().replace("    SQL\ninit:", "    SQL\n    : > \"$1/postmaster.pid\"\ninit:");
        assertTrue(text.contains("$1/postmaster.pid"));
        Path file = Files.writeString(directory.resolve("mine.yaml"), text);

        assertFound("healthy +linearizable", run(ExitCode.AS_EXPECTED, file.toString(), "healthy"));
    }

    @Test
    void registersOfMariadbStayLinearizableThroughKills() throws IOException, InterruptedException {
        assertFound(
                "kill-all +linearizable",
                run(ExitCode.AS_EXPECTED, installed("mariadb").name(), "kill-all"));
    }

    @Test
    void aWrongAppendStopsAFileWithoutRegistersInThePreflight() throws IOException, InterruptedException {
        String text = installed("postgres").text();
        Path file = Files.writeString(
                directory.resolve("mine.yaml"),
                text.substring(0, text.indexOf("\nrequests:")).replace("minos.v || ',' || ", "minos.v || "));
        String output = run(ExitCode.UNREADABLE_INPUT, file.toString(), "isolation");
        assertFound("mine.yaml:\\d+: After this serializable transaction, the reads must return", output);
    }

    @Test
    void scansOfPostgresAreInByteOrderWhateverTheCollationOfTheTable() throws IOException, InterruptedException {
        String text = installed("postgres").text();
        String linguistic = text.replaceFirst("\nsetup: ", """

                setup:
                  - CREATE COLLATION words (provider = icu, locale = 'en-US-u-ka-shifted')
                  - CREATE TABLE minos (k text COLLATE words PRIMARY KEY, v text NOT NULL)
                  -\s""");
        assertFound("COLLATE words", linguistic);
        Path file = Files.writeString(directory.resolve("mine.yaml"), linguistic);
        assertFound("healthy +linearizable", run(ExitCode.AS_EXPECTED, file.toString(), "healthy"));
    }

    private static SystemDescription installed(String name) {
        SystemDescription system = ShippedSystems.named(name).orElseThrow();
        assumeTrue(system.isInstalled(), system::obstacle);
        return system;
    }

    private static void assertFound(String pattern, String output) {
        assertTrue(Pattern.compile(pattern).matcher(output).find(), output);
    }

    private String run(int exitCode, String system, String scenario) throws IOException, InterruptedException {
        String runs = directory.resolve("runs").toString();
        try (CommandProcess run = CommandProcess.start(directory, "run", "--system", system, scenario, "--out", runs)) {
            assertEquals(exitCode, run.exitCode(), run::output);
            return run.output();
        }
    }
}
