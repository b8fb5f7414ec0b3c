package dev.minos.checker.internal.minimize;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.internal.normal.KeyHistory;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;

/**
 * Finds a small part of a violated history that is still violated, by monotone {@link ShrinkSteps} only: the part that the
 * engine blamed if that suffices, else the shortest violated prefix; then delta debugging over the observations and over
 * the mutators until no single one can be relaxed. When its budget ends, what it has so far stands.
 */
public final class Minimizer {
    /** So few observations are gone through one by one. */
    private static final int FEW = 16;

    /** From so many on it is worth knowing first that the part up to the blamed one is violated. */
    private static final int MANY = 512;

    /** A shorter history is minimized from its beginning. */
    private static final int LONG = 64;

    private final Function<KeyHistory, Answer> judge;
    private SubHistory best;
    /** Whether a part was met, since this was last asked, of which nobody knows. */
    private boolean undecided;

    /**
     * A violated history to minimize.
     *
     * @param pinned the sources of the writes that must stay even if they were overwritten unseen
     */
    public record Task(KeyHistory history, Finding violated, Set<Integer> pinned) {}

    private Minimizer(Task task, Function<KeyHistory, Answer> judge) {
        this.best = SubHistory.all(task.history(), task.pinned());
        this.judge = judge;
    }

    /**
     * The part, with numbers of its own for operations and values. {@code judge} says UNKNOWN of what it cannot decide,
     * or throws {@link SearchBudget.Exceeded} when nothing is left to decide with.
     */
    public static SubHistory minimize(KeyHistory history, int[] blame, Function<KeyHistory, Answer> judge) {
        return minimize(new Task(history, Finding.no("", blame), Set.of()), judge);
    }

    public static SubHistory minimize(Task task, Function<KeyHistory, Answer> judge) {
        Minimizer minimizer = new Minimizer(task, judge);
        boolean finished = true;
        try {
            minimizer.minimize(task.violated().blame());
            finished = !minimizer.undecided;
        } catch (SearchBudget.Exceeded spent) {
            finished = false; // What is left convicts the history just as well.
        }
        SubHistory smallest = minimizer.best.narrowed();
        if (!finished) {
            smallest.unfinished();
        }
        return smallest;
    }

    private void minimize(int[] blame) {
        SubHistory whole = best;
        boolean found = (blame.length > 1 && relaxAllBut(whole, blame)) || recent(blame);
        if (!found && !near(whole, blame) && best == whole && !relaxAllBut(whole, blame)) {
            int last = whole.whole().events.length - 1;
            Shrinking.shortestPrefix(last, last, moment -> adopt(cut(whole, moment)));
            relaxAllBut(best, blame);
        }
        best = best.narrowed();
        boolean smaller = true;
        while (smaller) {
            undecided = false;
            smaller = relaxAny(true);
            smaller |= dropOld();
            smaller |= relaxGuarded();
            smaller |= relaxAny(false);
        }
    }

    /** Keeps only what happened shortly before the first blamed operation, if the history is long and that is enough. */
    private boolean recent(int[] blame) {
        KeyHistory h = best.whole();
        return h.size > LONG
                && blame.length > 0
                && h.required(blame[0])
                && RecentPart.any(best, h.completed[blame[0]], this::adopt);
    }

    /** A CAS that stays keeps every possible writer of what it expects, and theirs. So a proof by blind writes is tried first. */
    private boolean relaxGuarded() {
        int[] guarded = Arrays.stream(best.kept(false))
                .filter(op -> best.whole().guard[op] != KeyHistory.ANY)
                .toArray();
        return guarded.length > 0 && change(guarded, SubHistory::relax);
    }

    /** All old writes at once; or, of not too many, as many at once as leave a violation. */
    private boolean dropOld() {
        int old = OldWrites.of(best).length;
        boolean any = false;
        int least = old > FEW ? old : 1;
        for (int chunk = old; chunk >= least; chunk /= 2) {
            any |= Shrinking.removeChunks(chunk, () -> OldWrites.of(best), some -> change(some, SubHistory::drop));
        }
        return any;
    }

    /** Keeps only a few observations before the first of the blamed operations, or before each, if that is enough. */
    private boolean near(SubHistory whole, int[] blame) {
        if (blame.length == 0 || whole.kept(true).length <= FEW) {
            return false;
        }
        NearbyObservations first = new NearbyObservations(whole, new int[] {blame[0]});
        NearbyObservations all = new NearbyObservations(whole, blame);
        return first.first(1, MANY, this::adopt) != null
                || all.first(1, MANY, this::adopt) != null
                || (adopt(all.last(all.size())) && all.first(MANY, Integer.MAX_VALUE, this::adopt) != null);
    }

    /** True, and adopted, if {@code fates} is still violated. */
    private boolean adopt(SubHistory fates) {
        ShrinkSteps.tidy(fates);
        Answer answer = judge.apply(fates.narrowed().whole());
        undecided |= answer == Answer.UNKNOWN;
        best = answer == Answer.NO ? fates : best;
        return answer == Answer.NO;
    }

    private boolean relaxAllBut(SubHistory from, int[] blame) {
        boolean[] blamed = new boolean[from.whole().size];
        for (int op : blame) {
            blamed[op] = true;
        }
        SubHistory fates = from.copy();
        for (int op = 0; op < blamed.length; op++) {
            if (!blamed[op]) {
                fates.relax(op);
            }
        }
        return blame.length > 0 && adopt(fates);
    }

    /** A search blames the operation that nothing could complete: what came later does not matter. */
    private static SubHistory cut(SubHistory whole, int moment) {
        SubHistory fates = whole.copy();
        ShrinkSteps.cut(fates, moment);
        return fates;
    }

    /** Delta debugging (Zeller and Hildebrandt 2002) over the kept observations, or mutators; true if any was relaxed. */
    private boolean relaxAny(boolean observers) {
        int before = best.kept(observers).length;
        int left = before;
        int chunk = Math.max(1, left / 2);
        while (Shrinking.removeChunks(chunk, () -> best.kept(observers), some -> change(some, SubHistory::relax))
                || chunk > 1) {
            left = best.kept(observers).length;
            chunk = Math.max(1, Math.min(chunk / 2, left));
        }
        return left < before;
    }

    /** Applies a step to each of the operations, and adopts the result if it is still violated. */
    private boolean change(int[] operations, ObjIntConsumer<SubHistory> step) {
        SubHistory fates = best.copy();
        for (int op : operations) {
            step.accept(fates, op);
        }
        return adopt(fates);
    }
}
