package dev.minos.checker.internal.invariant;

import dev.minos.checker.Counterexample;
import dev.minos.history.History;
import org.jspecify.annotations.Nullable;

/** A property of one key's operations that is checked without a search. Any thread. */
public interface Invariant {
    /** @param reason what is violated, why that is not known, or a remark on a key that is valid */
    record Result(boolean decided, String reason, @Nullable Counterexample counterexample) {
        static Result valid(String remark) {
            return new Result(true, remark, null);
        }

        static Result unknown(String reason) {
            return new Result(false, reason, null);
        }

        static Result violated(Counterexample counterexample) {
            return new Result(true, counterexample.sentence(), counterexample);
        }
    }

    /** The name under which a verdict reports this check. */
    String engine();

    /** @throws IllegalArgumentException if the history has an operation or a value that the object does not have */
    void validate(History history);

    /**
     * @param operations the operations of one key in the order of invocation; every read among them succeeded
     * @param initial the key's initial value, null for the default
     */
    Result check(History history, int[] operations, @Nullable Object initial);
}
