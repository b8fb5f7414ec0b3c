package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Models;
import dev.minos.checker.NilRead;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.InvariantModel;
import dev.minos.checker.internal.model.MultiRegisterModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.stream.IntStream;

/** Finds out whether any response of a history depends on the state of the object. */
public final class Vacuity {
    private Vacuity() {}

    public static boolean isVacuous(History history, CheckOptions options) {
        ConfiguredModel<?> model = ConfiguredModel.of(options.model());
        IntStream operations = IntStream.range(0, history.size());
        if (model.base() instanceof MultiRegisterModel registers) {
            return operations.noneMatch(op -> registers.readsAnything(history.operation(op)));
        }
        if (!Models.all().contains(model.base()) && !Models.invariant(model)) {
            // Only a custom model knows which of its operations tell anything.
            return operations
                    .mapToObj(history::operation)
                    .noneMatch(op -> op.outcome() == Outcome.OK
                            ? !model.ignores(op)
                            : op.outcome() == Outcome.FAIL && model.constrains(op));
        }
        if (operations.anyMatch(op -> isRead(history, op, model.nilRead()) || isRefusal(history, op, options))) {
            return false;
        }
        return model.base() instanceof InvariantModel
                || !history.select(op -> history.outcome(op) == Outcome.OK
                                && !history.f(op).equals(Operation.READ))
                        .hasWitness();
    }

    private static boolean isRead(History history, int op, NilRead nilRead) {
        return history.outcome(op) == Outcome.OK
                && history.f(op).equals(Operation.READ)
                && (nilRead == NilRead.ABSENT || history.result(op) != Values.NULL);
    }

    private static boolean isRefusal(History history, int op, CheckOptions options) {
        return switch (options.failedCas()) {
            case MISMATCH -> history.refused(op);
            case OBSERVE -> history.outcome(op) == Outcome.FAIL && history.f(op).equals(Operation.CAS);
            case IGNORE -> false;
        };
    }
}
