package dev.minos.history.internal.rows;

import java.util.Arrays;

/** A growing list of short int arrays, stored one after another in pages. One thread. */
public final class IntRecords {
    private static final int PAGE_BITS = 13;
    private static final int PAGE = 1 << PAGE_BITS;

    private int[][] pages = new int[1][];
    private int pageCount;
    private int filled = PAGE;

    /** For each record its page and its offset. */
    private int[] places = new int[16];

    private int size;

    /** Adds a record of zeros, and returns its number. */
    public int add(int length) {
        if (filled + length >= PAGE) {
            pages = pageCount < pages.length ? pages : Arrays.copyOf(pages, 2 * pageCount);
            pages[pageCount++] = new int[Math.max(PAGE, length)];
            filled = 0;
        }
        places = size < places.length ? places : Arrays.copyOf(places, 2 * size);
        places[size] = Math.multiplyExact(pageCount - 1, PAGE) + filled;
        filled += length;
        return size++;
    }

    public int size() {
        return size;
    }

    /** The array that holds the record. */
    public int[] page(int record) {
        return pages[places[record] >>> PAGE_BITS];
    }

    /** Where the record starts in its page. */
    public int offset(int record) {
        return places[record] & PAGE - 1;
    }
}
