package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.checker.internal.Engines;

/** A model that comes with Minos. */
public interface BuiltInModel<S> extends Model<S> {
    /** Describes how its histories are checked. */
    Engines engines();

    @Override
    default boolean anonymous() {
        return true;
    }
}
