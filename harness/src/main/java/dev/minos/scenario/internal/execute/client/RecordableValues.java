package dev.minos.scenario.internal.execute.client;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Rejects values that {@code history.jsonl} would not return as they were, so that a later check sees the same history. */
final class RecordableValues {
    private RecordableValues() {}

    /** @throws IllegalArgumentException unless the value is a JSON value */
    static void require(@Nullable Object value) {
        if (value == null || value instanceof String || value instanceof Boolean || isNumber(value)) {
            return;
        }
        if (value instanceof List<?> list) {
            list.forEach(RecordableValues::require);
        } else if (value instanceof Map<?, ?> map && map.keySet().stream().allMatch(String.class::isInstance)) {
            map.values().forEach(RecordableValues::require);
        } else {
            throw new IllegalArgumentException(
                    "a history cannot hold this " + value.getClass().getName()
                            + "; record strings, numbers, booleans, lists, and maps with string keys");
        }
    }

    private static boolean isNumber(Object value) {
        return value instanceof Long
                || value instanceof Integer
                || value instanceof Short
                || value instanceof Byte
                || value instanceof java.math.BigInteger
                || (value instanceof Double number && Double.isFinite(number));
    }
}
