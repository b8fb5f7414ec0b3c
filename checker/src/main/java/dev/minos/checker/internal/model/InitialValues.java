package dev.minos.checker.internal.model;

import dev.minos.history.Values;
import dev.minos.history.internal.column.EdnText;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The value of each key before its first operation; null is the model's own initial state.
 *
 * @param common the value of every key that {@code byKey} does not name
 * @param byKey values by key, or by the key's text: JSON names the keys 3 and :a as "3" and "a"
 */
public record InitialValues(@Nullable Object common, Map<Object, @Nullable Object> byKey) {
    public static final InitialValues NONE = new InitialValues(null, Map.of());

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
}
