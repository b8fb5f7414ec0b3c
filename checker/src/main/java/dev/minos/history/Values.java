package dev.minos.history;

import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.column.ValueCodec;
import dev.minos.history.internal.column.ValueTable;
import dev.minos.history.internal.edn.ValueText;
import org.jspecify.annotations.Nullable;

/**
 * The different values (or keys) of a history, each stored once and known by a number; equal values have equal
 * numbers. They are kept as bytes in one array and become objects only when asked for, so that 10⁷ different values
 * take some 300 MB and the garbage collector sees five objects. A value is {@code null}, {@link Long}, {@link String},
 * {@link Boolean}, {@link Double}, {@link java.math.BigInteger}, {@link java.math.BigDecimal}, {@link EdnText}, or a
 * {@link java.util.List}, {@link java.util.Set} or {@link java.util.Map} of values. Immutable.
 */
public final class Values {
    /** The number of {@code null}: absent. */
    public static final int NULL = 0;

    private final ValueTable table;

    /** A view of what the table holds now. */
    Values(ValueTable growing) {
        this.table = growing.frozen();
    }

    /** How many different values there are; they are numbered from 0. */
    public int size() {
        return table.size();
    }

    /** The value with number {@code id}. */
    public @Nullable Object get(int id) {
        return table.get(id);
    }

    /** The number of a value; -1 if it is absent. A linear search. */
    public int find(@Nullable Object value) {
        return table.find(value);
    }

    /** A value for a message, in the notation of its file: {@code #{1 2}} and {@code {:a 1}} for EDN, otherwise JSON. */
    public static String text(@Nullable Object value) {
        return ValueText.of(value);
    }

    /**
     * The representation that a history uses for this value, so that equal values are equal in Java: whole numbers
     * become longs.
     *
     * @throws IllegalArgumentException if a history cannot hold it
     */
    public static @Nullable Object canonical(@Nullable Object value) {
        if (value == null || value instanceof String || value instanceof Long || value instanceof Boolean) {
            return value;
        }
        byte[] encoded = ValueCodec.encode(value);
        return ValueCodec.decode(encoded, 0, encoded.length);
    }
}
