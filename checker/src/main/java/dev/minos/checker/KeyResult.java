package dev.minos.checker;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What was decided about one key.
 *
 * @param key the key, null for operations without one
 * @param operations how many of its operations constrain the state
 * @param engine what decided it: {@code zones}, {@code versions}, {@code search}, …
 * @param nanos how long that took, in total
 * @param explainNanos how much of it went into the counterexample: minimising and rechecking it
 * @param reason why it is unknown or what is impossible; empty when linearizable
 * @param witness when linearizable, a linearization: operation numbers in the history, in order; those that did not
 *     happen are left out
 * @param counterexample when violated
 * @param limit when unknown, the limit that was hit; null if there is another reason
 * @param knossos how the answer of Knossos compares with ours; null if it was not asked
 */
public record KeyResult(
        @Nullable Object key,
        Decision decision,
        int operations,
        String engine,
        long nanos,
        long explainNanos,
        String reason,
        Witness witness,
        @Nullable Counterexample counterexample,
        @Nullable Limit limit,
        @Nullable Opinion knossos) {

    /** A result on which Knossos was not asked. */
    public KeyResult(
            @Nullable Object key,
            Decision decision,
            int operations,
            String engine,
            long nanos,
            long explainNanos,
            String reason,
            Witness witness,
            @Nullable Counterexample counterexample,
            @Nullable Limit limit) {
        this(key, decision, operations, engine, nanos, explainNanos, reason, witness, counterexample, limit, null);
    }
    /** A result that no limit caused. */
    public KeyResult(
            @Nullable Object key,
            Decision decision,
            int operations,
            String engine,
            long nanos,
            long explainNanos,
            String reason,
            Witness witness,
            @Nullable Counterexample counterexample) {
        this(key, decision, operations, engine, nanos, explainNanos, reason, witness, counterexample, null);
    }

    /** The three possible results. */
    public enum Decision {
        LINEARIZABLE,
        VIOLATED,
        UNKNOWN
    }

    /** How the answer of Knossos compares with ours. */
    public enum Opinion {
        AGREED("agreed"),
        OUT_OF_TIME("ran out of time"),
        GAVE_UP("ran out of memory or crashed"),
        /** We have no verdict, or ours may rest on a CAS mismatch, which Knossos ignores. */
        INCOMPARABLE("could not be compared"),
        DISAGREED("disagreed");

        final String text;

        Opinion(String text) {
            this.text = text;
        }
    }

    /** A linearization that is computed on demand. */
    @FunctionalInterface
    public interface Witness {
        /** Operation numbers in the order in which they took effect. */
        List<Integer> operations();
    }
}
