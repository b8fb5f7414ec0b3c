package dev.minos.checker.internal.minimize;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The two loops by which the minimizers remove operations from a violated history. */
public final class Shrinking {
    /** Tests whether the prefix of a given length is still violated. */
    @FunctionalInterface
    public interface Prefixes<E extends Exception> {
        boolean isViolated(int length) throws E;
    }

    private Shrinking() {}

    /**
     * Finds the shortest violated prefix by bisection, given the length of one that is violated.
     *
     * @param first the longest prefix to try first. Lengths then at most double, so that a small one keeps an early violation
     *     from costing a check of the whole history.
     */
    public static <E extends Exception> int shortestPrefix(int first, int violated, Prefixes<E> prefixes) throws E {
        int low = -1;
        int high = violated;
        while (high - low > 1) {
            int middle = (int) Math.min(2L * low + 2 + first, (low + 1L + high) / 2);
            if (prefixes.isViolated(middle)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return high;
    }

    /**
     * One pass of delta debugging (Zeller and Hildebrandt 2002). Returns true if it removed anything.
     *
     * @param left returns the operations that have not been removed, in a fixed order
     * @param removes removes some of them if the rest is still violated, and says whether it did
     */
    public static boolean removeChunks(int chunk, Supplier<int[]> left, Predicate<int[]> removes) {
        boolean any = false;
        int[] operations = left.get();
        for (int from = 0; from < operations.length; ) {
            if (removes.test(Arrays.copyOfRange(operations, from, Math.min(operations.length, from + chunk)))) {
                any = true;
                operations = left.get();
            } else {
                from += chunk;
            }
        }
        return any;
    }
}
