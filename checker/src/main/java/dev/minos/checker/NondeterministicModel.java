package dev.minos.checker;

import dev.minos.checker.internal.model.StateSize;
import dev.minos.history.Operation;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A model whose step may have several next states. The checker follows the set of all possible states (the subset
 * construction, as in Porcupine), so {@link #initial} returns a set too, which must not be empty.
 *
 * <p>Leave {@link #observes} false for a read: it changes that set by ruling states out.
 *
 * @param <S> one possible state of one key
 */
public interface NondeterministicModel<S> extends Model<Set<S>> {
    /**
     * Every state that {@code operation} can leave if it takes effect in {@code state}; empty if its result is impossible
     * there. For the outcome {@code INFO}, the states of all possible results.
     *
     * @throws IllegalArgumentException if the model has no such operation
     */
    Set<S> nextStates(S state, Operation operation);

    @Override
    default @Nullable Set<S> step(Set<S> states, Operation operation) {
        Set<S> next = new HashSet<>();
        for (S state : states) {
            next.addAll(nextStates(state, operation));
        }
        return next.isEmpty() ? null : next;
    }

    @Override
    default String describe(Set<S> states) {
        return states.stream().map(String::valueOf).sorted().collect(Collectors.joining(" or "));
    }

    @Override
    default long bytes(Set<S> states) {
        return StateSize.bytes(states)
                + states.stream().mapToLong(StateSize::bytes).sum();
    }
}
