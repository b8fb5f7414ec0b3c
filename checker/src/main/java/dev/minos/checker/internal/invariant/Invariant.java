package dev.minos.checker.internal.invariant;

import dev.minos.checker.Counterexample;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.history.History;
import dev.minos.history.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A property of one key's operations that is checked without a search. Any thread. */
public interface Invariant {
    /** Describes what the invariant allows although no correct store does it. */
    default List<String> warnings(History history) {
        return List.of();
    }

    /**
     * @param reason what is violated, why that is not known, or a remark on a key that is valid
     * @param anomaly the name of the violation; null to name it after the counterexample's kind
     */
    record Result(
            boolean decided,
            String reason,
            @Nullable Counterexample counterexample,
            @Nullable String anomaly) {
        public static Result valid() {
            return new Result(true, "", null, null);
        }

        public static Result unknown(String reason) {
            return new Result(false, reason, null, null);
        }

        static Result violated(Counterexample counterexample) {
            return new Result(true, counterexample.sentence(), counterexample, null);
        }

        public static Result violated(String anomaly, Counterexample counterexample) {
            return new Result(true, counterexample.sentence(), counterexample, anomaly);
        }
    }

    /** The name under which a verdict reports this check. */
    String engine();

    /** @throws IllegalArgumentException if the history has an operation or a value that the object does not have */
    void validate(History history);

    /** Whether a successful operation with this function returns something that the invariant constrains. */
    default boolean observes(String f) {
        return f.equals(Operation.READ);
    }

    /** Whether {@link #check} also gets the reads that did not succeed. */
    default boolean takesUnsuccessfulReads() {
        return false;
    }

    /**
     * @param operations the operations of one key in the order of invocation
     * @param initial the key's initial value, null for the default
     * @param tally receives the key's figures and warnings
     * @throws SearchBudget.Exceeded if the time runs out
     */
    Result check(History history, int[] operations, @Nullable Object initial, Tally tally, SearchBudget budget);

    /** @throws IllegalArgumentException if the history has another function than these */
    static void requireFunctions(String model, History history, List<String> functions) {
        for (int op = 0; op < history.size(); op++) {
            if (!functions.contains(history.f(op))) {
                int last = functions.size() - 1;
                throw new IllegalArgumentException("the model " + model + " has no operation \"" + history.f(op)
                        + "\" (index " + history.index(op) + "); it has "
                        + (last == 0 ? "" : String.join(", ", functions.subList(0, last)) + " and ")
                        + functions.get(last));
            }
        }
    }
}
