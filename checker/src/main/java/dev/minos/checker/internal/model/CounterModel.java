package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.checker.internal.invariant.UnfitDataException;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A counter: {@code add} of a number counts exactly once if it is ok, once or not at all if its outcome is unknown;
 * {@code read} returns the sum. Also {@code inc} and {@code dec} by one. None of the three returns anything, unlike
 * those of a {@link ReturningCounter}. The result {@code {"cas": ...}} says how an add was made, and is ignored.
 */
public final class CounterModel implements BuiltInModel<Long> {
    @Override
    public String name() {
        return "counter";
    }

    @Override
    public Long initial() {
        return 0L;
    }

    @Override
    public Long state(Object value) {
        if (value instanceof Long number) {
            return number;
        }
        throw new IllegalArgumentException(
                "the initial value of a counter must be an integer, not " + Phrases.value(value));
    }

    @Override
    public @Nullable Long step(Long state, Operation operation) {
        long next = state + amount(this, operation);
        if (observes(operation)) {
            return state == number(operation.result(), operation) ? state : null;
        }
        if (!namesRequest(operation)) {
            Responses.requireNoResult(
                    this,
                    operation,
                    "use --model add-and-get if that is the new value, or get-and-add if it is the previous one");
        }
        return next;
    }

    /** By how much an operation changes a counter of this model. */
    public static long amount(Model<?> model, Operation operation) {
        return switch (operation.f()) {
            case "add" -> number(operation.argument(), operation);
            case "inc" -> one(operation);
            case "dec" -> -one(operation);
            case Operation.READ -> 0;
            default -> throw Responses.unknown(model, operation, "read, add, inc and dec");
        };
    }

    public static boolean namesRequest(Operation operation) {
        return operation.result() instanceof Map<?, ?> request
                && request.keySet().equals(Set.of(Operation.CAS));
    }

    /** Counting an amount as 1 would make a correct counter look violated. */
    private static long one(Operation operation) {
        if (operation.argument() instanceof Long amount
                && amount != 1
                && !(amount == -1 && operation.f().equals("dec"))) {
            throw new UnfitDataException(
                    operation.index(),
                    false,
                    "the " + operation.f()
                            + " of a counter changes it by 1, but this one has the value " + amount + " (index "
                            + operation.index()
                            + "); record other amounts as an add, negative for a decrease, or name a result with --field output=FIELD");
        }
        return 1;
    }

    /** Nothing read is a counter nobody has touched. */
    static long number(@Nullable Object value, Operation operation) {
        if (value == null && operation.f().equals(Operation.READ)) {
            return 0;
        }
        if (value instanceof Long number) {
            return number;
        }
        throw new UnfitDataException(
                operation.index(),
                !Objects.equals(value, operation.argument()),
                "a counter takes integers, not " + Phrases.value(value) + " (index " + operation.index() + ")");
    }

    @Override
    public boolean observes(Operation operation) {
        return operation.f().equals(Operation.READ);
    }
}
