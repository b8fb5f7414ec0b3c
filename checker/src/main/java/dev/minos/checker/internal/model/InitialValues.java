package dev.minos.checker.internal.model;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.minos.history.Values;
import dev.minos.history.internal.column.EdnText;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The value of each key before its first operation; null is the model's own initial state.
 *
 * @param common the value of every key that {@code byKey} does not name
 * @param byKey values by key, or by the key's text: JSON names the keys 3 and :a as "3" and "a"
 */
public record InitialValues(@Nullable Object common, Map<Object, @Nullable Object> byKey) {
    public static final InitialValues NONE = new InitialValues(null, Map.of());

    private static final Pattern PLAIN = Pattern.compile("[\\w.:+-]+");

    public InitialValues withCommon(@Nullable Object value) {
        return new InitialValues(Values.canonical(value), byKey);
    }

    /** These values and {@code more}, which take precedence. */
    public InitialValues withKeys(Map<?, ?> more) {
        Map<Object, @Nullable Object> merged = new HashMap<>(byKey);
        more.forEach((key, value) -> {
            Object canonical = Values.canonical(key);
            if (canonical == null) {
                throw new IllegalArgumentException("an initial value by key needs a key, not null");
            }
            merged.put(canonical, Values.canonical(value));
        });
        return new InitialValues(common, Collections.unmodifiableMap(merged));
    }

    public @Nullable Object of(@Nullable Object key) {
        if (key == null || byKey.isEmpty()) {
            return common;
        }
        if (byKey.containsKey(key)) {
            return byKey.get(key);
        }
        String text = key.toString();
        boolean isKeyword = key instanceof EdnText && text.startsWith(":");
        return byKey.getOrDefault(isKeyword && !byKey.containsKey(text) ? text.substring(1) : text, common);
    }

    /** Every value that some key begins with, except null. */
    public Set<Object> all() {
        Set<Object> all = new HashSet<>(byKey.values());
        all.add(common);
        all.remove(null);
        return all;
    }

    /** The option {@code --initial} with this JSON, quoted for a shell. */
    public static String option(String json) {
        return "--initial " + (PLAIN.matcher(json).matches() ? json : "'" + json.replace("'", "'\\''") + "'");
    }

    /** A value as {@code --initial} takes it. */
    public static String json(@Nullable Object value) {
        if (value instanceof Collection<?> elements) {
            StringJoiner text = new StringJoiner(",", "[", "]");
            elements.forEach(element -> text.add(json(element)));
            return text.toString();
        }
        if (value instanceof Map<?, ?> entries) {
            StringJoiner text = new StringJoiner(",", "{", "}");
            entries.forEach((name, element) -> text.add(json(String.valueOf(name)) + ":" + json(element)));
            return text.toString();
        }
        return value instanceof String || value instanceof EdnText
                ? "\"" + new String(JsonStringEncoder.getInstance().quoteAsString(value.toString())) + "\""
                : String.valueOf(value);
    }
}
