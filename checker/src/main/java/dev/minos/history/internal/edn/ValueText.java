package dev.minos.history.internal.edn;

import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.column.EdnVector;
import dev.minos.history.internal.column.NumberedList;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Values for messages: as EDN if they come from EDN or JSON cannot express them, otherwise as JSON. */
public final class ValueText {
    private ValueText() {}

    public static String of(@Nullable Object value) {
        return isEdn(value) ? Edn.print(value) : json(value);
    }

    private static boolean isEdn(@Nullable Object value) {
        if (value instanceof EdnText
                || value instanceof EdnVector
                || value instanceof Set
                || (value instanceof NumberedList list && list.isEdn())) {
            return true;
        }
        if (value instanceof Map<?, ?> map) {
            return !map.keySet().stream().allMatch(String.class::isInstance) || isEdn(map.values());
        }
        return value instanceof Collection<?> elements && elements.stream().anyMatch(ValueText::isEdn);
    }

    private static String json(@Nullable Object value) {
        if (value instanceof Collection<?> elements) {
            return elements.stream().map(ValueText::json).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> json(entry.getKey()) + ": " + json(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return value instanceof String ? Edn.print(value) : String.valueOf(value);
    }
}
