package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands on a machine whose {@code unshare} fails, as it does in an unprivileged container. */
final class WithoutNamespacesIT {
    private static final String ADVICE = "--security-opt seccomp=unconfined";

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void refuseNamespaces() throws IOException {
        Path unshare = Files.writeString(directory.resolve("unshare"), "#!/bin/sh\nexit 1\n");
        assertTrue(unshare.toFile().setExecutable(true));
    }

    @Test
    void aRunOfWhichNothingIsLeftDoesNotPass() throws Exception {
        String output = minos(2, "run", "torn-write", "lossy-links", "--skip-unavailable", "--out", out());

        assertAdvises(output.substring(0, output.indexOf("seed ")));
    }

    /** The remaining scenario has the name of the suite, and still is not taken for a run by itself. */
    @TakesLong
    @ParameterizedTest
    @CsvSource({"linearizable, --skip-unavailable, 0", "violation, --skip-unavailable, 1", "linearizable, --seed=1, 2"})
    void everyResultNamesWhatWasSkipped(String expected, String option, int code) throws Exception {
        Path file = Files.writeString(directory.resolve("custom.yaml"), """
                name: custom
                description: No faults.
                nodes: 1
                workload: {keys: 2, clients: [{count: 2, rate: 50, mix: {write: 1, consistent-read: 1}}]}
                warm-up: 0s
                time: 2s
                quiet: 0s
                expect: {consistent: %s}
                """.formatted(expected));
        Path run = Path.of(out(), "latest");
        Path page = directory.resolve("check.html");

        String output = minos(code, "run", "torn-write", file.toString(), option, "--out", out());

        assertAdvises(output.substring(0, output.indexOf("seed ")));
        assertAdvises(output.substring(output.indexOf("operations  outcome")));
        assertAdvises(minos(code, "check", run.toString(), "--report", page.toString()));
        assertAdvises(Files.readString(page));
        assertAdvises(minos(code, "check", out()));
        Files.delete(run.resolve("report.html"));
        minos(0, "report", run.toString());
        for (String name : List.of("suite.json", "junit.xml", "report.html")) {
            assertAdvises(Files.readString(run.resolve(name)));
        }
        assertEquals(code != 2, Files.readString(run.resolve("report.html")).contains("1 scenario skipped"));
        assertReplayWithADiskFaultGivesNoRate(run.resolve("custom"));
    }

    private void assertReplayWithADiskFaultGivesNoRate(Path run) throws IOException, InterruptedException {
        String entry = """
                {"time":%1$d,"begun":%1$d,"id":1,"phase":"%2$s","fault":"torn-write n1 raft/**",\
                "intent":"torn-write n1 raft/**","links":[],"nodes":["n1"],"evidence":{}}
                """;
        Files.writeString(
                run.resolve("faults.jsonl"),
                entry.formatted(60_000_000_000L, "installed") + entry.formatted(61_000_000_000L, "healed"));

        String output = minos(2, "replay", run.toString(), "--out", out());

        assertTrue(output.contains(ADVICE) && !output.contains("reproduced"), output);
    }

    @TakesLong
    @Test
    void otherCommandsGiveTheSameAdvice() throws Exception {
        assertAdvises(minos(0, "list", "faults"));
        assertAdvises(minos(0, "list", "faults", "--system", "minos"));
        assertAdvises(minos(2, "search", "--time", "1s", "--nodes", "1", "--out", out()));
        assertTrue(minos(3, "run", "--network", "namespace", "--skip-unavailable", "--out", out())
                .contains(ADVICE));
    }

    private static void assertAdvises(String text) {
        assertTrue(text.contains("torn-write") && text.contains(ADVICE), text);
    }

    private String out() {
        return directory.resolve("runs").toString();
    }

    private String minos(int code, String... words) throws IOException, InterruptedException {
        Map<String, String> environment = Map.of("PATH", directory + ":" + System.getenv("PATH"));
        try (CommandProcess command = CommandProcess.start(directory, environment, words)) {
            assertEquals(code, command.exitCode(), command::output);
            return command.output();
        }
    }
}
