package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.LostWrites;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** Who is late on a machine that is too busy for anybody is not to blame, and not in order either. */
final class MachineLoadTest {
    private static final LivenessViolation LATE =
            new LivenessViolation(Clause.Kind.STALL.saying("no write was acknowledged for 17 s"), 100, 200);

    @Test
    void onlyTheTimeInWhichItWasWaitedForCounts() {
        try (MachineLoad machine = new MachineLoad(() -> 0)) {
            machine.add(99, 20);
            machine.add(100, 20);
            machine.add(150, 1);
            machine.add(200, 7);
            machine.add(201, 20);
            assertEquals(4, machine.slowdown(100, 200));
            assertEquals(1, machine.slowdown(101, 149));
            Notes found = LivenessViolation.judged(List.of(LATE), machine);
            assertEquals(List.of(LATE.sentence()), found.sentences(Effect.STORE_FAILED));
            assertEquals(List.of(), found.sentences(Effect.UNTESTED));
        }
    }

    /** A machine that stands still takes no samples, but one that tells of it afterwards. */
    @Test
    void aLongStandstillCountsAsLongAsItTook() {
        try (MachineLoad machine = new MachineLoad(() -> 0)) {
            machine.add(99, 1);
            machine.add(100, 1);
            machine.add(190, 90);
            machine.add(200, 1);
            assertEquals(81.1, machine.slowdown(100, 200), 0.1);
        }
    }

    @Test
    void tooLittleTrafficIsDueToOverloadOnlyOnABusyMachine() {
        try (MachineLoad machine = new MachineLoad(() -> 0)) {
            machine.add(100, 1);
            machine.add(200, 12);
            Notes few = Notes.of(Effect.UNTESTED.of(Clause.Kind.TOO_FEW_READS.saying("only 2 reads")));
            assertFalse(isUnknownFromOverload(few.and(machine.during(0, 100))));
            assertTrue(isUnknownFromOverload(few.and(machine.during(100, 200))));
        }
    }

    private static boolean isUnknownFromOverload(Notes seen) {
        return Verdicts.of(List.of(), RunRecord.NONE.with(seen)).isUnknownFromOverload();
    }

    @Test
    void onABusyMachineItIsUnknown() {
        try (MachineLoad machine = new MachineLoad(() -> 0)) {
            machine.add(150, 12);
            Notes found = LivenessViolation.judged(List.of(LATE), machine);
            assertEquals(List.of(), found.sentences(Effect.STORE_FAILED));
            assertTrue(
                    found.sentences(Effect.UNTESTED).get(0).endsWith("12 times slower than when idle"),
                    found::toString);
            assertTrue(isUnknownFromOverload(found));
            assertTrue(isUnknownFromOverload(
                    new Stalls(List.of(), found.with(Effect.UNTESTED), List.of(), 0, true).notes()));
            assertFalse(isUnknownFromOverload(found.and(Effect.STORE_FAILED.of(LATE.reason()))));
        }
    }

    @Test
    void aWaitMakesUpForAStandstillSoThatAMissedDeadlineCounts() {
        AtomicLong now = new AtomicLong();
        try (MachineLoad machine = new MachineLoad(now::get)) {
            Duration patience = Duration.ofSeconds(30);
            long second = Duration.ofSeconds(1).toNanos();
            machine.add(0, 1);
            machine.add(16 * second, 16);
            for (int at = 17; at <= 45; at++) {
                now.set(at * second);
                machine.add(now.get(), 1);
                assertEquals(
                        Duration.ofSeconds((at < 30 ? 30 : 45) - at), machine.left(Duration.ofSeconds(at), patience));
            }
            Notes late = Notes.of(
                    Effect.LATE.of(Clause.Kind.DIVERGED.saying("they differ")).about(Checks.CONVERGENCE, ""));
            LongFunction<Notes> judged = end -> new FinalResults(
                            late, LostWrites.NONE, List.of(Checks.CONVERGENCE), "", 0, end * second, patience)
                    .judged(true, machine);
            assertTrue(judged.apply(30).has(Effect.UNTESTED));
            assertEquals(List.of("they differ"), judged.apply(45).sentences(Effect.STORE_FAILED));
        }
    }

    @Test
    void aWaitOnAMachineThatStaysOverloadedEndsAfterThreeTimesItsLength() {
        try (MachineLoad machine = new MachineLoad(() -> 900)) {
            machine.add(0, 1);
            machine.add(900, 50);
            assertEquals(Duration.ofNanos(1), machine.left(Duration.ofNanos(899), Duration.ofNanos(300)));
            assertEquals(Duration.ZERO, machine.left(Duration.ofNanos(900), Duration.ofNanos(300)));
        }
    }
}
