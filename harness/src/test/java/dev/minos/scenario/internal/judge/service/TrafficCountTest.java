package dev.minos.scenario.internal.judge.service;

import static dev.minos.scenario.Operations.kind;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.testing.harness.FaultSpans;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TrafficCountTest {
    private static final Workload WORKLOAD = new Workload(
            RegisterWorkload.KIND,
            1,
            Duration.ofSeconds(1),
            List.of(new ClientGroup(1, 0, Map.of(kind("write"), 1, kind("consistent-read"), 1))));

    @Test
    void whatIsUnderWayCountsAndEndsWhereItWasInvoked() {
        HistoryBuilder builder = History.builder();
        builder.at(10).invoke(0, "write", "k0", "0-1");
        builder.at(60).ok(0, null);
        builder.at(55).in("consistent").invoke(1, "read", "k0", null);
        builder.at(58).fail(1, "timeout");
        builder.at(70).invoke(2, "write", "k0", "2-1");
        builder.at(120).in("consistent").invoke(1, "read", "k0", null);
        builder.at(130).ok(1, "0-1");
        List<FaultSpan> faults = List.of(
                FaultSpans.active(1, "isolate n1", 50, Long.MAX_VALUE, List.of("n1>n2", "n2>n1"), List.of("n1")));

        Traffic traffic = TrafficCount.of(builder.build(), List.of("n1", "n2", "n3"), faults, WORKLOAD, 100);

        Window window = traffic.windows().get(0);
        assertEquals(100, window.toNanos());
        assertEquals(new Window.Counts(1, 0, 1, 0), window.traffic().get("consistent"));
        assertEquals(new Window.Counts(2, 0, 0, 1), window.traffic().get("write"));
        assertEquals(new Window.Counts(2, 1, 0, 1), traffic.whole().get("write"));
        assertEquals(new Window.Counts(1, 0, 1, 0), traffic.whole().get("consistent"), "final reads do not count");
    }

    @Test
    void whatSucceededOnlyOnceAllWasHealedDidNotSucceedInTheWindow() {
        HistoryBuilder builder = History.builder();
        builder.at(60).invoke(0, "write", "k0", "0-1");
        builder.at(85).ok(0, null);
        List<FaultSpan> faults = List.of(FaultSpans.active(1, "kill n1", 50, 80, List.of(), List.of("n1")));
        Traffic traffic = TrafficCount.of(builder.build(), List.of("n1", "n2", "n3"), faults, WORKLOAD, 100);
        assertEquals(
                new Window.Counts(1, 0, 0, 0),
                traffic.windows().get(0).traffic().get("write"));
        assertEquals(new Window.Counts(1, 1, 0, 0), traffic.whole().get("write"));
    }

    /** The pause is healed before the kill, during a kill that began later, and during one that began earlier. */
    @ParameterizedTest
    @CsvSource({"1301", "1200", "900"})
    void aPauseIsNotChargedWithTheOutageOfAKill(long killedMillis) {
        long milli = 1_000_000;
        HistoryBuilder builder = History.builder();
        for (long at = 0; at < 11_000; at += 20) {
            builder.at(at * milli).invoke(0, "write", "k0", "0-" + at);
            builder.at((at + 1) * milli);
            if (at >= 900 && at < 6_500) {
                builder.fail(0, "refused");
            } else {
                builder.ok(0, null);
            }
        }
        List<FaultSpan> faults = List.of(
                FaultSpans.active(1, "pause n1", 1_000 * milli, 1_300 * milli, List.of(), List.of("n1")),
                FaultSpans.active(2, "kill n1", killedMillis * milli, 6_300 * milli, List.of(), List.of("n1")));

        List<Window> windows = TrafficCount.of(builder.build(), List.of("n1"), faults, WORKLOAD, 11_000 * milli)
                .windows();

        assertEquals(Map.of(), windows.get(0).recovery().afterNanos());
        assertEquals(
                Math.max(killedMillis, 1_300) - 1_000, windows.get(0).recovery().stallNanos() / milli);
        assertEquals(Map.of("write", 201 * milli), windows.get(1).recovery().afterNanos());
        assertEquals(5_501, windows.get(0).recovery().outageNanos() / milli);
    }

    @Test
    void cutsOfLinksThatNobodyUsesShowNothing() {
        Traffic traffic = new Traffic(Map.of("write", new Window.Counts(900, 800, 0, 100)), List.of());
        FaultSpan cut = FaultSpans.active(1, "isolate n1", 0, 9, List.of("n1>n2"), List.of("n1"));
        FaultSpan kill = FaultSpans.active(2, "kill n1", 0, 9, List.of(), List.of("n1"));
        assertNotNull(traffic.detour(List.of(kill, cut), 2_000));
        assertNull(traffic.detour(List.of(kill, cut), 200_000));
        assertNull(traffic.detour(List.of(kill, cut), Observed.NOT_COUNTED));
        assertNull(traffic.detour(List.of(kill), 0));
    }
}
