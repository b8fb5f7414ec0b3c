package dev.minos.checker;

import org.jspecify.annotations.Nullable;

/**
 * What one engine found out about one key.
 *
 * @param order for YES the linearization: operations in order, optional ones that did not happen left out
 * @param blame for NO operations that look involved, a hint for the minimiser and no more; for UNKNOWN what a
 *     later engine may begin with: an order of mutators, or of a search that got stuck the operations that look involved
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

    /** Undecided, with what a later engine may begin with. */
    public static Finding unknown(String reason, int[] hint) {
        return new Finding(Answer.UNKNOWN, NONE, hint, reason);
    }

    /** True if that is the answer. */
    public boolean is(Answer other) {
        return answer == other;
    }
}
