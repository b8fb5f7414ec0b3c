package dev.minos.checker.internal.model;

import dev.minos.checker.internal.model.RegisterModel.Content;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A register whose updates return the previous value, as those of a map do. A delete may instead return whether there
 * was one.
 *
 * @param returning the functions that return the previous value
 * @param deleteReturnsFlag whether a delete without a result says nothing, because others return false for an absent
 *     key, or anything else for one that existed
 */
public record ReturningRegister(RegisterModel register, Set<String> returning, boolean deleteReturnsFlag)
        implements BuiltInModel<Content> {
    @Override
    public String name() {
        return register.name();
    }

    @Override
    public Content initial() {
        return register.initial();
    }

    @Override
    public Content state(Object value) {
        return register.state(value);
    }

    @Override
    public @Nullable Content step(Content state, Operation operation) {
        boolean returns = operation.outcome() == Outcome.OK && returning.contains(operation.f());
        return returns && !fits(state.value(), operation) ? null : register.step(state, operation);
    }

    private boolean fits(@Nullable Object previous, Operation update) {
        Object result = update.result();
        if (deleteReturnsFlag && update.f().equals(Operation.DELETE)) {
            return result == null || result.equals(false) == (previous == null);
        }
        return Objects.equals(previous, result) || (previous == null && "".equals(result));
    }

    @Override
    public boolean observes(Operation operation) {
        return register.observes(operation);
    }

    @Override
    public boolean constrains(Operation failed) {
        return register.constrains(failed);
    }

    @Override
    public String describe(Content state) {
        return register.describe(state);
    }
}
