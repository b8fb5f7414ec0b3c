package dev.minos.checker.internal.minimize;

import dev.minos.checker.internal.normal.KeyHistory;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What was seen shortly before some suspicious operations completed: in a long history a few observations there, with the
 * mutators around them, often prove a violation.
 */
public final class NearbyObservations {
    /** Up to the last suspect. */
    private final SubHistory end;
    /** Its observations by completion; and per suspect how many of them had completed with it. */
    private final int[] observations;

    private final int[] places;

    public NearbyObservations(SubHistory whole, int[] suspects) {
        KeyHistory h = whole.whole();
        int[] moments = Arrays.stream(suspects)
                .filter(h::required)
                .map(op -> h.completed[op])
                .toArray();
        SubHistory cut = whole.copy();
        ShrinkSteps.cut(cut, Arrays.stream(moments).max().orElse(h.events.length));
        int[] completions =
                Arrays.stream(byCompletion(cut)).map(op -> h.completed[op]).toArray();
        this.places = Arrays.stream(moments)
                .map(moment -> completedBy(moment, completions))
                .toArray();
        this.end = cut.narrowed();
        this.observations = byCompletion(end);
    }

    private static int[] byCompletion(SubHistory fates) {
        KeyHistory h = fates.whole();
        return Arrays.stream(fates.kept(true))
                .boxed()
                .sorted(Comparator.comparingInt(op -> h.completed[op]))
                .mapToInt(op -> op)
                .toArray();
    }

    private static int completedBy(int moment, int[] completions) {
        int found = Arrays.binarySearch(completions, moment);
        return found >= 0 ? found + 1 : ~found;
    }

    /** How many observations there are. */
    int size() {
        return observations.length;
    }

    /** The part in which only the last {@code count} observations before each suspect are left. */
    SubHistory last(int count) {
        boolean[] near = new boolean[observations.length];
        for (int place : places) {
            Arrays.fill(near, Math.max(0, place - count), place, true);
        }
        SubHistory fates = end.copy();
        for (int i = 0; i < near.length; i++) {
            if (!near[i]) {
                fates.relax(observations[i]);
            }
        }
        return fates;
    }

    /** With {@code from}, twice, four times, … as many, but fewer than {@code below}: the first that passes, or null. */
    public @Nullable SubHistory first(int from, int below, Predicate<SubHistory> test) {
        for (int count = from; count < Math.min(below, size()); count *= 2) {
            SubHistory part = last(count);
            if (test.test(part)) {
                return part;
            }
        }
        return null;
    }
}
