package dev.minos.checker.measure.internal.key;

import static dev.minos.checker.internal.normal.KeyHistory.NEVER;

import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.history.History;
import org.jspecify.annotations.Nullable;

/**
 * When the operations of one key were invoked and completed, in ns: never less than an event that came earlier, should
 * the clocks of a foreign history disagree with its order.
 *
 * @param completed {@code Long.MAX_VALUE} for an operation that need not have happened
 * @param span from the first to the last
 */
public record Times(long[] invoked, long[] completed, long span) {
    /** Null if an event has no time. */
    public static @Nullable Times of(History history, KeyHistory h) {
        long[] invoked = new long[h.size];
        long[] completed = new long[h.size];
        long now = Long.MIN_VALUE;
        for (int event : h.events) {
            int op = event >= 0 ? event : ~event;
            int source = h.source[op];
            long at = event >= 0 ? history.invokedNanos(source) : history.completedNanos(source);
            if (at < 0) {
                return null;
            }
            now = Math.max(now, at);
            (event >= 0 ? invoked : completed)[op] = now;
        }
        for (int op = 0; op < h.size; op++) {
            completed[op] = h.completed[op] == NEVER ? Long.MAX_VALUE : completed[op];
        }
        return new Times(invoked, completed, h.size == 0 ? 0 : now - invoked[0]);
    }
}
