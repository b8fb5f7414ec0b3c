package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.checker.internal.invariant.UnfitDataException;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How the built-in models read operations and their responses. */
public final class Responses {
    private static final Set<String> ACKNOWLEDGEMENTS = Set.of("", "ok", ":ok");

    private Responses() {}

    /** Whether a result says no more than the outcome ok. */
    public static boolean isAcknowledgement(@Nullable Object result) {
        return Boolean.TRUE.equals(result)
                || ACKNOWLEDGEMENTS.contains(String.valueOf(result).toLowerCase(Locale.ROOT));
    }

    /** What a model says of an operation that it does not have. */
    static IllegalArgumentException unknown(Model<?> model, Operation operation, String known) {
        return new IllegalArgumentException("the model " + model.name() + " has no operation \"" + operation.f()
                + "\" (index " + operation.index() + "); it has " + known);
    }

    /**
     * Whether an operation was answered that it was not done: {@code tryLock} and {@code offer} return false. An answer that
     * only repeats the argument, as Jepsen's do, says nothing of the kind.
     */
    public static boolean isDeclined(Operation operation) {
        return Boolean.FALSE.equals(operation.result()) && !Boolean.FALSE.equals(operation.argument());
    }

    /**
     * Refuses the result of an operation of which the model says that it returns nothing. One that only repeats the argument,
     * as Jepsen's do, is none, and neither is the empty text of a Go struct.
     */
    static void requireNoResult(Model<?> model, Operation operation, String advice) {
        Object result = operation.result();
        if (result != null && !result.equals(operation.argument()) && !result.equals("")) {
            throw new UnfitDataException(
                    operation.index(),
                    true,
                    "the " + operation.f() + " of the model " + model.name()
                            + " returns nothing, but this one returned " + Phrases.shortened(Phrases.value(result))
                            + " (index "
                            + operation.index()
                            + "); " + advice);
        }
    }

    /** An operation of the same client, interval and outcome, with another function, argument and result. */
    public static Operation with(Operation operation, String f, @Nullable Object argument, @Nullable Object result) {
        return new Operation(
                operation.index(),
                operation.process(),
                f,
                operation.key(),
                argument,
                null,
                result,
                operation.outcome(),
                operation.mode(),
                operation.node(),
                -1,
                operation.error(),
                false,
                false,
                null,
                operation.invoked(),
                operation.completed(),
                operation.invokedNanos(),
                operation.completedNanos());
    }
}
