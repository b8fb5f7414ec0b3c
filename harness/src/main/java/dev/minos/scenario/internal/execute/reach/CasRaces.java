package dev.minos.scenario.internal.execute.reach;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Counts the CAS that overlapped another on the same key and expected value, where one of the two succeeded. The
 * success proves that the value was current. It remembers few requests, so the count is a lower bound. The class is not
 * thread-safe.
 */
final class CasRaces {
    private static final int REMEMBERED = 128;

    private final Deque<Attempt> recent = new ArrayDeque<>();

    private static final class Attempt {
        final Object target;
        final long fromNanos;
        final long toNanos;
        final boolean won;
        boolean raced;

        Attempt(Object target, long fromNanos, long toNanos, boolean won) {
            this.target = target;
            this.fromNanos = fromNanos;
            this.toNanos = toNanos;
            this.won = won;
        }
    }

    /**
     * Adds a CAS that succeeded or mismatched, and returns how many more are now known to have raced.
     *
     * @param target its key and expected value
     */
    int add(Object target, long fromNanos, long toNanos, boolean won) {
        Attempt attempt = new Attempt(target, fromNanos, toNanos, won);
        int more = 0;
        for (Attempt other : recent) {
            if (fromNanos < other.toNanos
                    && other.fromNanos < toNanos
                    && (won || other.won)
                    && other.target.equals(target)) {
                more += (other.raced ? 0 : 1) + (attempt.raced ? 0 : 1);
                other.raced = true;
                attempt.raced = true;
            }
        }
        recent.addLast(attempt);
        if (recent.size() > REMEMBERED) {
            recent.removeFirst();
        }
        return more;
    }
}
