package dev.minos.scenario;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a scenario's {@code mix}, such as {@code write}, {@code transfer} or {@code strongest-read}.
 *
 * @param verb the operation if a built-in workload has it; otherwise {@code OTHER}
 * @param mode the read mode that it runs in; null if it has none
 * @param name the operation without its mode
 */
public record OperationKind(Verb verb, @Nullable String mode, String name) {

    /** The operations of the built-in workloads. */
    public enum Verb {
        READ,
        WRITE,
        DELETE,
        CAS,
        /** To a counter, or into a set. */
        ADD,
        /** From a set. */
        REMOVE,
        /** Holds a lock within its time to live. */
        HOLD,
        /** Holds a lock beyond its time to live. */
        OVERSTAY,
        /** The changes of keys. */
        WATCH,
        /** An operation that is known only by its {@link OperationKind#name}. */
        OTHER
    }

    public OperationKind {
        if (verb != verbOf(name, mode)) {
            throw new IllegalArgumentException(
                    name.equals(word(verb))
                            ? "a read must have a mode, and other operations must not"
                            : "'" + name + "' is not the name of " + verb);
        }
    }

    /** @deprecated Use {@link #of} and {@link #inMode}, which take the operations of any workload. */
    @Deprecated(since = "0.3.0")
    public OperationKind(Verb verb, @Nullable String mode) {
        this(verb, mode, word(verb));
    }

    /** An operation without a mode. */
    public static OperationKind of(String name) {
        return new OperationKind(verbOf(name, null), null, name);
    }

    /** This operation in the given read mode. */
    public OperationKind inMode(String other) {
        return new OperationKind(verbOf(name, other), other, name);
    }

    private static Verb verbOf(String name, @Nullable String mode) {
        return Arrays.stream(Verb.values())
                .filter(verb -> word(verb).equals(name) && (verb == Verb.READ) == (mode != null))
                .findFirst()
                .orElse(Verb.OTHER);
    }

    static String word(Verb verb) {
        return verb.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return mode == null ? name : mode + "-" + name;
    }
}
