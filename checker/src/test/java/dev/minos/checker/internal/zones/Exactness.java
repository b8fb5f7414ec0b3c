package dev.minos.checker.internal.zones;

import static dev.minos.checker.internal.normal.KeyHistory.ABSENT;
import static dev.minos.checker.internal.normal.KeyHistory.DIFFERS;
import static dev.minos.checker.internal.normal.KeyHistory.EQUALS;

import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.order.FailedCasObservations;

/** Which histories {@link Zones} must decide. */
public final class Exactness {
    private Exactness() {}

    /** True if the zones alone decide every history like this one. */
    public static boolean exact(KeyHistory history) {
        KeyHistory h = FailedCasObservations.withoutTrivial(history);
        Reduction reduction = new Reduction(h);
        if (reduction.obstacle() != null && reduction.obstacle().is(Finding.Answer.UNKNOWN)) {
            return false;
        }
        for (int op = 0; op < h.size; op++) {
            boolean conditional = h.effect[op] == ABSENT && h.guard[op] == EQUALS && !h.required(op);
            if (h.guard[op] == DIFFERS || conditional) {
                return false;
            }
        }
        return true;
    }
}
