package dev.minos.history.internal.convention;

import dev.minos.history.Operation;
import dev.minos.history.internal.edn.Edn;
import dev.minos.history.internal.text.BadInput;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The {@code [key value]} of Jepsen's independent workloads. Only a vector or list is one; a set has no order. */
public record IndependentValue(
        @Nullable Object key, @Nullable Object value) {
    /** Null if the value has another shape. A cas may also be flat: {@code [key old new]}. */
    public static @Nullable IndependentValue of(String f, @Nullable Object value) {
        if (value instanceof List<?> list && list.size() == 2) {
            return new IndependentValue(list.get(0), list.get(1));
        }
        if (value instanceof List<?> list && list.size() == 3 && f.equalsIgnoreCase(Operation.CAS)) {
            return new IndependentValue(list.get(0), list.subList(1, 3));
        }
        return null;
    }

    /** Returns null unless the other value is a pair with this key. */
    public @Nullable IndependentValue repeatedIn(@Nullable Object other) {
        IndependentValue pair = of(Operation.READ, other);
        return pair != null && Objects.equals(pair.key, key) ? pair : null;
    }

    /** An invocation must name its key. */
    public static IndependentValue ofInvocation(String f, @Nullable Object value) {
        IndependentValue pair = of(f, value);
        if (pair == null) {
            throw new IllegalArgumentException("expected the :value of independent keys to be [key value], not "
                    + BadInput.brief(Edn.print(value)) + " (function :" + f + ")");
        }
        return pair;
    }

    /** Refuses an invocation that makes sense only with independent keys. */
    public static void refuse(String f, @Nullable Object value) {
        if (value instanceof List<?> list
                && ((f.equals(Operation.READ) && list.size() == 2 && list.get(0) != null && list.get(1) == null)
                        || (f.equals(Operation.CAS) && list.size() == 3))) {
            throw new IllegalArgumentException("a " + f + " of " + BadInput.brief(Edn.print(value))
                    + ": these values are Jepsen's [key value]; read them with --independent");
        }
    }
}
