package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.checker.NilRead;
import dev.minos.history.History;
import dev.minos.history.Operation;
import org.jspecify.annotations.Nullable;

/** A model that comes with Minos. */
public interface BuiltInModel<S> extends Model<S> {
    /** Returns null unless the keys lie inside the operations, where only a model that holds these settings can apply them. */
    default @Nullable Model<?> withInnerSettings(InitialValues values, NilRead nilRead) {
        return null;
    }

    /** Decodes an operation of a history. */
    default Operation operation(History history, int op) {
        return history.operation(op);
    }

    @Override
    default boolean anonymous() {
        return true;
    }
}
