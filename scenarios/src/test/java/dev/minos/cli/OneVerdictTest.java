package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.NodeProcess;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.SuiteRun;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.UnexplainedResponses;
import dev.minos.testing.TakesLong;
import dev.minos.testing.harness.FakeSystem;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** For every kind of outcome, {@code check} and {@code report} give the verdict and exit code of the run. */
final class OneVerdictTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SCENARIO = """
            name: %s
            description: A store in the test.
            nodes: 2
            workload:
              keys: 2
              clients:
                - {count: 2, rate: 400, mix: {write: 1}}
                - {count: 2, rate: 400, mix: {consistent-read: 1, stale-read: 1}}
            warm-up: 0s
            time: %s
            quiet: 0s
            expect: {consistent: %s, stale: any}
            %s
            """;

    /** A run also lasts until its store has served enough requests. */
    private static final String BRIEF = "250ms";

    @TempDir
    Path directory;

    private @Nullable SuiteRun running;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            healthy     | linearizable |                       | EXPECTED | NONE                | As expected
            stale       | violation    |                       | EXPECTED | NONE                | stale reads (expected)
            stale       | linearizable |                       | VIOLATED | ANOMALY             | Linearizability violation
            stale       | linearizable | stop-at-violation: [consistent] | VIOLATED | ANOMALY   | The run was stopped after
            stale       | violation    | max-staleness: {consistent: 1h} | EXPECTED | NONE      | stale reads (expected)
            stale       | violation    | max-staleness: {consistent: 0s} | VIOLATED | ANOMALY   | Staleness bound of 0s violated
            stale       | any          | max-staleness: {consistent: 0s} | VIOLATED | ANOMALY   | Staleness bound of 0s violated
            healthy     | violation    |                       | VIOLATED | VIOLATION_NOT_SHOWN | found none
            crashing    | linearizable |                       | VIOLATED | SYSTEM_FAILURE      | n2
            healthy     | linearizable | evidence: [snapshot]  | UNKNOWN  | INCONCLUSIVE        | log contains
            refusing    | linearizable |                       | UNKNOWN  | INCONCLUSIVE        | succeeded in the whole run
            interrupted | linearizable |                       | UNKNOWN  | INTERRUPTED         | interrupted
            throwing    | linearizable |                       | FAILED   | TESTBED_FAILURE     | boom
            lost        | linearizable |                       | FAILED   | TESTBED_FAILURE     | host is gone
            unstartable | linearizable |                       | FAILED   | TESTBED_FAILURE     | does not start
            """)
    void aRecheckGivesTheVerdictOfTheRun(
            String store, String expected, String more, Conclusion conclusion, Cause cause, String words)
            throws Exception {
        String time = more != null && more.startsWith("stop-at-violation") ? "60s" : BRIEF;
        RunResult run = run(scenario(store, time, expected, more)).get(0);

        assertEquals(List.of(conclusion, cause), List.of(run.conclusion(), run.cause()), run.sentence());
        assertTrue(run.sentence().contains(words), run.sentence());
        assertSameEverywhere(run);
    }

    @TakesLong
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            forgetful |                    | LOST_WRITES    | acknowledged writes lost
            diverging |                    | SYSTEM_FAILURE | k0
            stalling  | recover-within: 1s | SYSTEM_FAILURE | write
            """)
    void soDoesThatOfAFailureThatTakesTimeToProve(String store, String more, Cause cause, String words)
            throws Exception {
        RunResult run = run(scenario(store, "4s", "any", more)).get(0);

        assertEquals(cause, run.cause(), run.sentence());
        assertTrue(run.sentence().contains(words), run.sentence());
        assertSameEverywhere(run);
    }

    @Test
    void anOutageOfAnExternalClusterIsReportedAndFailsNoRun() throws Exception {
        RunResult run = run(scenario("external", "4s", "linearizable", "recover-within: 1s"))
                .get(0);

        assertEquals(Conclusion.EXPECTED, run.conclusion(), run.sentence());
        assertTrue(
                run.sentence()
                        .matches(
                                ".* Outage: no write was acknowledged for [\\d.]+ s between [\\d.]+ s and [\\d.]+ s\\.$"),
                run.sentence());
        assertSameEverywhere(run);
    }

    @Test
    void aSuiteCountsItsScenariosThatLeftNoHistory() throws Exception {
        run(scenario("healthy", BRIEF, "linearizable", ""), scenario("unstartable", BRIEF, "linearizable", ""));

        assertEquals(3, minos("check", directory.toString()).code());
        assertTrue(page().contains("verdict-failed"));
    }

    @Test
    void aSuiteThatWasInterruptedBetweenTwoScenariosIsUnknown() throws Exception {
        run(scenario("last", BRIEF, "linearizable", ""), scenario("never", BRIEF, "linearizable", ""));

        Output check = minos("check", directory.toString());
        assertEquals(2, check.code(), check.text());
        assertTrue(check.text().contains("Not run: the suite was interrupted."), check.text());
        assertTrue(page().contains("verdict-unknown"));
    }

    @ParameterizedTest
    @CsvSource({"healthy, 2, unknown", "stale, 1, violated"})
    void aRunThatWasKilledNeverPassesButItsViolationCounts(String store, int code, String outcome) throws Exception {
        run(scenario(store, BRIEF, "linearizable", ""));
        Files.delete(directory.resolve("verdict.json"));

        assertEquals(code, minos("check", directory.toString()).code());
        assertEquals(
                store.equals("healthy"),
                minos("check", "--mode=consistent", directory.toString()).text().contains("did not finish"));
        assertTrue(page().contains("verdict-" + outcome));
    }

    @Test
    void aHistoryThatLostItsEndDoesNotPass() throws Exception {
        run(scenario("healthy", BRIEF, "linearizable", ""));
        Path history = directory.resolve("history.jsonl");
        List<String> lines = Files.readAllLines(history);
        Files.write(history, lines.subList(0, lines.size() / 2));

        Output check = minos("check", directory.toString());
        assertEquals(2, check.code(), check.text());
        assertTrue(check.text().contains("The history has only"), check.text());
        assertTrue(page().contains("verdict-unknown"));
        // Earlier releases did not record the number of operations.
        Path file = directory.resolve("verdict.json");
        ObjectNode verdict = (ObjectNode) JSON.readTree(file.toFile());
        JSON.writeValue(file.toFile(), verdict.without(List.of("observations", "operations")));
        assertEquals(2, minos("check", directory.toString()).code());
    }

    @Test
    void aRunWithoutItsHistoryDoesNotPass() throws Exception {
        run(scenario("healthy", BRIEF, "linearizable", ""));
        Files.delete(directory.resolve("history.jsonl"));

        Output check = minos("check", directory.toString());
        assertEquals(2, check.code(), check.text());
        assertTrue(check.text().contains("The history has only 0 of"), check.text());
        assertTrue(page().contains("verdict-unknown"));
    }

    @Test
    void thePageOfARunThatNeverStartedCanBeWrittenAgain(@TempDir Path pages) throws Exception {
        run(scenario("unstartable", BRIEF, "linearizable", ""));
        Files.deleteIfExists(directory.resolve("history.jsonl"));
        Path page = Files.writeString(pages.resolve("check.html"), "");

        Output check = minos("check", "--report", page.toString(), directory.toString());
        assertEquals(3, check.code(), check.text());
        assertTrue(Files.readString(page).contains("verdict-failed"));
    }

    @Test
    void aCompressedHistoryKeepsItsVerdict() throws Exception {
        RunResult run = run(scenario("healthy", BRIEF, "linearizable", "")).get(0);
        Path history = directory.resolve("history.jsonl");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("history.jsonl.gz")))) {
            Files.copy(history, out);
        }
        Files.delete(history);

        assertEquals(Conclusion.EXPECTED, run.conclusion(), run.sentence());
        recheck(run);
    }

    @Test
    void damagedLogsAreSkippedIfTornAndOtherwiseNamedWithTheirLine() throws Exception {
        run(scenario("healthy", BRIEF, "linearizable", ""));
        Files.write(directory.resolve("status.jsonl"), new byte[] {'{', '"', (byte) 0xc3});
        assertTrue(page().contains("verdict-expected"));

        Files.writeString(directory.resolve("faults.jsonl"), "x\n{}\n");
        for (String command : List.of("report", "replay", "shrink")) {
            Output output = minos(command, directory.toString());
            assertEquals(65, output.code(), output.text());
            assertTrue(output.text().contains("faults.jsonl:1: expected JSON"), output.text());
        }
    }

    @TakesLong
    @Test
    void lostWritesFailTheCheckOfAnyModeOrModel() throws Exception {
        RunResult run = run(scenario("forgetful", "4s", "any", "")).get(0);

        assertEquals(Cause.LOST_WRITES, run.cause(), run.sentence());
        for (String option : List.of("--mode=stale", "--model=kv")) {
            Output check = minos("check", option, directory.toString());
            assertEquals(1, check.code(), check.text());
            assertTrue(check.text().contains("acknowledged writes lost"), check.text());
        }
    }

    /** Several objects take their field names from records, so renaming a component would change the file. */
    @Test
    void theFieldsOfAVerdictKeepTheirNames() throws Exception {
        run(scenario("stale", BRIEF, "violation", ""));
        JsonNode verdict = JSON.readTree(directory.resolve("verdict.json").toFile());

        assertEquals(
                "storeFailures testbedFailures untested interrupted remark reasons checks",
                names(verdict.path("observations")));
        assertEquals(
                "reads stale p50Millis p99Millis maxMillis maxVersions", names(verdict.at("/modes/stale/staleness")));
        assertEquals("invocations oks fails infos", names(RunFiles.fields(new Window.Counts(0, 0, 0, 0))));
        assertEquals(
                "request status count example", names(RunFiles.fields(new UnexplainedResponses("read", 500, 1, ""))));
        assertEquals("key operations sentence", names(RunFiles.fields(new LostWrites.Key("k", List.of(1), "Lost."))));
    }

    private static String names(JsonNode object) {
        return String.join(" ", object.propertyStream().map(Map.Entry::getKey).toList());
    }

    private void assertSameEverywhere(RunResult run) throws IOException {
        assertEquals(run.sentence(), recheck(run).path("sentence").asText());
        String text = minos("check", directory.toString()).text();
        assertTrue(text.contains(run.sentence()), text);
        run.modes().stream().flatMap(mode -> mode.anomalies().stream().limit(1)).forEach(anomaly -> {
            String words = anomaly.description().replaceFirst("^The ", "");
            assertTrue(text.contains(words) && text.indexOf(words) == text.lastIndexOf(words), text);
        });
        // The files of release 0.2.0 have no observations, and those of 0.1.0 no cause either.
        Path file = directory.resolve("verdict.json");
        ObjectNode verdict = (ObjectNode) JSON.readTree(file.toFile());
        JSON.writeValue(file.toFile(), verdict.without(List.of("observations", "operations")));
        assertEquals(run.cause().text(), recheck(run).path("cause").asText());
        JSON.writeValue(file.toFile(), verdict.without("cause"));
        recheck(run);
    }

    private JsonNode recheck(RunResult run) throws IOException {
        Output check = minos("check", "--json", directory.toString());
        assertEquals(run.conclusion().exitCode(), check.code(), check.text());
        JsonNode json = JSON.readTree(check.text());
        assertEquals(run.conclusion().text(), json.path("outcome").asText());
        assertTrue(page().contains("class=\"verdict verdict-" + run.conclusion().text() + "\""));
        return json;
    }

    /** The body of the page that {@code minos report} writes. */
    private String page() throws IOException {
        Output report = minos("report", directory.toString());
        assertEquals(0, report.code(), report.text());
        String html = Files.readString(directory.resolve("report.html"));
        return html.substring(html.indexOf("<main>"), html.indexOf("</main>"));
    }

    private record Output(int code, String text) {}

    private static Output minos(String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        return new Output(Main.execute(out, out, arguments), text.toString());
    }

    private static Scenario scenario(String store, String time, String expected, String more) {
        return ScenarioFile.parse("s.yaml", SCENARIO.formatted(store, time, expected, more == null ? "" : more));
    }

    private List<RunResult> run(Scenario... scenarios) throws Exception {
        ScenarioRun.Setup setup = new ScenarioRun.Setup(
                1,
                scenarios.length == 1 ? null : "suite",
                "test",
                (scenario, run) -> new Store(scenario.name()),
                Console.silent());
        running = new SuiteRun(
                new Suite("suite", "", Arrays.asList(scenarios)), setup, new RunDirectory(directory), result -> {
                    if (result.scenario().name().equals("last")) {
                        Objects.requireNonNull(running).interrupt();
                    }
                });
        return running.run();
    }

    /** A map that misbehaves as its name says. */
    private final class Store extends FakeSystem {
        private final Map<String, String> latest = new HashMap<>();
        private final Map<String, String> first = new HashMap<>();
        private final long startedNanos = System.nanoTime();
        private int requests;
        private int reads;
        private int writes;
        private boolean isAtEnd;

        Store(String name) {
            super(name, 2);
        }

        @Override
        public synchronized boolean needsTraffic() {
            return reads < 100 || requests - reads < 30;
        }

        private boolean is(String... names) {
            return Stream.of(names).anyMatch(name()::equals);
        }

        @Override
        public void start(Duration patience) throws IOException {
            if (is("unstartable")) {
                throw new IOException("store.yaml:3: it does not start");
            }
        }

        @Override
        public boolean isExternal() {
            return is("external");
        }

        @Override
        public boolean showsReplicas() {
            return true;
        }

        @Override
        public List<NodeProcess.Exit> crashes() {
            return is("crashing") ? List.of(new NodeProcess.Exit("n2", 1, 70, false)) : List.of();
        }

        @Override
        public @Nullable String loss() {
            return is("lost") ? "the host is gone" : null;
        }

        @Override
        protected synchronized Reply serve(String node, Request request) {
            requests++;
            isAtEnd |= request.key().startsWith("final-");
            if (requests == 100 && is("interrupted")) {
                Objects.requireNonNull(running).interrupt();
            }
            if (requests == 100 && is("throwing")) {
                throw new IllegalStateException("boom");
            }
            long second = Duration.ofNanos(System.nanoTime() - startedNanos).toSeconds();
            if (request instanceof Request.Write write) {
                if (!isAtEnd
                        && (is("refusing") || (is("stalling") && second >= 1) || (is("external") && ++writes > 20))) {
                    return Reply.fail("no leader", node);
                }
                first.putIfAbsent(write.key(), write.value());
                latest.put(write.key(), write.value());
                return Reply.ok(null, -1, node);
            }
            reads++;
            boolean isOld = isAtEnd ? is("forgetful") || (is("diverging") && node.equals("n2")) : is("stale");
            return Reply.ok((isOld ? first : latest).get(request.key()), -1, node);
        }
    }
}
