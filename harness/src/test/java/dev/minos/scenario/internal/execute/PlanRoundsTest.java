package dev.minos.scenario.internal.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.NodeProcess;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Reached;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.shrink.Replay;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.testing.TakesLong;
import dev.minos.testing.harness.MapStore;
import dev.minos.yaml.FileMistakeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan that runs several times on one cluster. */
final class PlanRoundsTest {
    private static final String SCENARIO = """
            name: rounds
            description: Short rounds without faults.
            nodes: 1
            workload: {keys: 1, clients: [{count: 2, rate: 200, mix: {write: 1, consistent-read: 1}}]}
            warm-up: 50ms
            time: 50ms
            quiet: 50ms
            expect: {consistent: linearizable}
            """;

    @TempDir
    private Path directory = Path.of("");

    private enum Flaw {
        NONE,
        WRONG_READS,
        NO_WRITES,
        CRASH
    }

    private static final class Store extends MapStore {
        private Flaw flaw;
        private volatile boolean hasCrashed;

        Store(Flaw flaw) {
            super(1);
            declaring(Set.of())
                    .reading(List.of(new ReadMode("consistent", Guarantee.LINEARIZABLE, ReadMode.Role.STRONGEST)));
            this.flaw = flaw;
        }

        @Override
        public List<NodeProcess.Exit> crashes() {
            return hasCrashed ? List.of(new NodeProcess.Exit("n1", 1, 70, false)) : List.of();
        }

        @Override
        protected synchronized Reply serve(String node, Request request) {
            hasCrashed |= flaw == Flaw.CRASH;
            // The final checks begin with writes of these keys.
            flaw = request.key().contains("final-") ? Flaw.NONE : flaw;
            if (flaw == Flaw.NO_WRITES && request.changes()) {
                return Reply.fail("read-only", null);
            }
            return flaw == Flaw.WRONG_READS && !request.changes()
                    ? Reply.ok("garbage", -1, null)
                    : super.serve(node, request);
        }
    }

    @Test
    void aPassHasRunEveryRound() throws Exception {
        RunResult result = run(Flaw.NONE, "rounds: 3");
        assertEquals(3, rounds(result), result.sentence());
        assertTrue(result.verdict().conditions().reached().text().startsWith("3 rounds, "));
        assertFalse(result.sentence().contains("rounds ran"), result.sentence());
    }

    @Test
    void aViolationEndsTheRounds() throws Exception {
        RunResult result = run(Flaw.WRONG_READS, "rounds: 1000");
        assertEquals(Conclusion.VIOLATED, result.conclusion(), result.sentence());
        assertTrue(rounds(result) < 1000);
    }

    @Test
    void aCrashEndsTheRounds() throws Exception {
        RunResult result = run(Flaw.CRASH, "rounds: 50");
        assertEquals(Conclusion.VIOLATED, result.conclusion(), result.sentence());
        assertTrue(rounds(result) < 50);
    }

    @Test
    @TakesLong
    void aViolationThatIsNotTheSymptomDoesNotEndThem() throws Exception {
        assertEquals(20, rounds(run(Flaw.WRONG_READS, "rounds: 20\nsymptom: diverged")));
    }

    @Test
    @TakesLong
    void aRunThatGaveUpItsRoundsDoesNotPass() throws Exception {
        RunResult result = run(Flaw.NO_WRITES, "rounds: 5\nrecover-within: 100ms");
        assertEquals(1, rounds(result));
        assertNotEquals(Conclusion.EXPECTED, result.conclusion());
        assertTrue(
                result.verdict().notes().sentences(Effect.UNTESTED).toString().contains("only 1 of 5 rounds ran"),
                result.verdict().notes()::toString);
    }

    @Test
    void aReplayChangesNothingButTheName() {
        Scenario written =
                ScenarioFile.parse("s.yaml", SCENARIO + "rounds: 4\nsymptom: diverged\nplan: ['0s +50ms pause n1']");
        Scenario replay = new Replay(written, false, 1, false, "violated")
                .times(1)
                .scenarios()
                .get(0);
        assertEquals(ScenarioYaml.text(written).replace("name: rounds", "name: rounds-1"), ScenarioYaml.text(replay));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rounds: 0                               | rounds
            rounds: 10001                           | expected 1 to 10000
            rounds: 2; schedule: [{wait: 10ms}]     | repeats a 'plan'
            rounds: 2; endless: true                | repeats a 'plan'
            """)
    void wrongRoundsAreNamedWithTheirLine(String lines, String text) {
        String message = ""
                + assertThrows(
                                FileMistakeException.class,
                                () -> ScenarioFile.parse("s.yaml", SCENARIO + lines.replace("; ", "\n")))
                        .getMessage();
        assertTrue(message.startsWith("s.yaml:9") && message.contains(text), message);
    }

    private static long rounds(RunResult result) {
        return result.verdict().conditions().reached().counts().getOrDefault(Reached.ROUND, 0L);
    }

    private RunResult run(Flaw flaw, String lines) throws Exception {
        Console silent = Console.silent();
        ScenarioRun.Setup setup = new ScenarioRun.Setup(1, null, "test", (scenario, run) -> new Store(flaw), silent);
        return new ScenarioRun(ScenarioFile.parse("s.yaml", SCENARIO + lines), setup, new RunDirectory(directory))
                .run();
    }
}
