package dev.minos.history.internal.column;

import dev.minos.history.Values;
import dev.minos.history.internal.block.ByteSearch;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Interns the values (or keys) of a history; {@link Values} is the read-only view. They are kept as bytes in one array
 * and become objects only when asked for. One writer; a frozen table may be read by any thread.
 */
public final class ValueTable {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** The tag of a string in {@link LongStrings}; its buffer's number and its length follow. */
    private static final byte SHARED = '*';

    /** The tags of a list and a set that are stored as a {@link NumberedList}. */
    private static final byte LONG_LIST = '[';

    private static final byte LONG_SET = '#';
    private static final int FEWEST_NUMBERED = 32;
    private static final int MOST_RECENT = 1 << 12;
    private static final int LONGEST_RECENT = 16;

    /** The elements of all long lists and sets. */
    private @Nullable ValueTable elements;

    private final LongStrings longStrings;
    private final byte[] scratch = new byte[24];
    private byte[] arena;
    /** Value {@code i} lies in {@code arena[starts[i], starts[i+1])}. */
    private int[] starts;

    private int size;

    boolean isEdn;
    /** Open addressing: the upper half of the hash, then the value's number + 1; 0 is free. Empty in a frozen table. */
    private long[] slots;

    /** Scalars that were interned lately, by their hash, and their numbers. Encoding one takes longer than finding it here. */
    private @Nullable Object[] recent = new Object[16];

    private int[] recentIds = new int[16];

    public ValueTable() {
        longStrings = new LongStrings();
        arena = new byte[256];
        starts = new int[32];
        slots = new long[64];
        internEncoded(new byte[] {ValueCodec.NULL}, 0, 1);
    }

    private ValueTable(ValueTable from) {
        longStrings = from.longStrings.frozen();
        elements = from.elements == null ? null : from.elements.frozen();
        arena = from.arena;
        starts = from.starts;
        size = from.size;
        isEdn = from.isEdn;
        slots = new long[0];
    }

    /** How many different values there are; they are numbered from 0. */
    public int size() {
        return size;
    }

    /** The value with number {@code id}. */
    public @Nullable Object get(int id) {
        if (id < 0 || id >= size) {
            throw new IllegalArgumentException("no value has the number " + id + ", there are " + size);
        }
        if (arena[starts[id]] == SHARED) {
            long place = place(id);
            return new String(longStrings.buffer((int) (place >>> 32)), 0, (int) place, StandardCharsets.UTF_8);
        }
        if (isNumbered(id)) {
            NumberedList list = new NumberedList(Objects.requireNonNull(elements), arena, starts[id] + 1);
            return arena[starts[id]] == LONG_SET ? new LazySet(list) : list;
        }
        Object value = ValueCodec.decode(arena, starts[id], starts[id + 1]);
        return isEdn && (arena[starts[id]] == ValueCodec.LIST || arena[starts[id]] == ValueCodec.SET)
                ? EdnVector.marked(value)
                : value;
    }

    /** The values come from EDN, and messages should print them that way. */
    public void markAsEdn() {
        isEdn = true;
        if (elements != null) {
            elements.markAsEdn();
        }
    }

    private boolean isNumbered(int id) {
        return arena[starts[id]] == LONG_LIST || arena[starts[id]] == LONG_SET;
    }

    /** The number of a value, -1 if it is not here. Looks at each. */
    public int find(@Nullable Object value) {
        byte[] encoded = ValueCodec.encode(value);
        Object canonical = Values.canonical(value);
        for (int id = 0; id < size; id++) {
            if (isNumbered(id)
                    ? Objects.equals(canonical, get(id))
                    : holds(id, encoded[0], encoded, 1, encoded.length)) {
                return id;
            }
        }
        return -1;
    }

    /** Whether {@code id} is the number of this value. For the writer only. */
    public boolean holds(int id, @Nullable Object value) {
        if (value instanceof Long number) {
            return arena[starts[id]] == ValueCodec.LONG && (long) LONGS.get(arena, starts[id] + 1) == number;
        }
        if (value instanceof String s && copyIfShortAscii(s)) {
            return holds(id, ValueCodec.STRING, scratch, 0, s.length());
        }
        return Objects.equals(Values.canonical(value), get(id));
    }

    /** What is in the table now, for other threads, while the writer goes on. */
    public ValueTable frozen() {
        return new ValueTable(this);
    }

    public int intern(@Nullable Object value) {
        if (value == null) {
            return Values.NULL;
        }
        if (!(value instanceof String text
                ? text.length() <= LONGEST_RECENT
                : value instanceof Long || value instanceof Boolean)) {
            return internEncoding(value);
        }
        int at = value.hashCode() & recent.length - 1;
        if (value.equals(recent[at])) {
            return recentIds[at];
        }
        int id = internEncoding(value);
        if (2 * size > recent.length && recent.length < MOST_RECENT) {
            recent = new Object[4 * recent.length];
            recentIds = new int[recent.length];
        } else {
            recent[at] = value;
            recentIds[at] = id;
        }
        return id;
    }

    private int internEncoding(Object value) {
        if (value instanceof String s && copyIfShortAscii(s)) {
            return intern(ValueCodec.STRING, scratch, 0, s.length());
        }
        if (value instanceof String s && ValueCodec.isWellFormed(s)) {
            byte[] utf8 = s.getBytes(StandardCharsets.UTF_8);
            return intern(ValueCodec.STRING, utf8, 0, utf8.length);
        }
        if (value instanceof Long number) {
            return internLong(number);
        }
        PackedSteps steps = PackedSteps.of(value);
        if (steps == null && (value instanceof List || value instanceof Set)) {
            Collection<?> many = value instanceof LazySet set ? set.listed : (Collection<?>) value;
            int[] numbers = many.size() < FEWEST_NUMBERED ? new int[0] : numbers(many);
            numbers = value instanceof Set ? sortedDistinct(numbers) : numbers;
            if (numbers.length >= FEWEST_NUMBERED) {
                byte[] runs = NumberedList.encode(numbers);
                return intern(value instanceof Set ? LONG_SET : LONG_LIST, runs, 0, runs.length);
            }
        }
        byte[] encoded = steps == null ? ValueCodec.encode(value) : steps.bytes;
        return internEncoded(encoded, 0, encoded.length);
    }

    private int[] numbers(Collection<?> many) {
        ValueTable table = elements == null ? new ValueTable() : elements;
        elements = table;
        table.isEdn = isEdn;
        Object[] all = many.toArray();
        int[] numbers = new int[all.length];
        for (int i = 0; i < all.length; i++) {
            numbers[i] = table.intern(all[i]);
        }
        return numbers;
    }

    private static int[] sortedDistinct(int[] numbers) {
        BitSet distinct = new BitSet();
        for (int number : numbers) {
            distinct.set(number);
        }
        int[] sorted = new int[distinct.cardinality()];
        for (int i = 0; i < sorted.length; i++) {
            sorted[i] = distinct.nextSetBit(i == 0 ? 0 : sorted[i - 1] + 1);
        }
        return sorted;
    }

    private int internLong(long value) {
        LONGS.set(scratch, 0, value);
        return intern(ValueCodec.LONG, scratch, 0, 8);
    }

    /** Puts the usual key or value into the scratch array, which saves encoding it into a new one. */
    private boolean copyIfShortAscii(String text) {
        if (text.length() > scratch.length) {
            return false;
        }
        int all = 0;
        for (int i = 0; i < text.length(); i++) {
            all |= text.charAt(i);
            scratch[i] = (byte) text.charAt(i);
        }
        return all < 0x80;
    }

    private int internEncoded(byte[] encoded, int from, int to) {
        return intern(encoded[from], encoded, from + 1, to);
    }

    private int intern(byte tag, byte[] buffer, int from, int to) {
        int hash = hash(tag, buffer, from, to);
        int mask = slots.length - 1;
        int at = hash & mask;
        for (long slot; (slot = slots[at]) != 0; at = (at + 1) & mask) {
            int id = (int) slot - 1;
            if ((int) (slot >>> 32) == hash && holds(id, tag, buffer, from, to)) {
                return id;
            }
        }
        boolean shared = tag == ValueCodec.STRING && to - from >= LongStrings.SHORTEST;
        int id = shared ? appendShared(buffer, from, to) : append(tag, buffer, from, to);
        slots[at] = ((long) hash << 32) | (id + 1);
        if (size * 10L > slots.length * 7L) {
            rehash();
        }
        return id;
    }

    private boolean holds(int id, byte tag, byte[] buffer, int from, int to) {
        int start = starts[id];
        if (arena[start] == SHARED) {
            long place = place(id);
            return tag == ValueCodec.STRING
                    && Arrays.equals(longStrings.buffer((int) (place >>> 32)), 0, (int) place, buffer, from, to);
        }
        return arena[start] == tag
                && starts[id + 1] - start - 1 == to - from
                && ByteSearch.equal(arena, start + 1, buffer, from, to - from);
    }

    private long place(int id) {
        return (long) LONGS.get(arena, starts[id] + 1);
    }

    private int appendShared(byte[] buffer, int from, int to) {
        LONGS.set(scratch, 0, (long) longStrings.add(buffer, from, to) << 32 | (to - from));
        return append(SHARED, scratch, 0, 8);
    }

    private int append(byte tag, byte[] buffer, int from, int to) {
        int start = starts[size];
        long end = (long) start + 1 + (to - from);
        if (end > Integer.MAX_VALUE - 8) {
            throw new IllegalStateException("the distinct values of the history exceed the limit of 2 GiB");
        }
        if (end > arena.length) {
            arena = Arrays.copyOf(arena, Columns.capacity((int) end));
        }
        if (size + 2 > starts.length) {
            starts = Arrays.copyOf(starts, Columns.capacity(size + 2));
        }
        arena[start] = tag;
        System.arraycopy(buffer, from, arena, start + 1, to - from);
        starts[size + 1] = (int) end;
        return size++;
    }

    private void rehash() {
        long[] old = slots;
        slots = new long[old.length * 2];
        int mask = slots.length - 1;
        for (long slot : old) {
            if (slot != 0) {
                int at = (int) (slot >>> 32) & mask;
                while (slots[at] != 0) {
                    at = (at + 1) & mask;
                }
                slots[at] = slot;
            }
        }
    }

    public static int hash(byte tag, byte[] buffer, int from, int to) {
        long h = tag * 0x9E3779B97F4A7C15L + (to - from);
        int i = from;
        // Two lanes, because each step of one waits for the step before.
        long other = 0;
        for (; i + 16 <= to; i += 16) {
            h = mix(h ^ (long) LONGS.get(buffer, i));
            other = mix(other + 1 + (long) LONGS.get(buffer, i + 8));
        }
        h += other;
        for (; i + 8 <= to; i += 8) {
            h = mix(h ^ (long) LONGS.get(buffer, i));
        }
        h = mix(h ^ ByteSearch.word(buffer, i, to - i));
        return (int) (h >>> 32);
    }

    private static long mix(long h) {
        h *= 0xFF51AFD7ED558CCDL;
        h ^= h >>> 32;
        h *= 0xC4CEB9FE1A85EC53L;
        return h ^ h >>> 29;
    }
}
