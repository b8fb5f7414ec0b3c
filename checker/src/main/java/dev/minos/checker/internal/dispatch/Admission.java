package dev.minos.checker.internal.dispatch;

import dev.minos.checker.Model;
import dev.minos.checker.internal.ModelEngines;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Partition;
import java.util.function.IntPredicate;

/** Refuses, before the work begins, an operation that the model does not have, or not with such arguments. */
final class Admission {
    private Admission() {}

    static <S> void refuseUnknown(
            Model<S> model, History history, ModelInput input, Partition partition, long deadlineNanos) {
        IntPredicate refusable = ModelEngines.of(model).refusable(history, partition);
        boolean[] tried = new boolean[history.functions().size()];
        for (int op = 0; op < history.size() && System.nanoTime() - deadlineNanos <= 0; op++) {
            if (tried[history.function(op)] && !refusable.test(op)) {
                continue;
            }
            Operation operation = input.get(op);
            if (tried[history.function(op)] && !ModelHistory.tells(model, operation)) {
                continue;
            }
            tried[history.function(op)] = true;
            try {
                model.step(model.initial(), operation);
            } catch (IllegalArgumentException unknown) {
                throw unknown;
            } catch (RuntimeException | Error bug) {
                return; // It will be told of with the key in which it happens.
            }
        }
    }

    /** An operation without a key, such as a clear, may concern every key, so it is no object of its own. */
    static void refuseKeyless(Model<?> model, History history) {
        boolean hasKeys = false;
        Operation keyless = null;
        for (int op = 0; op < history.size(); op++) {
            Operation operation = history.key(op) == History.NONE ? history.recorded(op) : null;
            if (operation == null || operation.key() != null) {
                hasKeys = true;
            } else if (keyless == null && operation.outcome() != Outcome.FAIL) {
                keyless = operation;
            }
        }
        if (hasKeys && keyless != null) {
            throw new IllegalArgumentException("the model " + model.name() + " checks each key by itself, but "
                    + Phrases.operation(keyless) + " (index " + keyless.index() + ") has no key; return false from"
                    + " perKey() and keep all keys in the state, or ignore the keys with --single-key");
        }
    }
}
