package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.normal.KeyHistory;
import org.jspecify.annotations.Nullable;

/**
 * One position in the order in which a queue is served: an element with its enqueue and dequeue, or a dequeue that
 * found the queue empty. Times are ranks; initial elements have negative ones.
 */
final class QueueItem {
    static final int NONE = -1;
    static final int NEVER = KeyHistory.NEVER;

    final boolean isEmpty;
    final @Nullable Object value;
    /** The operations; a drain is named by its first step. */
    int enqueue = NONE;

    int dequeue = NONE;
    /** The windows in which it enters and leaves the queue. */
    int enterFrom;

    int enterBy;
    int leaveFrom = NEVER;
    int leaveBy = NEVER;
    /** Another element has the same value, so dequeues cannot be matched to it. */
    boolean isRepeated;
    /** No response contains it: it stays in the queue, or an indeterminate dequeue took it. */
    boolean isMissing;
    /** The item that the same drain must take after this one. */
    @Nullable
    QueueItem next;

    QueueItem(boolean isEmpty, @Nullable Object value, int enterFrom, int enterBy) {
        this.isEmpty = isEmpty;
        this.value = value;
        this.enterFrom = enterFrom;
        this.enterBy = enterBy;
    }

    /** The position in the list of items. */
    int number;

    void leaves(int op, int from, int by) {
        dequeue = op;
        leaveFrom = Math.max(from, enterFrom);
        leaveBy = by;
        enterBy = Math.min(enterBy, by);
    }
}
