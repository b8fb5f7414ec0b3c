package dev.minos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Validity;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.ReadOptions;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.explain.JUnitXml;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunJson;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.testing.harness.FakeSystem;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A workload from another class path entry, from its scenario file to its verdict, and what can be wrong with it. */
public final class OutsideWorkloadTest {
    private static final String SCENARIO = """
            name: outside
            description: A test.
            nodes: 1
            workload:
              kind: pairs
              flaw: none
              keys: 2
              clients: [{count: 2, rate: 500, mix: {repeatable-read-swap-pair: 1}}]
            warm-up: 0s
            time: 30s
            quiet: 0s
            expect: {repeatable-read: serializable}
            """;
    /** A run ends after this many operations, however long they take. */
    private static final int OPERATIONS = 40;

    @TempDir
    private Path directory = Path.of("");

    private final ClassLoader original = Thread.currentThread().getContextClassLoader();

    record Swap(List<String> keys, String mode) implements Request.MultiKey {
        @Override
        public String f() {
            return "swap-pair";
        }

        @Override
        public Object argument() {
            return keys;
        }
    }

    /** Its only operation has a mode and writes, like a transaction. */
    public record Pairs(String flaw) implements WorkloadProvider {
        public Pairs() {
            this("none");
        }

        @Override
        public WorkloadDefinition define(YamlMap settings) {
            Pairs pairs = new Pairs(settings.has("flaw") ? settings.text("flaw") : flaw).failAt("settings");
            return new WorkloadDefinition("pairs", "")
                    .generator(List.of("MODE-swap-pair"), List.of())
                    .clients(pairs::clients)
                    .checker("are valid", pairs::check)
                    .levels(Set.of("serializable"))
                    .setting("flaw", pairs.flaw());
        }

        private Pairs failAt(String place) {
            if (flaw.equals(place)) {
                throw new AssertionError("boom");
            }
            return this;
        }

        private WorkloadClients clients(WorkloadRun run) {
            return new WorkloadClients() {
                @Override
                public void setUp(ClientSession session) {
                    failAt("set-up");
                }

                @Override
                public Client client(ClientSession session) {
                    return operation ->
                            perform(session, new Swap(List.of("a", "b"), String.valueOf(operation.mode())), run);
                }

                @Override
                public List<String> finish(ClientSession session) {
                    failAt("finish");
                    return List.of();
                }
            };
        }

        private Reply perform(ClientSession session, Swap swap, WorkloadRun run) {
            if (run.operations() >= OPERATIONS) {
                ((ClientContext) run).state().enough();
            }
            return session.record(
                    ClientSession.Invocation.of(swap), () -> session.send(swap), reply -> switch (failAt("client")
                            .flaw()) {
                        case "empty" -> Arrays.asList(null, List.of());
                        case "unrecordable" -> Set.of(1);
                        default -> reply.result();
                    });
        }

        private CheckResult check(History history, CheckContext context) {
            return switch (failAt("checker").flaw()) {
                case "idle" -> CheckResult.of(0, List.of());
                case "cycle" -> CheckResult.of(history.size(), Collections.nCopies(12, cycle(history)));
                default ->
                    CheckResult.of(history.size(), List.of())
                            .withDetail(
                                    "asked",
                                    List.of(
                                            context.level() + " "
                                                    + context.claimed().text() + " " + context.keys(),
                                            String.valueOf(history.operation(0).result())));
            };
        }

        private static Anomaly cycle(History history) {
            Operation first = history.operation(0);
            Operation second = history.operation(1);
            return Anomaly.of(
                    "G2-item",
                    "Each missed the <other>.",
                    Anomaly.Evidence.edge("rw", "first before second", first, second),
                    Anomaly.Evidence.edge("rw", "second before first", second, first));
        }
    }

    public static final class Unchecked implements WorkloadProvider {
        @Override
        public WorkloadDefinition define(YamlMap settings) {
            return new WorkloadDefinition("pairs", "")
                    .generator(List.of("MODE-swap-pair"), List.of())
                    .clients(new Pairs()::clients);
        }
    }

    /** Another workload of the same name. */
    public static class Twin implements WorkloadProvider {
        @Override
        public WorkloadDefinition define(YamlMap settings) {
            return new Pairs().define(settings);
        }
    }

    public static final class Unconstructable extends Twin {
        public Unconstructable() {
            throw new IllegalStateException("no licence");
        }
    }

    public static final class BadlyNamed extends Twin {
        @Override
        public WorkloadDefinition define(YamlMap settings) {
            return super.define(settings).generator(List.of("Do It"), List.of("MODE-read"));
        }
    }

    private static FakeSystem store() {
        return FakeSystem.replying(
                        1,
                        (node, request) -> request instanceof Swap
                                ? Reply.data(Map.of("a", List.of(1, 2)), node)
                                : Reply.unsupported(request))
                .reading(List.of(
                        new ReadMode("repeatable-read", Guarantee.SNAPSHOT_ISOLATION, ReadMode.Role.STRONGEST)));
    }

    @BeforeEach
    void providePairs() throws IOException {
        provide(Pairs.class.getName());
    }

    @AfterEach
    void restoreClassLoader() {
        Thread.currentThread().setContextClassLoader(original);
    }

    @Test
    void aRunIsCheckedAgainFromItsFilesWithTheSameQuestion() throws Exception {
        RunResult result = run(SCENARIO);

        assertEquals("As expected; repeatable-read: serializable.", result.sentence());
        Map<String, List<String>> asked = Map.of("asked", List.of("serializable snapshot-isolation 2", "{a=[1, 2]}"));
        assertEquals(asked, result.modes().get(0).details());
        History history = Histories.read(result.directory().resolve("history.jsonl"), ReadOptions.detect());
        assertNull(history.operation(0).key());
        ModeResult again =
                new RecordedRun(result.directory()).recheck(history).modes().get(0);
        assertEquals(Validity.VALID, again.validity());
        assertEquals(asked, again.details());
        assertEquals(
                "strongest", json(result, "run.json").at("/readModes/0/role").asText());
    }

    @Test
    void anAnomalyIsNamedInTheVerdictAndInJUnitXmlAndIsWhatShrinkingSeeks() throws Exception {
        RunResult result = run(SCENARIO.replace("none", "cycle"));

        assertEquals(
                "Guarantee violated: repeatable-read operations are not serializable. Anomaly G2-item: Each missed the <other>.",
                result.sentence());
        JsonNode verdict = json(result, "verdict.json");
        assertEquals("anomaly", verdict.path("cause").asText());
        JsonNode mode = verdict.at("/modes/repeatable-read");
        assertEquals("false", mode.path("valid").toString());
        assertEquals("rw", mode.at("/anomalies/0/evidence/1/edge").asText());
        assertEquals(10, mode.path("anomalies").size());
        assertEquals("12 G2-item", mode.at("/details/found/0").asText());
        Files.writeString(
                result.directory().resolve("faults.jsonl"),
                "{\"phase\":\"installed\",\"fault\":\"unsync-drop n1\",\"evidence\":{\"disk\":\"a strict disk\"}}\n");
        String xml = JUnitXml.of("suite", List.of(result), Map.of());
        String disk = "The failure may need a strict disk.";
        assertEquals(disk, RunJson.tree(result).at("/diskFaults/1").asText());
        assertTrue(xml.contains(disk), xml);
        assertTrue(
                xml.contains("type=\"G2-item\"") && xml.contains("second before first") && !xml.contains("<other>"),
                xml);
        RunDirectory run = new RunDirectory(result.directory());
        Scenario recorded = ScenarioFile.readRecorded(run.scenario());
        assertEquals(WorkloadKind.of(new Pairs("cycle")), recorded.workload().kind());
        assertNotEquals(WorkloadKind.of(new Pairs()), recorded.workload().kind());
        assertEquals(
                "repeatable-read",
                FailureKind.findings(new RecordedRun(run.path())).get(0).mode());
    }

    @Test
    void aLevelThatIsNotRefutedAsExpectedIsNothingToShrink() throws Exception {
        RunResult result = run(SCENARIO.replace("serializable", "not serializable"));

        assertEquals(Cause.VIOLATION_NOT_SHOWN, result.cause());
        RunDirectory run = new RunDirectory(result.directory());
        Scenario recorded = ScenarioFile.readRecorded(run.scenario());
        assertEquals(
                Map.of("repeatable-read", "serializable"), recorded.workload().levels());
        assertEquals(Expectation.VIOLATION, recorded.expected("repeatable-read"));
        Files.writeString(
                run.verdict(), Files.readString(run.verdict()).replace("Expected a violation in", "Reworded"));
        assertFalse(new RecordedRun(run.path()).verdict().isStoreFailure());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "set-up       | serializable | FAILED  | The set-up of the workload 'pairs' threw java.lang.AssertionError: boom at OutsideWorkloadTest.java:",
                "client       | serializable | FAILED  | of the workload 'pairs' threw java.lang.AssertionError: boom",
                "unrecordable | serializable | FAILED  | a history cannot hold this java.util.",
                "finish       | serializable | FAILED  | The final reads of the workload 'pairs' threw",
                "checker      | serializable | UNKNOWN | the checker of the workload 'pairs' threw java.lang.AssertionError",
                "checker      | any          | UNKNOWN | The checker of the workload 'pairs' threw",
                "idle         | serializable | UNKNOWN | the checker found no operation to check",
                "empty        | serializable | UNKNOWN | returned an acknowledged write",
            })
    void aBrokenOrVacuousWorkloadNeverPasses(String flaw, String expect, Conclusion conclusion, String words)
            throws Exception {
        RunResult result = run(SCENARIO.replace("none", flaw).replace("serializable", expect));

        assertEquals(conclusion, result.conclusion(), result.sentence());
        assertTrue(result.sentence().contains(words), result.sentence());
    }

    @Test
    void aProviderThatCannotBeUsedIsReportedAtTheScenarioThatNeedsIt() throws IOException {
        assertMistake(SCENARIO.replace("none", "settings"), "Reading its settings, the workload 'pairs' threw");
        provide(Pairs.class.getName(), Twin.class.getName());
        assertMistake(
                SCENARIO, "Two workloads are named 'pairs': " + Pairs.class.getName() + " and " + Twin.class.getName());
        provide(BadlyNamed.class.getName());
        assertMistake(SCENARIO, "the name 'Do It' must consist of");
        provide("example.Missing", Unconstructable.class.getName());
        assertMistake(SCENARIO, "did not load: Provider example.Missing not found");
        assertMistake(SCENARIO, "no licence");
        List<String> usable =
                WorkloadKinds.load().usable().stream().map(WorkloadKind::word).toList();
        provide();
        assertEquals(
                WorkloadKinds.load().usable().stream().map(WorkloadKind::word).toList(), usable);
        assertTrue(usable.containsAll(List.of("registers", "bank")), usable.toString());
        assertMistake(SCENARIO, "needs that jar on the class path (MINOS_CLASSPATH)");
    }

    @Test
    void aDefinitionThatCannotBeUsedIsReportedWithItsProvider() throws IOException {
        provide(Unchecked.class.getName(), "example.Missing");
        assertMistake(SCENARIO, Unchecked.class.getName() + " threw");
        assertMistake(SCENARIO, "the workload 'pairs' needs a checker");
        assertMistake(SCENARIO, "did not load: Provider example.Missing not found");
    }

    private static void assertMistake(String scenario, String words) {
        String message =
                Reason.of(assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", scenario)));
        assertTrue(message.startsWith("f.yaml:5: ") && message.contains(words), message);
    }

    private void provide(String... classes) throws IOException {
        Path jar = directory.resolve("jar");
        Path services = Files.createDirectories(jar.resolve("META-INF/services"));
        Files.write(services.resolve(WorkloadProvider.class.getName()), List.of(classes));
        Thread.currentThread()
                .setContextClassLoader(new URLClassLoader(new URL[] {jar.toUri().toURL()}, original));
    }

    private RunResult run(String scenario) throws Exception {
        Console display = Console.silent();
        ScenarioRun.Setup setup = new ScenarioRun.Setup(1, null, "test", (any, run) -> store(), display);
        RunDirectory run = new RunDirectory(Files.createTempDirectory(directory, "run"));
        return new ScenarioRun(ScenarioFile.parse("f.yaml", scenario), setup, run).run();
    }

    private static JsonNode json(RunResult result, String file) throws IOException {
        return new ObjectMapper().readTree(result.directory().resolve(file).toFile());
    }
}
