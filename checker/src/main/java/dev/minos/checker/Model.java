package dev.minos.checker;

import dev.minos.checker.internal.model.StateSize;
import dev.minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of an object: all that is needed to check a custom object. States must be immutable
 * values with {@code equals} and {@code hashCode}; the methods must be pure and may be called from several threads.
 * For a step with several next states, implement {@link NondeterministicModel}.
 *
 * @param <S> the state of one key
 */
public interface Model<S> {
    /** The name in messages. {@code --model} takes that of a built-in model, or the name of a class. */
    String name();

    /** The state before the first operation. */
    S initial();

    /** The state of one key before its first operation; the key is null for operations without one. */
    default S initialOf(@Nullable Object key) {
        return initial();
    }

    /**
     * The state that a value of a history stands for. With it the model takes {@code --initial} and {@link Models#beginningWith}.
     *
     * @throws IllegalArgumentException if the value is no state of this model
     */
    default S state(Object value) {
        throw new IllegalArgumentException("the model " + name() + " takes no initial value");
    }

    /**
     * The state after {@code operation} took effect in {@code state}, or null if it cannot have taken effect there with
     * the result it returned. An operation whose outcome is {@code INFO} has no result: any result is allowed.
     *
     * @throws IllegalArgumentException if the model has no such operation
     */
    @Nullable
    S step(S state, Operation operation);

    /**
     * True if {@code operation} never changes the state. It can then be linearized at the first point where it fits,
     * which speeds up the search. Must be false for all other operations (a search that detects a breach returns
     * unknown).
     */
    default boolean observes(Operation operation) {
        return false;
    }

    /**
     * True if {@link #step} depends only on an operation's function, key, arguments, outcome and result, and not on its
     * process, node or time. Equal operations are then interchangeable, which speeds up the search when many are
     * indeterminate. Must be false for a model that tracks, for instance, which process holds a lock.
     */
    default boolean anonymous() {
        return false;
    }

    /**
     * True if an operation that failed still constrains the state, as a compare-and-set mismatch does; it is then given
     * to {@link #step} like one that succeeded. Other failed operations constrain nothing.
     */
    default boolean constrains(Operation failed) {
        return false;
    }

    /**
     * True if keys are independent objects; then either every operation has a key, or none. Otherwise the whole history is
     * one object, whose state holds all keys.
     */
    default boolean perKey() {
        return true;
    }

    /**
     * True to get each operation {@linkplain dev.minos.history.History#recorded exactly as it was recorded}. Otherwise
     * functions have their standard names, writes that all repeat their argument have no result, and a cas that returned
     * false has failed if the model {@link #constrains} it as such, or steps alike for false and true from the initial state.
     */
    default boolean verbatim() {
        return false;
    }

    /** A state in words that fit after "begins as", for a counterexample whose past was replaced by it. */
    default String describe(S state) {
        return String.valueOf(state);
    }

    /**
     * About how many bytes of heap a state takes, for the memory limit of the search. The default measures texts,
     * collections and maps, and assumes that anything else is small.
     */
    default long bytes(S state) {
        return StateSize.bytes(state);
    }
}
