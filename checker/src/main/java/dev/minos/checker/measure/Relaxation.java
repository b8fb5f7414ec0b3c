package dev.minos.checker.measure;

import dev.minos.checker.measure.internal.key.Evidence;
import org.jspecify.annotations.Nullable;

/**
 * By how much the times of a history would have to be relaxed to make it linearizable, in ns; the worst key counts.
 *
 * @param atLeast a proved lower bound; 0 exactly if the history may be linearizable
 * @param atMost a proved upper bound; {@link #INFINITE} if none is known
 * @param reason why the two differ or nothing suffices; empty otherwise
 * @param evidence the violation that remains under a slightly smaller relaxation; null for a linearizable history, or
 *     when undecided
 */
public record Relaxation(
        long atLeast, long atMost, String reason, @Nullable Evidence evidence) {
    /** No relaxation of times helps. */
    public static final long INFINITE = Long.MAX_VALUE;

    /** Linearizable as it is. */
    public static final Relaxation NONE = new Relaxation(0, 0, "", null);

    /** Whether the least relaxation is known. */
    public boolean exact() {
        return atLeast == atMost;
    }
}
