package dev.minos.checker.internal.normal;

import dev.minos.checker.Limit;
import org.jspecify.annotations.Nullable;

/**
 * The result of one engine for one key.
 *
 * @param order for YES the linearization: operations in order, without indeterminate ones that did not take effect
 * @param blame for NO the operations that seem involved, only as a hint for the minimiser; for UNKNOWN a starting point
 *     for a later engine: an order of mutators, or the operations that seem involved where a search got stuck
 * @param reason for NO what is impossible, for UNKNOWN why
 * @param limit for UNKNOWN the limit that the reason names, if it names one
 */
public record Finding(
        Answer answer,
        int[] order,
        int[] blame,
        String reason,
        @Nullable Limit limit) {
    public enum Answer {
        YES,
        NO,
        UNKNOWN
    }

    private static final int[] NONE = {};

    /** A finding that no limit caused. */
    public Finding(Answer answer, int[] order, int[] blame, String reason) {
        this(answer, order, blame, reason, null);
    }

    /** Linearizable, by {@code order}. */
    public static Finding yes(int[] order) {
        return new Finding(Answer.YES, order, NONE, "");
    }

    /** Violated, for {@code reason}. */
    public static Finding no(String reason, int... blame) {
        return new Finding(Answer.NO, NONE, blame, reason);
    }

    /** Undecided, for {@code reason}. */
    public static Finding unknown(String reason) {
        return new Finding(Answer.UNKNOWN, NONE, NONE, reason);
    }

    /** Undecided because of {@code limit}. */
    public static Finding unknown(Limit limit) {
        return new Finding(Answer.UNKNOWN, NONE, NONE, limit.reason(), limit);
    }

    /** Undecided, with a starting point for a later engine. */
    public static Finding unknown(String reason, int[] hint) {
        return new Finding(Answer.UNKNOWN, NONE, hint, reason);
    }

    /** True if that is the answer. */
    public boolean is(Answer other) {
        return answer == other;
    }
}
