package dev.minos.scenario;

import dev.minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a scenario's {@code mix}, such as {@code write}, {@code transfer} or {@code strongest-read}.
 *
 * @param name the operation without its mode
 * @param mode the read mode that it runs in; null if it has none
 */
public record OperationKind(String name, @Nullable String mode) {
    /** An operation without a mode. */
    public static OperationKind of(String name) {
        return new OperationKind(name, null);
    }

    /** This operation in the given read mode. */
    public OperationKind inMode(String other) {
        return new OperationKind(name, other);
    }

    /** Whether it is the operation of this name, without a mode. */
    public boolean is(String other) {
        return mode == null && name.equals(other);
    }

    /** Whether it is {@code read} in some mode. */
    public boolean isRead() {
        return mode != null && name.equals(Operation.READ);
    }

    @Override
    public String toString() {
        return mode == null ? name : mode + "-" + name;
    }
}
