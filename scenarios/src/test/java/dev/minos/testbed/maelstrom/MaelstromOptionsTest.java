package dev.minos.testbed.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Validity;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.judge.rule.Limits;
import dev.minos.system.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class MaelstromOptionsTest {
    private static MaelstromOptions options(Task task, int nodes, List<FaultKind> faults, int seconds) {
        return new MaelstromOptions(
                new Settings(
                        task,
                        100,
                        0.5,
                        Settings.levels("read-committed, PL-3"),
                        3,
                        9,
                        Topology.TREE3,
                        Limits.NONE,
                        Settings.Ending.MAELSTROM),
                nodes,
                2 * nodes,
                4,
                Duration.ZERO,
                Duration.ofSeconds(seconds),
                new MaelstromOptions.Nemesis(faults, Duration.ofSeconds(10)));
    }

    @Test
    void everyScenarioCanBeInjectedAndIsReadBackForAReplay() {
        for (Task task : Task.values()) {
            for (int nodes = 1; nodes <= 6; nodes++) {
                Scenario scenario =
                        options(task, nodes, List.of(FaultKind.values()), 900).scenario(nodes);
                assertNull(scenario.misfit());
                assertEquals(scenario, ScenarioFile.parse("scenario.yaml", ScenarioYaml.text(scenario)));
            }
        }
    }

    @Test
    void theSeedDecidesTheFaultsAndAShortRunHasEveryKind() {
        MaelstromOptions options = options(Task.LIN_KV, 3, List.of(FaultKind.PAUSE, FaultKind.LOSS), 3);
        assertEquals(options.scenario(1), options.scenario(1));
        assertNotEquals(options.scenario(1), options.scenario(2));
        for (int seed = 0; seed < 50; seed++) {
            String faults = options.scenario(seed).schedule().toString();
            assertTrue(faults.contains("pause ") && faults.contains("lose "), faults);
            assertEquals(Duration.ofSeconds(3), options.scenario(seed).timing().time());
        }
    }

    @Test
    void onlyReadsAreCheckedDuringTheRun() {
        Scenario scenario = options(Task.LIN_KV, 3, List.of(), 3).scenario(1);
        assertEquals(Set.of("client", "availability"), scenario.expectations().keySet());
        assertEquals(Set.of("client"), scenario.withStopAtViolation().stopAt());
    }

    @Test
    void aCasMismatchIsServedAndAnAbortedTransactionIsNot() {
        HistoryBuilder history = History.builder();
        history.invoke(0, "write", "k0", "1").ok(0);
        history.invoke(0, "cas", "k0", List.of("2", "3")).fail(0, Reply.MISMATCH);
        history.invoke(0, "txn", null, List.of(List.of("w", "k0", 1L))).fail(0, Reply.MISMATCH);
        history.invoke(0, "write", "k0", "4").info(0, "timeout");
        Availability availability = new Availability(history.build());

        assertEquals(Validity.VALID, availability.check(0.5).validity());
        assertEquals(Validity.INVALID, availability.check(0.51).validity());
        assertEquals("2 of 4 requests were served; 1 ended with 'conflict'.", availability.text());
    }
}
