package dev.minos.history.internal.rows;

import dev.minos.history.internal.column.EdnText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The contents of records that wait to be sorted, each as an int code. Objects would take several times the memory, and the
 * collector would copy them all. One thread.
 *
 * <p>A small whole number is its own code. The first distinct words, among which are most that repeat, are shared objects. Any
 * other content has an entry: a large whole number, or the complement of the place of a short text or of an object.
 */
public final class Cells {
    public static final int NULL = -1;
    static final long NOT_WHOLE = -1;

    private static final int LONGEST_PACKED = 255;
    private static final int PAGE_BITS = 13;
    private static final int PAGE = 1 << PAGE_BITS;
    private static final int MOST_SHARED = 1 << 15;
    private static final int SMALL_NUMBERS = 1 << 10;

    private final boolean areTexts;
    private final @Nullable Cell[] smallNumbers = new Cell[SMALL_NUMBERS];

    /** By the complement of the code. */
    private Cell[] shared = {new Cell(null)};

    private int sharedCount = 1;

    /** Open addressing: the hash of a shared content, and then its code; 0 is free. */
    private long[] slots = new long[64];

    private long[][] entries = new long[1][];
    private int entryCount;

    /** Pages of texts, and the contents that are not packed. */
    private final List<Object> objects = new ArrayList<>();

    private byte[] page = new byte[0];
    private int pageNumber;
    private int filled;
    private final char[] letters = new char[LONGEST_PACKED];

    private Cells(boolean areTexts) {
        this.areTexts = areTexts;
    }

    /** Those of CSV, in which a number is a text of digits. */
    static Cells ofTexts() {
        return new Cells(true);
    }

    public static Cells ofValues() {
        return new Cells(false);
    }

    boolean areTexts() {
        return areTexts;
    }

    public int add(@Nullable Object content) {
        if (content == null) {
            return NULL;
        } else if (content instanceof Long number && number >= 0) {
            return number(number);
        } else if (!(content instanceof String || content instanceof EdnText || content instanceof Boolean)) {
            return object(content);
        }
        int hash = content.hashCode();
        int slot = firstSlot(hash);
        for (; slots[slot] != 0; slot = slot + 1 & slots.length - 1) {
            if (slots[slot] >> 32 == hash && content.equals(shared[~(int) slots[slot]].content)) {
                return (int) slots[slot];
            }
        }
        if (content instanceof String text && text.length() <= LONGEST_PACKED) {
            text.getChars(0, text.length(), letters, 0);
            return add(letters, 0, text.length());
        }
        return sharedCount < MOST_SHARED ? share(content, slot) : object(content);
    }

    int add(char[] text, int from, int to) {
        long whole = areTexts ? whole(text, from, to) : NOT_WHOLE;
        if (whole != NOT_WHOLE) {
            return number(whole);
        }
        int hash = 0;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + text[i];
        }
        int slot = firstSlot(hash);
        for (; slots[slot] != 0; slot = slot + 1 & slots.length - 1) {
            if (slots[slot] >> 32 == hash && spells(shared[~(int) slots[slot]], text, from, to)) {
                return (int) slots[slot];
            }
        }
        return sharedCount < MOST_SHARED ? share(new String(text, from, to - from), slot) : pack(text, from, to);
    }

    private int firstSlot(int hash) {
        return hash * 0x9E3779B9 >>> 12 & slots.length - 1;
    }

    private int share(Object content, int slot) {
        shared = sharedCount < shared.length ? shared : Arrays.copyOf(shared, 2 * sharedCount);
        shared[sharedCount] = new Cell(content);
        int code = ~sharedCount++;
        slots[slot] = (long) content.hashCode() << 32 | Integer.toUnsignedLong(code);
        if (4 * sharedCount > slots.length) {
            long[] former = slots;
            slots = new long[2 * former.length];
            for (long moved : former) {
                int at = firstSlot((int) (moved >> 32));
                while (moved != 0 && slots[at] != 0) {
                    at = at + 1 & slots.length - 1;
                }
                slots[at] |= moved;
            }
        }
        return code;
    }

    /** The number, if {@link Long#toString(long)} spells it so and it is not negative. */
    private static long whole(char[] text, int from, int to) {
        if (to == from || to - from > 19 || (text[from] == '0' && to - from > 1)) {
            return NOT_WHOLE;
        }
        long whole = 0;
        for (int i = from; i < to; i++) {
            int digit = text[i] - '0';
            if (digit < 0 || digit > 9) {
                return NOT_WHOLE;
            }
            whole = 10 * whole + digit;
        }
        return whole < 0 ? NOT_WHOLE : whole; // Nineteen digits can overflow only into the sign.
    }

    private static boolean spells(Cell cell, char[] text, int from, int to) {
        if (!(cell.content instanceof String known) || known.length() != to - from) {
            return false;
        }
        for (int i = from; i < to; i++) {
            if (known.charAt(i - from) != text[i]) {
                return false;
            }
        }
        return true;
    }

    private int number(long whole) {
        return whole <= Integer.MAX_VALUE ? (int) whole : entry(whole);
    }

    /** A place has the number of an object in its upper half. The lower one is 0, or the end and the length of a text. */
    private int pack(char[] text, int from, int to) {
        int length = to - from;
        if (filled + LONGEST_PACKED >= page.length) {
            page = new byte[8 * PAGE];
            pageNumber = objects.size();
            objects.add(page);
            filled = 1;
        }
        byte[] bytes = page;
        int all = length > LONGEST_PACKED ? Character.MAX_VALUE : 0;
        for (int i = from, at = filled; i < to && all <= 0xff; i++) {
            all |= text[i];
            bytes[at++] = (byte) text[i];
        }
        if (all > 0xff) {
            return object(new String(text, from, length));
        }
        filled += length;
        return entry(~((long) pageNumber << 32 | (long) filled << 8 | length));
    }

    private int object(Object content) {
        objects.add(content);
        return entry(~((objects.size() - 1L) << 32));
    }

    private int entry(long entry) {
        int number = entryCount >>> PAGE_BITS;
        if ((entryCount & PAGE - 1) == 0) {
            entries = number < entries.length ? entries : Arrays.copyOf(entries, 2 * number);
            entries[number] = new long[PAGE];
        }
        entries[number][entryCount & PAGE - 1] = entry;
        return ~Math.addExact(MOST_SHARED, entryCount++);
    }

    private long entryOf(int code) {
        int position = ~code - MOST_SHARED;
        return entries[position >>> PAGE_BITS][position & PAGE - 1];
    }

    /** The content if it is a whole number from 0, or spells one in CSV; otherwise {@link #NOT_WHOLE}. */
    long whole(int code) {
        return code >= 0 ? code : code >= -MOST_SHARED ? NOT_WHOLE : Math.max(NOT_WHOLE, entryOf(code));
    }

    /** The content, but a long if it spells one in CSV. */
    public @Nullable Object value(int code) {
        long whole = whole(code);
        return whole == NOT_WHOLE ? cell(code).content : (Object) whole;
    }

    @Nullable
    Object content(int code) {
        return areTexts ? cell(code).content : value(code);
    }

    Cell cell(int code) {
        return code < 0 && code >= -MOST_SHARED ? shared[~code] : unshared(code);
    }

    private Cell unshared(int code) {
        if (code < 0 || code >= SMALL_NUMBERS) {
            return new Cell(unpack(code < 0 ? entryOf(code) : code));
        }
        if (smallNumbers[code] == null) {
            smallNumbers[code] = new Cell(unpack(code));
        }
        return Objects.requireNonNull(smallNumbers[code]);
    }

    private Object unpack(long entry) {
        if (entry >= 0) {
            return areTexts ? Long.toString(entry) : (Object) entry;
        }
        int end = (int) ~entry >>> 8;
        int length = (int) ~entry & 0xff;
        Object held = objects.get((int) (~entry >>> 32));
        return end == 0 ? held : new String((byte[]) held, end - length, length, StandardCharsets.ISO_8859_1);
    }
}
