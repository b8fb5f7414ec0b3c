package dev.minos.history.internal.block;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Searches bytes eight at a time. Subtracting from each byte of a word borrows into the byte's top bit; a borrow can mark
 * later bytes wrongly, but never an earlier one, so the lowest mark is exact.
 */
public final class ByteSearch {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long TOPS = 0x8080808080808080L;

    private ByteSearch() {}

    /** Returns the eight bytes at {@code at}, the first in the lowest bits. */
    public static long word(byte[] bytes, int at) {
        return (long) LONGS.get(bytes, at);
    }

    /**
     * Returns {@code count} bytes at {@code at}, at most eight, the first in the lowest bits. The other bytes are zero.
     */
    public static long word(byte[] bytes, int at, int count) {
        if (at + 8 <= bytes.length && count > 0) {
            return word(bytes, at) & -1L >>> 64 - 8 * count;
        }
        long word = 0;
        for (int i = count - 1; i >= 0; i--) {
            word = word << 8 | bytes[at + i] & 0xff;
        }
        return word;
    }

    /**
     * Returns whether two ranges of this length are equal. For a few bytes this is faster than {@link Arrays#equals}.
     */
    public static boolean equal(byte[] a, int aFrom, byte[] b, int bFrom, int length) {
        if (length <= 8) {
            return word(a, aFrom, length) == word(b, bFrom, length);
        }
        return length <= 16
                ? word(a, aFrom) == word(b, bFrom) && word(a, aFrom + length - 8) == word(b, bFrom + length - 8)
                : Arrays.equals(a, aFrom, aFrom + length, b, bFrom, bFrom + length);
    }

    /** Returns the first position of an ASCII character in {@code bytes[from, to)}, or {@code to}. */
    public static int indexOf(byte[] bytes, int from, int to, char wanted) {
        int i = from;
        for (; i <= to - 8; i += 8) {
            long marks = below(word(bytes, i) ^ (ONES * wanted), 1) & TOPS;
            if (marks != 0) {
                return i + (Long.numberOfTrailingZeros(marks) >>> 3);
            }
        }
        while (i < to && bytes[i] != wanted) {
            i++;
        }
        return i;
    }

    /** Returns the first position of a quote, backslash, control character or non-ASCII byte, or {@code to}. */
    public static int endOfPlainText(byte[] bytes, int from, int to) {
        int i = from;
        for (; i <= to - 8; i += 8) {
            long word = word(bytes, i);
            long marks =
                    (word | below(word, ' ') | below(word ^ (ONES * '"'), 1) | below(word ^ (ONES * '\\'), 1)) & TOPS;
            if (marks != 0) {
                return i + (Long.numberOfTrailingZeros(marks) >>> 3);
            }
        }
        while (i < to && bytes[i] >= ' ' && bytes[i] != '"' && bytes[i] != '\\') {
            i++;
        }
        return i;
    }

    private static long below(long word, int bound) {
        return (word - ONES * bound) & ~word;
    }
}
