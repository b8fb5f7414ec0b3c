package dev.minos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Engine;
import dev.minos.history.History;
import dev.minos.history.Recorder;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.finals.RunContext;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunConditions;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.SystemUnderTest;
import dev.minos.testing.harness.FakeSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The harness goes by the roles that a system declares, even when its names suggest others. */
final class ReadModeRolesTest {
    private static final List<ReadMode> MODES = List.of(
            new ReadMode("stale", Guarantee.LINEARIZABLE, ReadMode.Role.STRONGEST),
            new ReadMode("consistent", Guarantee.EVENTUAL, ReadMode.Role.NODE_LOCAL));
    private static final Scenario SCENARIO =
            ScenarioBuilder.of(ScenarioFile.parse("f.yaml", """
            name: roles
            description: A test.
            nodes: 1
            workload: {keys: 1, clients: [{count: 1, mix: {write: 1, stale-read: 1, consistent-read: 1}}]}
            time: 1s
            expect: {stale: linearizable, consistent: violation}
            """), draft -> draft.workload = draft.workload.on(MODES));

    @TempDir
    private Path directory = Path.of("");

    @Test
    void theStrongestModeIsOwedAndComesFirst() {
        assertEquals(Set.of("write", "stale"), TrafficKinds.owed(SCENARIO));
        assertEquals(Set.of("consistent"), TrafficKinds.of(SCENARIO.workload()).nodeLocal());
        assertEquals(
                List.of("stale", "consistent"), List.copyOf(SCENARIO.workload().modes()));
    }

    @Test
    void anExpectedViolationOfTheNodeLocalModeDoesNotExcuseLostWrites() {
        LostWrites lost = new LostWrites(List.of(new LostWrites.Key("k0", List.of(1), "It is gone.")));

        List<ModeResult> modes = Judge.all(History.builder().build(), SCENARIO, Engine.AUTO);
        RunVerdict said = Verdicts.of(
                modes, new RunRecord(Notes.NONE, lost, OnlineResult.NONE, 0, List.of(), List.of(), RunConditions.NONE));

        assertEquals(Cause.LOST_WRITES, said.cause());
    }

    @Test
    void replicasAreComparedThroughTheNodeLocalMode() throws Exception {
        SystemUnderTest diverged = FakeSystem.replying(
                        2, (node, request) -> Reply.ok("consistent".equals(request.mode()) ? node : "same", -1, node))
                .reading(MODES);
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), System::nanoTime)) {
            WorkloadRun run =
                    new RunContext(SCENARIO.workload(), diverged, recorder, new RunState(), Set.of(), Duration.ZERO);

            List<String> wrong = run.readFromEveryNode(List.of("k0"), Reply::value);

            assertEquals(1, wrong.size(), wrong::toString);
            assertTrue(wrong.get(0).endsWith("k0 is \"n1\" on n1 and \"n2\" on n2"), wrong::toString);
        }
    }
}
