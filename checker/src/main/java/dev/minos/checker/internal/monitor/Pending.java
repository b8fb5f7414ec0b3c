package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.generic.ModelHistory;
import java.util.Comparator;
import java.util.PriorityQueue;

/** Interchangeable operations that were invoked and have not taken effect, earliest deadline first. */
final class Pending {
    private final PriorityQueue<Integer> open;

    Pending(ModelHistory history) {
        open = new PriorityQueue<>(Comparator.comparingLong(op -> (long) history.completed[op] << 32 | op));
    }

    void add(int op) {
        open.add(op);
    }

    /** Removes the one that is due first; -1 if there is none. */
    int take() {
        Integer first = open.poll();
        return first == null ? -1 : first;
    }
}
