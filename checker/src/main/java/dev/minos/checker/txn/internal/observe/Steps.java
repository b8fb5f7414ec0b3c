package dev.minos.checker.txn.internal.observe;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.checker.txn.MalformedTransactionException;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.PackedSteps;
import dev.minos.history.internal.column.StepCursor;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the steps of the operations of a history. */
public final class Steps {
    private static final String TXN = "txn";

    /** A history of transactions has one among its first operations, unless it calls them {@code txn}. */
    private static final int LOOKED_AT = 100;

    /** The elements of a set or queue may look like steps. */
    private static final List<String> OF_COLLECTIONS = List.of("add", "enqueue");

    private Steps() {}

    /** The first step that writes decides. Without one, a read of a list does. */
    public static @Nullable TransactionModel recognize(History history) {
        TransactionModel guess = null;
        boolean named = history.functions().contains(TXN);
        if (!named && OF_COLLECTIONS.stream().anyMatch(history.functions()::contains)) {
            return null;
        }
        for (int row = 0; row < history.size() && (named || guess != null || row < LOOKED_AT); row++) {
            PackedSteps steps = history.key(row) == History.NONE ? PackedSteps.completing(value(history, row)) : null;
            if (steps == null) {
                continue;
            }
            for (StepCursor step = steps.cursor(); step.next(); ) {
                if (step.function() != StepCursor.Function.READ) {
                    return modelOf(step.function());
                }
                boolean list =
                        guess == TransactionModel.LIST_APPEND || step.value().object() instanceof List;
                guess = list ? TransactionModel.LIST_APPEND : TransactionModel.RW_REGISTER;
            }
        }
        return guess;
    }

    static TransactionModel modelOf(StepCursor.Function write) {
        return write == StepCursor.Function.APPEND ? TransactionModel.LIST_APPEND : TransactionModel.RW_REGISTER;
    }

    /**
     * The steps of an ok completion, or else of the invocation; null if the operation has none.
     *
     * @throws IllegalArgumentException if it looks like a transaction and has something else
     */
    static @Nullable StepCursor of(History history, int row) {
        Object value = value(history, row);
        PackedSteps steps = PackedSteps.completing(value);
        if (steps != null) {
            if (history.key(row) != History.NONE) {
                throw malformed(history, row, "has a key of its own; keys belong into the steps");
            }
            return steps.cursor();
        }
        boolean empty = value instanceof List<?> list && list.isEmpty();
        if (isInvokedWithSteps(history, row) || (!empty && (history.f(row).equals(TXN) || hasLists(value)))) {
            throw malformed(history, row, problem(value) + " [:r key value], [:append key value] or [:w key value]");
        }
        return null;
    }

    /**
     * The position of the first step in which a completion differs from its invocation; negative if there is none, or one of
     * the two has no steps. Only the results of reads may change.
     */
    static int firstChange(History history, int row) {
        PackedSteps invoked = PackedSteps.completing(history.values().get(history.argument(row)));
        PackedSteps completed = PackedSteps.completing(value(history, row));
        if (invoked == null || completed == null) {
            return -1;
        }
        StepCursor asked = invoked.cursor();
        StepCursor done = completed.cursor();
        int position = 0;
        for (; asked.next(); position++) {
            if (!done.next()
                    || asked.function() != done.function()
                    || !isSame(asked.key(), done.key())
                    || (asked.function() != StepCursor.Function.READ && !isSame(asked.value(), done.value()))) {
                return position;
            }
        }
        return done.next() ? position : -1;
    }

    private static boolean isSame(StepCursor.Item one, StepCursor.Item other) {
        return one.isWhole() && other.isWhole()
                ? one.whole() == other.whole()
                : Objects.equals(one.object(), other.object());
    }

    private static String problem(@Nullable Object value) {
        if (value instanceof List<?> steps && hasLists(steps)) {
            for (Object step : steps) {
                if (PackedSteps.completing(Collections.singletonList(step)) == null) {
                    return "has the step " + Phrases.shortened(Phrases.value(step)) + "; expected";
                }
            }
        }
        return "has the value " + Phrases.shortened(Phrases.value(value)) + "; expected a list of steps";
    }

    /** Whether the completion repeats the steps, so that they tell what was read. */
    static boolean hasResult(History history, int row) {
        return history.outcome(row) == Outcome.OK
                && history.result(row) != Values.NULL
                // A transaction named write may return a mere acknowledgement.
                && (!history.f(row).equals(Operation.WRITE)
                        || history.values().get(history.result(row)) instanceof List);
    }

    /** Blames the event that {@link #of} takes the steps from. */
    static MalformedTransactionException malformed(History history, int row, String problem) {
        return malformed(history, row, hasResult(history, row), problem);
    }

    static MalformedTransactionException malformed(History history, int row, boolean completion, String problem) {
        return new MalformedTransactionException(
                completion ? history.endedLine(row) : history.invokedLine(row),
                "the transaction at index " + history.index(row) + " " + problem);
    }

    private static boolean hasLists(@Nullable Object value) {
        return value instanceof List<?> list && list.stream().anyMatch(List.class::isInstance);
    }

    private static boolean isInvokedWithSteps(History history, int row) {
        return PackedSteps.completing(history.values().get(history.argument(row))) != null;
    }

    private static @Nullable Object value(History history, int row) {
        return history.values().get(hasResult(history, row) ? history.result(row) : history.argument(row));
    }
}
