package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import dev.minos.cli.support.ExitCode;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command with real nodes, and what is left of it when it ends well, is asked to end, or is killed. */
final class RunIT {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    /** Users are promised half of it; they do not share their machine with a build. */
    private static final Duration GONE_WITHIN = Duration.ofSeconds(20);

    private static final String SHORT = """
            name: short
            description: A leader is cut off once.
            nodes: 3
            workload:
              keys: 5
              clients:
                - {count: 3, rate: 50, mix: {write: 3, cas: 1, delete: 1, consistent-read: 3}}
                - {count: 3, rate: 50, mix: {default-read: 2, consistent-read: 1, stale-read: 1}}
            warm-up: 0s
            time: %s
            schedule:
              - {wait: 100ms, until: {writes: 20, within: 30s}}
              - {fault: isolate leader, for: 100ms, until: {writes: 20, within: 30s}}
              - {wait: 500ms}
            quiet: 0s
            stop-at-violation: true
            expect: {consistent: linearizable, default: any, stale: any}
            """;

    /** Can share the cluster of {@link #SHORT}, and reads keys of the same names before it writes them. */
    private static final String HEALTHY = """
            name: healthy
            description: Nothing is broken.
            nodes: 3
            workload:
              keys: 5
              clients:
                - {count: 3, rate: 50, mix: {write: 1, consistent-read: 3}}
            warm-up: 0s
            time: %s
            schedule:
              - {wait: 500ms, until: {writes: 30, within: 30s}}
            quiet: 0s
            expect: {consistent: linearizable}
            """;

    /** A deposed leader answers default reads from what it has for up to three seconds. */
    private static final String STALE = """
            name: short
            description: A leader is cut off until a default read is stale.
            nodes: 3
            node-options: {election-timeout: 500ms..3s, leader-lease: 9s}
            workload:
              keys: 3
              timeout: 1s
              clients:
                - {count: 3, rate: 50, mix: {write: 1, consistent-read: 1}}
                - {count: 3, rate: 100, mix: {default-read: 1}}
            warm-up: 0s
            time: %s
            schedule:
              - {wait: 1s, until: {writes: 30, within: 30s}}
              - {fault: isolate leader, for: 4s, until: {writes: 10, within: 30s}}
            quiet: 1s
            stop-at-violation: [default, consistent]
            expect: {consistent: linearizable, default: violation}
            """;

    @TempDir
    private Path directory = Path.of("");

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void endWhatIsLeft() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void twoScenariosShareAClusterAreJudgedAndLeaveNothingBehind() throws IOException, InterruptedException {
        Process run = run("700ms", secondScenario());
        assertTrue(run.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS), this::output);
        assertEquals(ExitCode.AS_EXPECTED, run.exitValue(), this::output);
        assertEquals(
                1, output().lines().filter(line -> line.contains("stalest")).count(), this::output);
        Path suite = directory.resolve("runs/latest");
        Path latest = suite.resolve("short");
        JsonNode verdict =
                new ObjectMapper().readTree(latest.resolve("verdict.json").toFile());
        assertEquals("expected", verdict.path("outcome").asText());
        assertEquals("linearizable", verdict.at("/modes/consistent/verdict").asText());
        assertTrue(verdict.at("/modes/consistent/operations").asLong() > 0);
        assertEquals(
                "linearizable", verdict.at("/online/modes/consistent/verdict").asText());
        assertTrue(verdict.at("/online/stoppedBy").isMissingNode(), verdict::toString);
        JsonNode window = verdict.path("windows").path(0);
        assertTrue(window.path("fault").asText().startsWith("isolate n"), window::toString);
        for (String mode : List.of("default", "consistent", "stale", "write")) {
            assertTrue(window.path("traffic").path(mode).path("invocations").asLong() > 0, window::toString);
        }
        assertTrue(window.at("/traffic/write/oks").asLong() >= 20, "the fault lasts until the new leader has written");
        for (String file : List.of("run.json", "faults.jsonl", "status.jsonl", "links.jsonl", "nodes/n1/node.log")) {
            assertTrue(Files.size(latest.resolve(file)) > 0, file);
        }
        for (String file : List.of("junit.xml", "report.html")) {
            assertTrue(Files.size(suite.resolve(file)) > 0, file);
        }
        assertFalse(Files.exists(latest.resolve("nodes/n1/data")));

        assertEquals("[]", verdict.path("earlierScenarios").toString());
        JsonNode second = verdictOf(suite.resolve("healthy"));
        assertEquals("[\"short\"]", second.path("earlierScenarios").toString());
        assertEquals("linearizable", second.at("/modes/consistent/verdict").asText());
        assertTrue(Files.exists(suite.resolve("healthy/nodes/n3/node.log")));
        double utilization = second.at("/saturation/cpuUtilization").asDouble();
        assertTrue(utilization > 0 && utilization <= 1, second::toString);
        assertEquals(
                verdict.at("/saturation/saturated").asBoolean()
                        || second.at("/saturation/saturated").asBoolean(),
                output().contains("The machine was saturated"),
                this::output);
        assertGone();
    }

    @ParameterizedTest
    @CsvSource({"linearizable, --fresh-clusters, 0", "violation, --no-preflight, 1"})
    @TakesLong
    void theNextClusterIsFreshOnRequestAndAfterAnUnexpectedResult(String expected, String option, int exitCode)
            throws IOException, InterruptedException {
        String first = HEALTHY.replace("healthy", "first").replace("linearizable", expected);
        Process run = runOf(first, "500ms", secondScenario(), option, "--nodes", "1");
        assertTrue(run.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS), this::output);
        assertEquals(exitCode, run.exitValue(), this::output);

        JsonNode second = verdictOf(directory.resolve("runs/latest/healthy"));
        assertEquals("expected", second.path("outcome").asText());
        assertEquals("[]", second.path("earlierScenarios").toString());
        assertEquals(exitCode != 0, Files.exists(directory.resolve("runs/latest/first/nodes/n1/data")));
        assertGone();
    }

    private String secondScenario() throws IOException {
        return Files.writeString(directory.resolve("second.yaml"), String.format(HEALTHY, "500ms"))
                .toString();
    }

    private static JsonNode verdictOf(Path run) throws IOException {
        return new ObjectMapper().readTree(run.resolve("verdict.json").toFile());
    }

    @Test
    @TakesLong
    void runEndsAtTheFirstViolation() throws IOException, InterruptedException {
        Process run = runOf(STALE, "100s");
        assertTrue(run.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS), this::output);
        assertEquals(ExitCode.AS_EXPECTED, run.exitValue(), this::output);
        JsonNode verdict = new ObjectMapper()
                .readTree(directory.resolve("runs/latest/verdict.json").toFile());
        assertEquals("default", verdict.at("/online/stoppedBy").asText());
        assertTrue(
                verdict.at("/online/stoppedAt").asLong()
                        < Duration.ofSeconds(90).toNanos(),
                verdict::toString);
        assertEquals("violated", verdict.at("/online/modes/default/verdict").asText());
        assertEquals("violated", verdict.at("/modes/default/verdict").asText());
        assertEquals(
                "linearizable", verdict.at("/online/modes/consistent/verdict").asText());
        assertTrue(verdict.path("sentence").asText().contains("The run was stopped after"), verdict::toString);
        JsonNode measures = verdict.at("/modes/default/measures");
        assertTrue(measures.at("/delta/atLeastMillis").asDouble() > 0, verdict::toString);
        assertTrue(measures.at("/versions/atLeast").asInt() > 1, verdict::toString);
        assertEquals(
                0, verdict.at("/modes/consistent/measures/delta/atLeastMillis").asDouble(-1));
        assertGone();
    }

    @Test
    void terminatedRunStopsItsNodesAndJudgesWhatItHas() throws IOException, InterruptedException {
        assertTerminatedRunIsJudged(runOf(HEALTHY, "60s", "--nodes", "1"));
    }

    @Test
    @TakesLong
    void terminatedRunInNamespacesStopsItsNodesAndJudgesWhatItHas() throws IOException, InterruptedException {
        String obstacle = NamespaceTestbed.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
        assertTerminatedRunIsJudged(run("60s", "--network", "namespace"));
    }

    private void assertTerminatedRunIsJudged(Process run) throws IOException, InterruptedException {
        awaitTraffic();
        run.destroy();
        assertTrue(run.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS), this::output);
        assertEquals(ExitCode.UNKNOWN, run.exitValue(), this::output);
        JsonNode verdict = new ObjectMapper()
                .readTree(directory.resolve("runs/latest/verdict.json").toFile());
        assertEquals("unknown", verdict.path("outcome").asText());
        assertTrue(verdict.at("/modes/consistent/operations").asLong() > 0, verdict::toString);
        assertGone();
    }

    @Test
    @TakesLong
    void endlessRunThatIsStoppedGivesItsVerdict() throws IOException, InterruptedException {
        Process run = runOf(
                SHORT.replace("isolate leader, for: 100ms", "isolate follower, for: 3s") + "endless: true\n", "1h");
        Path faults = directory.resolve("runs/latest/faults.jsonl");
        await("a healed fault", () -> read(faults).contains("\"phase\":\"healed\""));
        run.destroy();
        assertTrue(run.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS), this::output);
        assertEquals(ExitCode.AS_EXPECTED, run.exitValue(), this::output);
        assertGone();
    }

    @Test
    @TakesLong
    void killedTestbedLeavesNoProcessAndAHistoryThatCanBeJudged() throws IOException, InterruptedException {
        Process run = runOf(HEALTHY, "60s", "--nodes", "1");
        awaitTraffic();
        run.destroyForcibly();
        assertTrue(run.waitFor(10, TimeUnit.SECONDS));
        assertGone();
        Path history = directory.resolve("runs/latest/history.jsonl");
        History read = Histories.read(history);
        assertTrue(read.size() > 50, () -> read.size() + " operations");
        assertTrue(
                Linearizability.check(read.withReadsOf("consistent"), CheckOptions.defaults())
                        instanceof Verdict.Linearizable);
    }

    @Test
    @TakesLong
    void aKilledSuiteHasNotPassedAndNeitherHasItsLastRun() throws IOException, InterruptedException {
        Path endless = Files.writeString(
                directory.resolve("second.yaml"), HEALTHY.formatted("10m").replace("name: healthy", "name: second"));
        Process run = runOf(HEALTHY, "1s", endless.toString(), "--nodes", "1");
        Path suite = directory.resolve("runs/latest");
        Path history = suite.resolve("second/history.jsonl");
        await("the second scenario", () -> Files.exists(history) && Files.size(history) > 40_000);
        run.destroyForcibly().waitFor();
        assertGone();

        assertEquals(
                0,
                new ObjectMapper()
                        .readTree(suite.resolve("healthy/verdict.json").toFile())
                        .path("exit")
                        .asInt(-1));
        assertEquals(
                2,
                new ObjectMapper()
                        .readTree(suite.resolve("suite.json").toFile())
                        .path("exit")
                        .asInt(-1));
        assertTrue(Files.readString(suite.resolve("junit.xml")).contains("<error"));
        assertFalse(Files.exists(suite.resolve("second/verdict.json")));
        for (Path killed : List.of(suite, suite.resolve("second"))) {
            try (CommandProcess check = CommandProcess.start(directory, "check", killed.toString())) {
                assertEquals(2, check.exitCode(), check::output);
            }
        }
    }

    private Process run(String time, String... options) throws IOException {
        return runOf(SHORT, time, options);
    }

    private Process runOf(String scenario, String time, String... options) throws IOException {
        Path file = directory.resolve("short.yaml");
        Files.writeString(file, String.format(scenario, time));
        List<String> words = new ArrayList<>(List.of(
                "run",
                file.toString(),
                "--seed",
                "7",
                "--out",
                directory.resolve("runs").toString()));
        words.addAll(List.of(options));
        CommandProcess command = CommandProcess.start(directory, words.toArray(String[]::new));
        started.add(command.process());
        return command.process();
    }

    private void awaitTraffic() {
        Path history = directory.resolve("runs/latest/history.jsonl");
        await("traffic", () -> Files.exists(history) && Files.size(history) > 40_000);
    }

    private void await(String what, Callable<Boolean> condition) {
        Await.until(() -> what + ": " + output(), PATIENCE, () -> {
            assertTrue(started.get(0).isAlive(), this::output);
            return condition.call();
        });
    }

    /** No process whose command line names this test's directory. */
    private void assertGone() {
        Await.until(() -> "the end of " + left(), GONE_WITHIN, () -> left().isEmpty());
    }

    /** From /proc, because the JDK cuts long command lines. */
    private List<String> left() {
        List<String> left = new ArrayList<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                String line = commandLine(process);
                if (line.contains(directory.toString())) {
                    left.add(process.getFileName() + " " + line.substring(Math.max(0, line.length() - 200)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return left;
    }

    private static String commandLine(Path process) {
        try {
            return Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1);
        } catch (IOException gone) {
            return "";
        }
    }

    private String output() {
        return read(directory.resolve("output"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
