package dev.minos.history.internal.edn;

import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.column.EdnVector;
import dev.minos.history.internal.column.NumberedList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Prints values for messages: as EDN if they come from EDN or JSON cannot express them, otherwise as JSON. */
public final class ValueText {
    /** Spaces that look like the usual one, or like none, and control characters, which a terminal would obey. */
    private static final Pattern UNUSUAL_SPACE = Pattern.compile("[\\p{Cc}\\p{Z}\\u200b\\u2060\\ufeff&&[^ ]]");

    private ValueText() {}

    public static String of(@Nullable Object value) {
        return withVisibleSpaces(
                isEdn(value)
                        ? Edn.print(value)
                        : json(value, new StringBuilder()).toString());
    }

    /** Writes each unusual space or control character as its code. */
    public static String withVisibleSpaces(String text) {
        return UNUSUAL_SPACE
                .matcher(text)
                .replaceAll(space -> "\\\\u%04x".formatted((int) space.group().charAt(0)));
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
        for (Object element : value instanceof Collection<?> elements ? elements : List.of()) {
            if (isEdn(element)) {
                return true;
            }
        }
        return false;
    }

    private static StringBuilder json(@Nullable Object value, StringBuilder out) {
        if (value instanceof Map<?, ?> map) {
            return joined(map.entrySet(), out.append('{')).append('}');
        }
        if (value instanceof Collection<?> elements) {
            return joined(elements, out.append('[')).append(']');
        }
        return out.append(value instanceof String ? Edn.print(value) : value);
    }

    private static StringBuilder joined(Collection<?> elements, StringBuilder out) {
        String separator = "";
        for (Object element : elements) {
            out.append(separator);
            if (element instanceof Map.Entry<?, ?> entry) {
                json(entry.getValue(), json(entry.getKey(), out).append(": "));
            } else {
                json(element, out);
            }
            separator = ", ";
        }
        return out;
    }
}
