package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Evidence;
import dev.minos.fault.FaultLog;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.Recovery;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Promises;
import dev.minos.testing.harness.FaultSpans;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The same cluster, seen in a history and while it runs: n1 is killed from 100 to 200, and clients stop at 500. */
final class LivenessTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final Set<String> KINDS = Set.of("write", "consistent", "stale");
    private static final Workload WORKLOAD = ScenarioFile.workload(
            "test", "{keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1, stale-read: 1}}]}");
    private static final TrafficKinds COUNTED = TrafficKinds.of(WORKLOAD);
    private static final Reply OK = Reply.ok("v", -1, "n1");
    private static final Reply FAIL = Reply.fail("refused", null);
    private static final Reply INFO = Reply.info("timeout", null);
    private static final FaultSpan KILL = FaultSpans.active(1, "kill n1", 100, 200, List.of(), List.of("n1"));

    @Test
    void aFaultHoldsUpUntilTheFirstAnswerToWhatWasAskedAfterIt() {
        Recovery recovery = window(history(), 500).recovery();
        // Writes are acknowledged at 90 and 150; one asked at 190 at 210; one asked at 220 at 260.
        assertEquals(Map.of("write", 60L, "consistent", 30L), recovery.afterNanos());
        assertEquals(240, recovery.stallNanos(), "no write is acknowledged from 260 until the clients stop");
        assertEquals(60, recovery.slowestNanos());
    }

    @Test
    void anEndlessRunNamesItsFirstOutagesAndCountsTheOthers() {
        long second = Duration.ofSeconds(1).toNanos();
        RunningTally tally = new RunningTally(
                NODES, COUNTED, new Liveness.Rule(Set.of("write"), Duration.ofSeconds(2), false, Promises.DEFAULT));
        tally.begin(0, new MachineLoad(() -> 0));
        for (int i = 1; i <= 40; i++) {
            tally.completed("write", Reply.ok(null, i, "n1"), 3L * (i - 1) * second, 3L * i * second);
        }

        String remark = tally.stalls().remarks();
        assertEquals(List.of(), tally.stalls().sentences(Effect.STORE_FAILED));
        assertTrue(remark.startsWith("Outage: no write was acknowledged for 3.0 s between 0.0 s and 3.0 s."), remark);
        assertTrue(remark.endsWith("between 27.0 s and 30.0 s. Further outages: 30."), remark);
    }

    @Test
    void aLoneSuccessIsNoRecoveryInTheHistoryOrInTheTally() {
        long tick = Duration.ofMillis(100).toNanos();
        HistoryBuilder builder = History.builder();
        RunningTally tally = new RunningTally(
                NODES, COUNTED, new Liveness.Rule(Set.of(), Duration.ofSeconds(15), true, Promises.DEFAULT));
        tally.fault(entry(FaultLog.Phase.INSTALLED, 100));
        tally.fault(entry(FaultLog.Phase.HEALED, 200));
        for (int i = 1; i < 60; i++) {
            boolean isServed = i == 1 || i >= 20;
            builder.at(i * tick - 1).invoke(0, "write", "k", "v" + i);
            if (isServed) {
                builder.at(i * tick).ok(0, null);
            } else {
                builder.at(i * tick).fail(0, "no leader");
            }
            tally.completed("write", isServed ? OK : FAIL, i * tick - 1, i * tick);
        }
        Map<String, Long> expected = Map.of("write", 20 * tick - 200);
        assertEquals(expected, window(builder.build(), 60 * tick).recovery().afterNanos());
        assertEquals(expected, tally.traffic().windows().get(0).recovery().afterNanos());
    }

    @Test
    void aStallCountsOnlyWhileAMajorityIsThere() {
        List<FaultSpan> faults = List.of(KILL);
        assertTrue(stalls(faults, Duration.ofNanos(240)).isEmpty());
        List<LivenessViolation> stalls = stalls(faults, Duration.ofNanos(239));
        assertEquals(1, stalls.size(), stalls::toString);
        List<FaultSpan> all =
                List.of(KILL, FaultSpans.active(2, "pause n2,n3", 300, 600, List.of(), List.of("n2", "n3")));
        assertTrue(stalls(all, Duration.ofNanos(90)).isEmpty());
    }

    @Test
    void readsMustBeAnsweredAsWritesMust() {
        // None is answered between 310 and 490.
        List<LivenessViolation> stalls = stalls(List.of(KILL), Duration.ofNanos(179));
        assertEquals(2, stalls.size(), stalls::toString);
        assertTrue(stalls.get(0).sentence().startsWith("no consistent read succeeded for"), stalls::toString);
    }

    @Test
    void aHungLogExcusesAStallOnlyIfItLeavesNoMajority() {
        Duration bound = Duration.ofNanos(50);
        assertFalse(stalls(List.of(), bound).isEmpty());
        assertEquals(stalls(List.of(), bound), stalls(hungLogs("n1"), bound));
        assertEquals(List.of(), stalls(hungLogs("n1", "n2"), bound));
    }

    @Test
    void aSlowMinorityExcusesAStallUnlessTheScenarioAsksForProgress() {
        Duration bound = Duration.ofNanos(50);
        Liveness.Rule asked =
                new Liveness.Rule(Set.of("write", "consistent"), bound, true, Promises.DEFAULT, true, LockLease.NONE);
        for (String line : List.of("slow-fsync %s 3s", "delay log-sync %s 3s", "cpu %s 2%%")) {
            for (List<String> slow : List.of(List.of("n1"), List.of("n1", "n2"))) {
                List<FaultSpan> faults =
                        List.of(FaultSpans.active(1, line.formatted(String.join(",", slow)), 0, 500, List.of(), slow));

                assertEquals(List.of(), stalls(faults, bound));
                assertEquals(
                        slow.size() == 1
                                ? new Liveness(NODES, asked).stalls(history(), WORKLOAD.kind(), List.of(), 0, 500)
                                : List.of(),
                        new Liveness(NODES, asked).stalls(history(), WORKLOAD.kind(), faults, 0, 500));
                assertFalse(stalls(List.of(), bound).isEmpty());
            }
        }
    }

    private static List<FaultSpan> hungLogs(String... nodes) {
        String line = "block log-sync " + String.join(",", nodes);
        return List.of(FaultSpans.active(1, line, 0, 500, List.of(), List.of(nodes)));
    }

    private static Window window(History history, long endNanos) {
        return TrafficCount.of(history, NODES, List.of(KILL), WORKLOAD, endNanos)
                .windows()
                .get(0);
    }

    private static List<LivenessViolation> stalls(List<FaultSpan> faults, Duration bound) {
        return new Liveness(NODES, new Liveness.Rule(Set.of("write", "consistent"), bound, true, Promises.DEFAULT))
                .stalls(history(), WORKLOAD.kind(), faults, 0, 500);
    }

    private static History history() {
        HistoryBuilder builder = History.builder();
        read(builder, "consistent", 60, 70);
        write(builder, 80, 90);
        read(builder, "consistent", 110, 120);
        write(builder, 140, 150);
        write(builder, 190, 210);
        read(builder, "stale", 201, 202);
        read(builder, "consistent", 199, 205);
        read(builder, "consistent", 210, 230);
        write(builder, 220, 260);
        read(builder, "consistent", 300, 310);
        read(builder, "consistent", 480, 490);
        return builder.build();
    }

    private static void write(HistoryBuilder builder, long from, long to) {
        builder.at(from).invoke(0, "write", "k", "v" + from);
        builder.at(to).ok(0, null);
    }

    private static void read(HistoryBuilder builder, String mode, long from, long to) {
        builder.at(from).in(mode).invoke(1, "read", "k", null);
        builder.at(to).ok(1, "v");
    }

    @Test
    void theTallySaysTheSameWhileTheRunGoesOn() {
        try (MachineLoad machine = new MachineLoad(() -> 0)) {
            RunningTally tally = new RunningTally(
                    NODES, COUNTED, new Liveness.Rule(Set.of("write"), Duration.ofNanos(239), true, Promises.DEFAULT));
            tally.begin(0, machine);
            tally.completed("write", OK, 80, 90);
            tally.fault(entry(FaultLog.Phase.INSTALLED, 100));
            tally.completed("write", OK, 140, 150);
            tally.completed("consistent", FAIL, 140, 155);
            tally.fault(entry(FaultLog.Phase.HEALED, 200));
            tally.completed("stale", OK, 201, 202);
            tally.completed("consistent", OK, 199, 205);
            tally.completed("write", OK, 190, 210);
            tally.completed("consistent", OK, 210, 230);
            tally.completed("write", OK, 220, 260);
            Window window = tally.traffic().windows().get(0);
            assertEquals(
                    Map.of("write", 60L, "consistent", 30L), window.recovery().afterNanos());
            assertEquals(60, window.recovery().stallNanos());
            // Two more were invoked during the fault and succeeded only after it.
            assertEquals(new Window.Counts(2, 1, 0, 0), window.traffic().get("write"));
            assertEquals(new Window.Counts(2, 0, 1, 0), window.traffic().get("consistent"));
            assertEquals(Window.Left.A_MAJORITY, window.left());
            assertEquals(List.of(), tally.stalls().sentences(Effect.STORE_FAILED));
            tally.completed("consistent", INFO, 260, 499);
            assertEquals(List.of(), tally.stalls().sentences(Effect.STORE_FAILED));
            tally.completed("consistent", INFO, 260, 500);
            tally.completed("consistent", INFO, 260, 510);
            assertEquals(1, tally.stalls().sentences(Effect.STORE_FAILED).size());
        }
    }

    @Test
    void theTallyHasAFaultFromWhichNobodyHasRecoveredYet() {
        assertFalse(windowsWhenStoppedAt(300, Set.of()).get(0).recovered());
    }

    @Test
    void aFaultThatASignalCutShortCountsOnlyIfItMetEveryKindOfRequest() {
        assertEquals(List.of(), windowsWhenStoppedAt(150, Set.of("write")));
        assertEquals(1, windowsWhenStoppedAt(150, KINDS).size());
    }

    /** Of one fault from 100 to 200, in which these kinds were answered. */
    private static List<Window> windowsWhenStoppedAt(long nanos, Set<String> answered) {
        RunningTally tally = new RunningTally(
                NODES, COUNTED, new Liveness.Rule(Set.of(), Duration.ofSeconds(1), true, Promises.DEFAULT));
        tally.fault(entry(FaultLog.Phase.INSTALLED, 100));
        answered.forEach(kind -> tally.completed(kind, OK, 110, 120));
        tally.fault(entry(FaultLog.Phase.HEALED, 200));
        RunState state = new RunState();
        state.tellOf(tally, () -> nanos);
        state.interrupt();
        return tally.traffic().windows();
    }

    private static FaultLog.Entry entry(FaultLog.Phase phase, long nanos) {
        return new FaultLog.Entry(
                nanos,
                nanos,
                1,
                phase,
                "kill n1",
                "kill one",
                List.of(),
                List.of("n1"),
                new Evidence(true, new TreeMap<>()),
                null,
                null);
    }

    @Test
    void anOverloadExcusesNoStallOfAStoreThatAlsoFailsItsFinalChecks() {
        long second = Duration.ofSeconds(1).toNanos();
        MachineLoad machine = new MachineLoad(() -> 100 * second);
        HistoryBuilder history = History.builder();
        for (int i = 1; i <= 100; i++) {
            machine.add(i * second, i <= 40 ? 2 * MachineLoad.TOO_BUSY : 1);
            if (i < 40) {
                history.at(i * second).invoke(0, "write", "k", "v" + i);
                history.at(i * second + second - 1).fail(0, "no leader");
            }
        }
        Note late =
                Effect.LATE.of(Clause.Kind.NO_RECOVERY.saying("no final write")).about(Checks.FINAL_READS, "");
        Liveness.Rule rule = new Liveness.Rule(Set.of("write"), Duration.ofSeconds(10), true, Promises.DEFAULT);
        for (Notes finalNotes : List.of(Notes.NONE, Notes.of(late))) {
            FinalResults finals = new FinalResults(
                    finalNotes,
                    LostWrites.NONE,
                    List.of(Checks.FINAL_READS),
                    "",
                    40 * second,
                    100 * second,
                    Duration.ofSeconds(30));
            Observed observed = new Observed(
                    NODES,
                    history.build(),
                    List.of(),
                    List.of(),
                    Observed.nothing(NODES, 0, machine, null).cluster(),
                    List.of(),
                    false,
                    OnlineResult.NONE,
                    1,
                    40 * second,
                    Observed.NOT_COUNTED,
                    machine,
                    null,
                    finals,
                    List.of());

            Notes stalls = Liveness.of(observed, WORKLOAD, rule, List.of());

            assertEquals(finalNotes.has(Effect.LATE), stalls.has(Effect.STORE_FAILED), stalls::toString);
            assertEquals(!finalNotes.has(Effect.LATE), stalls.has(Effect.UNTESTED), stalls::toString);
        }
    }
}
