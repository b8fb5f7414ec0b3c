package dev.minos.checker.internal.minimize;

import static dev.minos.checker.internal.normal.KeyHistory.ABSENT;
import static dev.minos.checker.internal.normal.KeyHistory.ANY;
import static dev.minos.checker.internal.normal.KeyHistory.EQUALS;
import static dev.minos.checker.internal.normal.KeyHistory.KEEP;

import dev.minos.checker.internal.normal.KeyHistory;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Starts a history at a kept blind write w. In a linearization, nothing from w on depends on what came before. So the
 * operations that precede w can be dropped, if the guarded ones that may come before it are relaxed.
 *
 * <p>Of the writers of a value that is demanded, the last blind one stays, to show that the value was written.
 */
public final class RecentPart {
    /** In events. */
    private static final int SHORTEST = 8;

    private static final int LONGEST = 1_024;

    private RecentPart() {}

    /**
     * Whether {@code test} accepts one of ever longer parts around {@code moment}. They reach beyond it, because a search
     * looks ahead and may stop before the operation that is at fault.
     */
    public static boolean any(SubHistory whole, int moment, Predicate<SubHistory> test) {
        // Only these first steps read all of a long history.
        SubHistory prefix = whole.copy();
        ShrinkSteps.cut(prefix, moment + LONGEST / 2);
        SubHistory longest = prefix.copy();
        SubHistory around = startBefore(longest, moment - LONGEST) ? longest : prefix;
        int centre = (int) Arrays.stream(whole.whole().events, 0, moment)
                .filter(event -> event >= 0 ? around.present(event) : around.kept(~event))
                .count();
        SubHistory narrowed = around.narrowed();
        for (int events = SHORTEST; events <= LONGEST; events *= 2) {
            SubHistory part = narrowed.copy();
            ShrinkSteps.cut(part, centre + (events - SHORTEST) / 2);
            if (startBefore(part, centre - events) && test.test(part)) {
                return true;
            }
        }
        return false;
    }

    /** False if no blind write completes before {@code moment}, or if a demanded value would lose all its writers. */
    static boolean startBefore(SubHistory fates, int moment) {
        KeyHistory h = fates.whole();
        int start = -1;
        for (int at = moment - 1; at >= 0 && start < 0; at--) {
            int op = ~h.events[at];
            start = op >= 0 && isKeptBlind(fates, op) ? op : -1;
        }
        if (start < 0) {
            return false;
        }
        boolean[] lacksWriter = new boolean[h.values];
        for (int op = 0; op < h.size; op++) {
            if (h.guard[op] == EQUALS && fates.kept(op) && h.invoked[op] > h.completed[start]) {
                lacksWriter[h.guarded[op]] = h.guarded[op] != ABSENT && h.guarded[op] != h.initial;
            }
        }
        boolean[] lostWriter = new boolean[h.values];
        for (int op = h.size - 1; op >= 0; op--) {
            if (!fates.kept(op) || h.invoked[op] > h.completed[start]) {
                continue;
            }
            boolean precedes = h.completed[op] < h.invoked[start];
            if (isKeptBlind(fates, op) && (!precedes || lacksWriter[h.effect[op]] || fates.pinned(op))) {
                lacksWriter[h.effect[op]] = false;
            } else if (!precedes) {
                fates.relax(op);
            } else {
                fates.drop(op);
                lostWriter[h.effect[op] == KEEP ? ABSENT : h.effect[op]] = true;
            }
        }
        return IntStream.range(0, h.values).noneMatch(value -> lacksWriter[value] && lostWriter[value]);
    }

    private static boolean isKeptBlind(SubHistory fates, int op) {
        return fates.kept(op) && fates.whole().guard[op] == ANY && fates.whole().effect[op] != KEEP;
    }
}
