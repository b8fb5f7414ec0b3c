package dev.minos.checker.internal.minimize;

import static dev.minos.checker.internal.normal.KeyHistory.ABSENT;
import static dev.minos.checker.internal.normal.KeyHistory.ANY;
import static dev.minos.checker.internal.normal.KeyHistory.EQUALS;
import static dev.minos.checker.internal.normal.KeyHistory.KEEP;
import static dev.minos.checker.internal.normal.KeyHistory.NEVER;

import dev.minos.checker.internal.normal.KeyHistory;
import java.util.Arrays;

/**
 * Drops blind writes and deletes without which a history is linearizable if, and only if, it was: behind such a w comes a
 * kept blind mutator m, and everything that demands anything completed before w began or began after m was answered. So
 * what happens between two operations that look shrinks to a few writes, and what they prove is not lost, as it may be with
 * {@link OldWrites}. docs/design/checker.md, "Small counterexamples". Linear.
 *
 * <p>To restore w, insert it directly before the first operation b that it precedes. A guarded operation between there
 * and the next mutator would come before m, and so precede w and b, which is impossible.
 */
final class UnobservedWrites {
    private final SubHistory fates;
    private final KeyHistory h;
    /** Per moment the earliest answer among the blind mutators invoked from then on. */
    private final int[] answer;
    /** Per moment the earliest invocation among the operations that demand something and have not completed before. */
    private final int[] look;
    /** Per value how many present operations set it, and whether one demands it. */
    private final int[] setters;

    private final boolean[] demanded;

    private UnobservedWrites(SubHistory fates) {
        this.fates = fates;
        this.h = fates.whole();
        this.answer = new int[h.events.length + 1];
        this.look = new int[h.events.length + 1];
        this.setters = new int[h.values];
        this.demanded = new boolean[h.values];
    }

    /** Of the writers of a value that somebody demands one is left, for people: it was written, but before. */
    static void drop(SubHistory fates) {
        UnobservedWrites unnoticed = new UnobservedWrites(fates);
        unnoticed.count();
        unnoticed.sweepBack();
        unnoticed.drop();
    }

    private void count() {
        int unanswered = NEVER;
        for (int op = 0; op < h.size; op++) {
            if (fates.present(op)) {
                if (h.effect[op] != KEEP) {
                    setters[h.effect[op]]++;
                }
                demanded[h.guarded[op]] |= h.guard[op] == EQUALS;
                if (h.guard[op] != ANY && !fates.kept(op)) {
                    unanswered = Math.min(unanswered, h.invoked[op]);
                }
            }
        }
        Arrays.fill(look, unanswered);
    }

    private void sweepBack() {
        answer[h.events.length] = NEVER;
        for (int at = h.events.length - 1; at >= 0; at--) {
            int event = h.events[at];
            int op = event < 0 ? ~event : event;
            boolean answers = event >= 0 && fates.kept(op) && blind(op);
            boolean looks = event < 0 && fates.kept(op) && h.guard[op] != ANY;
            answer[at] = answers ? Math.min(answer[at + 1], h.completed[op]) : answer[at + 1];
            look[at] = looks ? Math.min(look[at + 1], h.invoked[op]) : look[at + 1];
        }
    }

    /** In the order of completion: what makes a write unnoticed comes behind it, so it may go itself later. */
    private void drop() {
        for (int event : h.events) {
            int op = ~event;
            if (event < 0
                    && fates.kept(op)
                    && blind(op)
                    && isUnnoticed(op)
                    && !fates.pinned(op)
                    && !isLastWitness(h.effect[op])) {
                setters[h.effect[op]]--;
                fates.drop(op);
            }
        }
    }

    private boolean blind(int op) {
        return h.guard[op] == ANY && h.effect[op] != KEEP;
    }

    private boolean isUnnoticed(int op) {
        int answered = answer[h.completed[op]];
        return answered != NEVER && answered < look[h.invoked[op]];
    }

    private boolean isLastWitness(int value) {
        return value != ABSENT && value != h.initial && setters[value] == 1 && demanded[value];
    }
}
