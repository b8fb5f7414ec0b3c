package dev.minos.checker.internal.dispatch;

import dev.minos.checker.Model;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.checker.internal.model.SetModel;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Partition;
import java.util.Collection;

/** Refuses, before the work begins, an operation that the model does not have, or not with such arguments. */
final class Admission {
    private Admission() {}

    static <S> void refuseUnknown(
            Model<S> model, History history, ModelInput input, Partition partition, long deadlineNanos) {
        boolean appends = ConfiguredModel.of(model).base() instanceof AppendModel;
        boolean isSet = ConfiguredModel.of(model).base() instanceof SetModel;
        for (int part = 0; appends && part < partition.size(); part++) {
            refuseLists(history, partition, part);
        }
        boolean[] tried = new boolean[history.functions().size()];
        for (int op = 0; op < history.size() && System.nanoTime() - deadlineNanos <= 0; op++) {
            if ((appends || isSet) && tried[history.function(op)] && !isAppendWithResult(history, op)) {
                continue; // These models take any value, as a text or an element.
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

    private static boolean isAppendWithResult(History history, int op) {
        return history.result(op) != Values.NULL
                && history.result(op) != history.argument(op)
                && history.f(op).equals(AppendModel.APPEND);
    }

    /** Appends do not spell the printed form of a list, so a correct store of lists would look violated. */
    private static void refuseLists(History history, Partition partition, int part) {
        int read = -1;
        boolean appended = false;
        for (int j = 0; j < partition.operations(part) && (read < 0 || !appended); j++) {
            int op = partition.operation(part, j);
            appended |= history.f(op).equals(AppendModel.APPEND);
            if (read < 0 && history.result(op) != Values.NULL && history.f(op).equals(Operation.READ)) {
                read = op;
            }
        }
        if (appended && read >= 0 && history.values().get(history.result(read)) instanceof Collection<?> list) {
            throw new IllegalArgumentException(
                    "the read of the model kv-append returns a string, but this one returned "
                            + Phrases.shortened(Phrases.value(list)) + " (index " + history.index(read)
                            + "); join its elements into one string, or record transactions for the model list-append");
        }
    }
}
