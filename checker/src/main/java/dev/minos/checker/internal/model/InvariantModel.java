package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.checker.internal.invariant.Invariant;
import dev.minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A model that is checked against an invariant instead of being searched for a linearization.
 *
 * @param object the sequential object; every linearizable history of it satisfies the invariant
 */
public record InvariantModel<S>(String name, Model<S> object, Invariant invariant) implements BuiltInModel<S> {
    @Override
    public S initial() {
        return object.initial();
    }

    @Override
    public S state(Object value) {
        return object.state(value);
    }

    @Override
    public @Nullable S step(S state, Operation operation) {
        return object.step(state, operation);
    }

    @Override
    public boolean observes(Operation operation) {
        return object.observes(operation);
    }
}
