package dev.minos.checker.internal.minimize;

import static dev.minos.checker.internal.normal.KeyHistory.DIFFERS;

import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.order.RequiredValues;
import java.util.function.IntPredicate;

/**
 * Steps from a history to a smaller one that cannot turn a linearizable history into one that is not; so what is still
 * violated afterwards convicts the history that we started from. Simply dropping operations is no such step: without
 * its write, a value that was read comes from nowhere. docs/design/checker.md, "Small counterexamples", lists them.
 */
public final class ShrinkSteps {
    private ShrinkSteps() {}

    /** Everything after {@code moment} is unknown: later operations are gone, open ones may or may not happen. */
    public static void cut(SubHistory fates, int moment) {
        KeyHistory h = fates.whole();
        for (int op = 0; op < h.size; op++) {
            if (h.invoked[op] > moment) {
                fates.drop(op);
            } else if (h.completed[op] > moment) {
                fates.relax(op);
            }
        }
    }

    /** Drops what changes no verdict, neither way. */
    public static void tidy(SubHistory fates) {
        UnobservedWrites.drop(fates);
        dropUseless(fates);
    }

    /** Drops optional operations that cannot matter: invoked after everything, or setting what nobody needs. */
    public static void dropUseless(SubHistory fates) {
        KeyHistory h = fates.whole();
        int end = -1;
        boolean negatives = false;
        for (int op = 0; op < h.size; op++) {
            if (fates.present(op)) {
                end = fates.kept(op) ? Math.max(end, h.completed[op]) : end;
                negatives |= h.guard[op] == DIFFERS;
            }
        }
        // The late ones go first, so that the values that only they expect do not count as needed.
        int last = end;
        dropOptional(fates, op -> h.invoked[op] > last);
        if (!negatives) {
            boolean[] needed = RequiredValues.values(h, fates::present, fates::kept);
            dropOptional(fates, op -> !needed[h.effect[op]]);
        }
    }

    private static void dropOptional(SubHistory fates, IntPredicate isUseless) {
        for (int op = 0; op < fates.whole().size; op++) {
            if (fates.present(op) && !fates.kept(op) && isUseless.test(op)) {
                fates.drop(op);
            }
        }
    }
}
