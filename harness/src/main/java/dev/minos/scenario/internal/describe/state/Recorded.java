package dev.minos.scenario.internal.describe.state;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes apart the untyped values of a history. */
public final class Recorded {
    private Recorded() {}

    /** Returns the elements of a collection. Null has none, and any other value is its own element. */
    public static Stream<?> elements(@Nullable Object value) {
        return value instanceof Collection<?> all ? all.stream() : Stream.ofNullable(value);
    }

    public static Set<?> set(@Nullable Object value) {
        return elements(value).collect(Collectors.toSet());
    }

    /** Returns the lists in a list, such as the steps of a transaction. */
    public static Stream<List<?>> rows(@Nullable Object value) {
        return elements(value).filter(List.class::isInstance).map(row -> (List<?>) row);
    }
}
