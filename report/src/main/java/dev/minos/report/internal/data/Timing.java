package dev.minos.report.internal.data;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;

/**
 * Whether a page may show the times of a history, and from which origin it counts them.
 *
 * @param known false if the history has only an order; a page then shows no time, duration or rate
 */
public record Timing(boolean known, long originNanos) {
    /** The recorder's clock, which starts with the run. */
    public static final Timing OF_RUN = new Timing(true, 0);

    private static final Timing NONE = new Timing(false, 0);
    /** A history that starts later than this has wall-clock times. */
    private static final long DAY_NANOS = 86_400_000_000_000L;

    private static final long RESOLUTION_NANOS = 1_000;

    /**
     * Times are known if every operation has them and they can be nanoseconds. If most operations take less than a
     * microsecond, the file counts in another unit or has a logical clock.
     */
    public static Timing of(History history) {
        long first = Long.MAX_VALUE;
        int completed = 0;
        int measurable = 0;
        for (int i = 0; i < history.size(); i++) {
            long invoked = history.invokedNanos(i);
            long took = history.completedNanos(i) - invoked;
            boolean ended = history.outcome(i) != Outcome.INFO;
            if (invoked < 0 || (took < 0 && history.outcome(i) == Outcome.OK)) {
                return NONE;
            }
            first = Math.min(first, invoked);
            completed += ended ? 1 : 0;
            measurable += ended && took >= RESOLUTION_NANOS ? 1 : 0;
        }
        return 2L * measurable > completed ? new Timing(true, first > DAY_NANOS ? first : 0) : NONE;
    }

    /** A time of the history as a page shows it; -1 if unknown. */
    public long shown(long nanos) {
        return known && nanos >= originNanos ? nanos - originNanos : -1;
    }

    /** The operation with its times as a page shows them. */
    public Operation shown(Operation op) {
        return new Operation(
                op.index(),
                op.process(),
                op.f(),
                op.key(),
                op.argument(),
                op.expected(),
                op.result(),
                op.outcome(),
                op.mode(),
                op.node(),
                op.version(),
                op.error(),
                op.refused(),
                op.actualKnown(),
                op.actual(),
                op.invoked(),
                op.completed(),
                shown(op.invokedNanos()),
                shown(op.completedNanos()));
    }
}
