package dev.minos.testbed.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Validity;
import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.internal.judge.rule.Limits;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.system.Guarantee;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReplicatedTest {
    private static CheckResult check(Task task, HistoryBuilder history) {
        return MaelstromWorkload.of(new Settings(
                        task,
                        5,
                        0,
                        Settings.DEFAULT.levels(),
                        4,
                        16,
                        Topology.GRID,
                        Limits.NONE,
                        Settings.Ending.MAELSTROM))
                .check(
                        history.build(),
                        new CheckContext(MaelstromWorkload.MODE, null, Guarantee.NONE, 1, CheckOptions.defaults()));
    }

    @Test
    void aStaleReadAtTheEndOfAnInterruptedRunIsNoViolation() {
        HistoryBuilder history = History.builder();
        history.invoke(0, "add", null, 3L).ok(0);
        history.invoke(1, "read", null, null).ok(1, 0L);
        assertEquals(Validity.UNKNOWN, check(Task.G_COUNTER, history).validity());
    }

    @Test
    void aStaleReadIsNoViolationIfEveryFinalReadFails() {
        HistoryBuilder history = History.builder();
        history.invoke(0, "broadcast", null, 7L).ok(0);
        history.invoke(1, "read", null, null).ok(1, List.of());
        history.invokeFinalRead(1, null).fail(1, "timeout");
        assertEquals(Validity.UNKNOWN, check(Task.BROADCAST, history).validity());
    }

    @Test
    void anIncompleteFinalReadFailsOnlyIfItIsTheLast() {
        for (boolean isLast : List.of(false, true)) {
            HistoryBuilder history = History.builder();
            history.invoke(0, "broadcast", null, 7L).ok(0);
            history.on("n0").invokeFinalRead(0, null).ok(0, isLast ? List.of(7L) : List.of());
            history.on("n1").invokeFinalRead(1, null).ok(1, isLast ? List.of() : List.of(7L));
            CheckResult result = check(Task.BROADCAST, history);
            assertEquals(isLast ? Validity.INVALID : Validity.VALID, result.validity());
            assertEquals(!isLast, result.warnings().toString().contains("the final read of n0 lacks 1 of 1"));
        }
    }

    @Test
    void everyTopologyIsSymmetricAndHasItsShape() {
        for (Topology topology : Topology.values()) {
            for (int nodes = 1; nodes <= 25; nodes++) {
                Map<String, List<String>> all = topology.neighbours(NodeProgram.names(nodes));
                all.forEach((node, others) -> others.forEach(other -> assertTrue(!other.equals(node)
                        && all.getOrDefault(other, List.of()).contains(node))));
            }
        }
        List<String> seven = NodeProgram.names(7);
        assertEquals(List.of("n1", "n5", "n3"), Topology.GRID.neighbours(seven).get("n4"));
        assertEquals(List.of("n5", "n1"), Topology.GRID.neighbours(seven).get("n2"));
        assertEquals(
                List.of("n0", "n4", "n5", "n6"),
                Topology.TREE3.neighbours(seven).get("n1"));
        assertEquals(List.of("n5"), Topology.LINE.neighbours(seven).get("n6"));
    }

    @Test
    void aBusyMachineExcusesOnlyLatencies() {
        Limits limits = Limits.parse("msgs-per-op=30,median-latency=400ms,max-latency=1s");
        assertEquals(limits, Limits.parse(limits.text()));
        Map<String, Number> figures =
                Map.of("servers-msgs-per-op", 30, "stable-latency-p50-ms", 399, "stable-latency-max-ms", 1200);
        assertEquals(
                2, limits.judge(figures, null).sentences(Effect.STORE_FAILED).size());
        Notes busy = limits.judge(figures, "The machine was busy.");
        assertEquals(List.of("limit missed: msgs-per-op is 30, not under 30"), busy.sentences(Effect.STORE_FAILED));
        assertEquals(1, busy.sentences(Effect.UNTESTED).size());
        assertTrue(busy.remarks().startsWith("Limits met: median-latency is 399 ms, under 400 ms."), busy::remarks);
    }
}
