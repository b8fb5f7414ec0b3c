package dev.minos.scenario.internal.describe.state;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The range in which a number must end if each acknowledged change counts once, and each indeterminate one at most once.
 *
 * @param changes their values are the amounts
 */
public record Sum(long least, long most, List<LossProof.Write> changes) {
    public static Sum of(long initial, List<LossProof.Write> changes) {
        long least = initial;
        long most = initial;
        for (LossProof.Write change : changes) {
            least += isAcknowledged(change) ? amount(change) : Math.min(0, amount(change));
            most += isAcknowledged(change) ? amount(change) : Math.max(0, amount(change));
        }
        return new Sum(least, most, changes);
    }

    /**
     * Returns the latest changes that would make up the difference to the range. A number does not show which changes
     * it really lacks.
     */
    public List<Operation> lacks(long number) {
        int sign = number < least ? 1 : -1;
        long gap = Math.max(least - number, number - most);
        Deque<Operation> lacking = new ArrayDeque<>();
        for (int i = changes.size() - 1; i >= 0 && gap > 0; i--) {
            LossProof.Write change = changes.get(i);
            if (isAcknowledged(change) && sign * amount(change) > 0) {
                gap -= sign * amount(change);
                lacking.addFirst(change.operation());
            }
        }
        return List.copyOf(lacking);
    }

    public boolean allows(long number) {
        return number >= least && number <= most;
    }

    public boolean onlyGrows() {
        return changes.stream().allMatch(change -> amount(change) >= 0);
    }

    /** Describes a number outside the range, for a sentence on lost writes. */
    public String describe(long number) {
        return number + " instead of " + least + (least == most ? "" : " to " + most)
                + ", so that change or another is missing" + (onlyGrows() ? "" : ", or one has counted twice");
    }

    private static boolean isAcknowledged(LossProof.Write change) {
        return change.operation().outcome() == Outcome.OK;
    }

    private static long amount(LossProof.Write change) {
        return change.value() instanceof Long amount ? amount : 0;
    }
}
