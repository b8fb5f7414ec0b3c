package dev.minos.checker.internal.order;

import dev.minos.checker.internal.normal.Intervals;
import dev.minos.checker.internal.normal.Intervals.Update;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.history.History;

/**
 * Moves the invocation of every read of a key back in time. The result is linearizable exactly if the key is Δ-atomic
 * (Golab, Li and Shah, PODC 2011). All other events keep their recorded order, even where their timestamps are equal.
 */
public final class EarlierReads {
    private EarlierReads() {}

    /** Every event of the key must have a time. */
    public static KeyHistory of(History history, KeyHistory key, long byNanos) {
        Intervals moved = new Intervals(key.initial);
        long[] clock = clock(history, key);
        for (int op = 0; op < key.size; op++) {
            // An invocation at the rank of a completion is concurrent with it.
            int invoked = key.readOnly(op)
                    ? firstNotBefore(clock, history.invokedNanos(key.source[op]) - byNanos)
                    : key.invoked[op];
            Update was = Intervals.of(key, op);
            moved.add(new Update(
                    was.guard(), was.guarded(), was.effect(), invoked, was.completed(), was.source(), was.version()));
        }
        return moved.build();
    }

    /** The latest time up to each event. Timestamps that contradict the recorded order thus count in favour of reads. */
    private static long[] clock(History history, KeyHistory key) {
        long[] clock = new long[key.events.length];
        long now = 0;
        for (int rank = 0; rank < clock.length; rank++) {
            int event = key.events[rank];
            now = Math.max(
                    now,
                    event >= 0 ? history.invokedNanos(key.source[event]) : history.completedNanos(key.source[~event]));
            clock[rank] = now;
        }
        return clock;
    }

    private static int firstNotBefore(long[] clock, long nanos) {
        int low = 0;
        int high = clock.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (clock[middle] < nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
