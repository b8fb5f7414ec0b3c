package dev.minos.checker.internal.model;

import dev.minos.checker.internal.invariant.UnfitDataException;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * A counter whose {@code add}, {@code inc} and {@code dec} return its value, as Redis' {@code INCR} does. The user chooses
 * between the two models: if the history chose, a store that loses or repeats its first increment would pass as the other.
 *
 * @param returnsNew whether an update returns the value that it leaves, rather than the one that it finds
 */
public record ReturningCounter(boolean returnsNew) implements BuiltInModel<Long> {
    private static final CounterModel PLAIN = new CounterModel();

    @Override
    public String name() {
        return returnsNew ? "add-and-get" : "get-and-add";
    }

    @Override
    public Long initial() {
        return PLAIN.initial();
    }

    @Override
    public Long state(Object value) {
        return PLAIN.state(value);
    }

    @Override
    public @Nullable Long step(Long state, Operation operation) {
        long next = state + CounterModel.amount(this, operation);
        return operation.outcome() != Outcome.OK || state == found(operation) ? next : null;
    }

    /** The value of the counter just before an operation that succeeded. */
    public long found(Operation operation) {
        if (operation.result() == null && !observes(operation)) {
            throw new UnfitDataException(
                    operation.index(),
                    true,
                    "the " + operation.f() + " of the model " + name() + " returns the "
                            + (returnsNew ? "new" : "previous") + " value, but this one returned nothing (index "
                            + operation.index()
                            + "); name its field with --field output=FIELD, or use --model counter");
        }
        long result = CounterModel.number(operation.result(), operation);
        return returnsNew ? result - CounterModel.amount(this, operation) : result;
    }

    @Override
    public boolean observes(Operation operation) {
        return PLAIN.observes(operation);
    }

    /** The conventions repeat the value of a row that has no output, which would pass for a result here. */
    @Override
    public Operation operation(History history, int op) {
        Operation operation = history.operation(op);
        return history.result(op) != history.argument(op) || observes(operation)
                ? operation
                : Responses.with(
                        operation,
                        operation.f(),
                        operation.argument(),
                        history.recorded(op).result());
    }
}
