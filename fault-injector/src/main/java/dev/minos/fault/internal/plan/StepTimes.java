package dev.minos.fault.internal.plan;

import dev.minos.fault.FaultLog;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.support.Durations;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The times at which a step was due and its fault was active. A plan fixes the order or overlap of two steps only if
 * they are due at a fixed distance from the same moment: the start of the plan, or that of a step which follows a
 * healing or an event.
 *
 * @param isReplaced whether another step may end this one early, so that only its own followers are sure to overlap it
 * @param before the step to which this one is relative
 * @param healedNanos when the healing began
 */
record StepTimes(
        Plan.Step step, Plan.@Nullable Step before, boolean isReplaced, Due due, long begunNanos, long healedNanos) {
    /** Each step has a thread of its own, so a busy machine may swap those that are closer than this. */
    private static final long JITTER_NANOS = Duration.ofMillis(250).toNanos();

    /** @param origin identifies the moment from which the time counts */
    record Due(int origin, long nanos) {
        Due after(Duration delay) {
            return new Due(origin, nanos + delay.toNanos());
        }
    }

    /**
     * Returns when a fault began to act. Some act while they are injected, such as a rolling restart, but a torn write
     * only waits for an fsync meanwhile.
     */
    static long begunNanos(FaultLog.Entry installed) {
        boolean waits = FaultKind.find(installed.fault()).orElse(null) == FaultKind.TORN_WRITE;
        return waits ? installed.nanos() : installed.begunNanos();
    }

    /** Returns a clause for each step that was so late that an overlap or an order of the plan did not happen. */
    static List<String> deviations(List<StepTimes> all) {
        return all.stream()
                .sorted(Comparator.comparingLong(one -> one.due.nanos))
                .flatMap(late -> all.stream()
                        .filter(other -> other.due.origin == late.due.origin && other.lateness() < late.lateness())
                        .flatMap(other -> Stream.ofNullable(late.missed(other)))
                        .limit(1))
                .toList();
    }

    private @Nullable String missed(StepTimes other) {
        String consequence;
        if ((other.isToMeet(this) || isToMeet(other)) && begunNanos > other.healedNanos) {
            consequence = "did not overlap";
        } else if (lateness() - other.lateness() <= JITTER_NANOS || due.nanos >= other.due.nanos) {
            return null;
        } else if (begunNanos > other.begunNanos) {
            consequence = "did not come before";
        } else if (due.nanos + holdNanos() <= other.due.nanos
                && Math.min(begunNanos + holdNanos(), healedNanos) > other.begunNanos + JITTER_NANOS) {
            consequence = "was not over before";
        } else {
            return null;
        }
        return String.format(
                Locale.ROOT,
                "the step '%s' began %.1f s late, so it %s '%s'",
                step.line(),
                Durations.seconds(lateness()),
                consequence,
                other.step.line());
    }

    /** Returns whether the other step is due while this step's fault is planned to be active. */
    private boolean isToMeet(StepTimes other) {
        return due.nanos <= other.due.nanos
                && other.due.nanos < due.nanos + holdNanos()
                && (!isReplaced || Objects.equals(step, other.before));
    }

    private long holdNanos() {
        return step.hold().toNanos();
    }

    private long lateness() {
        return begunNanos - due.nanos;
    }
}
