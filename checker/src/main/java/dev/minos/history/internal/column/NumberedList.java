package dev.minos.history.internal.column;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * A long list, stored as the numbers that its elements have in a table. Immutable.
 *
 * <p>The bytes are varints: the size, then each run of consecutive numbers as twice its first number, plus one if its
 * length follows. Elements are numbered as they first appear, so a read of a growing set is a few runs.
 */
public final class NumberedList extends AbstractList<@Nullable Object> {
    final ValueTable table;
    private final byte[] bytes;
    private final int from;
    private volatile int @Nullable [] indexed;

    NumberedList(ValueTable table, byte[] bytes, int from) {
        this.table = table;
        this.bytes = bytes;
        this.from = from;
    }

    static byte[] encode(int[] numbers) {
        ByteBuffer out = ByteBuffer.allocate(5 * (numbers.length + 1));
        put(numbers.length, out);
        for (int start = 0, end = 1; end <= numbers.length; end++) {
            if (end == numbers.length || numbers[end] != numbers[end - 1] + 1) {
                put(numbers[start] << 1 | (end - start > 1 ? 1 : 0), out);
                if (end - start > 1) {
                    put(end - start, out);
                }
                start = end;
            }
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static void put(int number, ByteBuffer out) {
        int rest = number;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        out.put((byte) rest);
    }

    private static int take(ByteBuffer in) {
        int first = in.get();
        return first >= 0 ? first : (first & 0x7f) | take(in) << 7;
    }

    /** Receives {@code length} consecutive numbers, which start at {@code index} in the list. */
    interface Runs {
        void accept(int index, int first, int length);
    }

    void forEachRun(Runs runs) {
        ByteBuffer in = ByteBuffer.wrap(bytes).position(from);
        for (int index = 0, size = take(in); index < size; ) {
            int head = take(in);
            int length = (head & 1) == 0 ? 1 : take(in);
            runs.accept(index, head >>> 1, length);
            index += length;
        }
    }

    int[] numbers() {
        int[] numbers = new int[size()];
        forEachRun((index, first, length) -> {
            for (int i = 0; i < length; i++) {
                numbers[index + i] = first + i;
            }
        });
        return numbers;
    }

    /** Whether messages print it as EDN. */
    public boolean isEdn() {
        return table.isEdn;
    }

    /** Unlike {@link #get}, this leaves nothing in memory. */
    @Override
    public Iterator<@Nullable Object> iterator() {
        return Arrays.stream(numbers())
                .<@Nullable Object>mapToObj(table::get)
                .toList()
                .iterator();
    }

    @Override
    public @Nullable Object get(int index) {
        int[] numbers = indexed;
        if (numbers == null) {
            numbers = numbers();
            indexed = numbers;
        }
        return table.get(numbers[index]);
    }

    @Override
    public int size() {
        return take(ByteBuffer.wrap(bytes).position(from));
    }
}
