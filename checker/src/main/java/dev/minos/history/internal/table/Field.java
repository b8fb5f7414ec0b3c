package dev.minos.history.internal.table;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One column of a table: for each record, the {@linkplain Cells code} of a field's content. Instances are for one
 * thread.
 */
public final class Field {
    /** A page is small enough that a table with the most names of fields, each in one record, takes 4 MiB. */
    static final int PAGE_BITS = 10;

    static final int PAGE = 1 << PAGE_BITS;
    private static final int[] EMPTY = new int[PAGE];

    /** The bytes of the words that one field may add to the dictionary. */
    private static final int WORD_BYTES = 2 << 20;

    private final Cells cells;
    private int[][] pages = {};
    /** The pages that this field may write. It shares the others with the field of which it is a copy. */
    private boolean[] isOwn = {};

    /** The page that was written last, and its number. */
    private int[] latest = EMPTY;

    private int latestPage = -1;

    int wordBytes;

    /** The cells of CSV that had spaces around them, as they were written; null if none had. */
    public @Nullable Field untrimmed;

    public Field(Cells cells) {
        this.cells = cells;
    }

    public int code(int record) {
        int page = record >>> PAGE_BITS;
        return page < pages.length ? pages[page][record & PAGE - 1] : Cells.MISSING;
    }

    public boolean has(int record) {
        return code(record) != Cells.MISSING;
    }

    public @Nullable Object get(int record) {
        return cells.get(code(record));
    }

    public void set(int record, int code) {
        if (record >>> PAGE_BITS == latestPage) {
            latest[record & PAGE - 1] = code;
        } else if (code != code(record)) {
            own(record >>> PAGE_BITS)[record & PAGE - 1] = code;
        }
    }

    private int[] own(int page) {
        if (page >= pages.length) {
            int known = pages.length;
            pages = Arrays.copyOf(pages, Math.max(page + 1, 2 * known));
            isOwn = Arrays.copyOf(isOwn, pages.length);
            Arrays.fill(pages, known, pages.length, EMPTY);
        }
        if (!isOwn[page]) {
            pages[page] = pages[page] == EMPTY ? new int[PAGE] : pages[page].clone();
            isOwn[page] = true;
        }
        latestPage = page;
        latest = pages[page];
        return latest;
    }

    public void put(int record, @Nullable Object content) {
        int code = code(record);
        if (code <= Cells.NULL || !Objects.equals(cells.get(code), content)) {
            set(record, cells.of(content, this));
        }
        if (untrimmed != null) {
            untrimmed.remove(record);
        }
    }

    /** Puts a whole number, which must not be negative. */
    public void putWhole(int record, long number) {
        set(record, cells.number(number));
    }

    /** Puts a text, whose bytes must be UTF-8. */
    public void putText(int record, byte[] bytes, int from, int to) {
        set(record, cells.of(Cells.TEXT, bytes, from, to, null, this));
    }

    /** Puts a value in the file's syntax, which the scanner may have parsed already. */
    public void putForm(int record, byte[] bytes, int from, int to, @Nullable Object parsed) {
        set(record, cells.of(Cells.FORM, bytes, from, to, parsed, this));
    }

    /** Takes a record's cell from another field. */
    public void take(int record, Field other) {
        set(record, other.code(record));
        if (untrimmed != null || other.untrimmed != null) {
            untrimmed = untrimmed == null ? new Field(cells) : untrimmed;
            untrimmed.set(record, other.untrimmed == null ? Cells.MISSING : other.untrimmed.code(record));
        }
    }

    public void remove(int record) {
        set(record, Cells.MISSING);
    }

    /** Returns whether one of the first records has the field. */
    public boolean occurs(int records) {
        int record = 0;
        while (record < records && record >>> PAGE_BITS < pages.length && !has(record)) {
            record += pages[record >>> PAGE_BITS] == EMPTY ? PAGE : 1;
        }
        return record < records && has(record);
    }

    /** Returns whether all of the first records have the field. */
    public boolean isComplete(int records) {
        for (int from = 0; from < records; from += PAGE) {
            if (!has(from) || !isComplete(pages[from >>> PAGE_BITS], Math.min(PAGE, records - from))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isComplete(int[] codes, int length) {
        int at = 0;
        while (at < length && codes[at] != Cells.MISSING) {
            at++;
        }
        return at == length;
    }

    /**
     * Returns a copy that takes memory only where it is changed. This field must not be changed while the copy is in
     * use.
     */
    public Field copy() {
        Field copy = new Field(cells);
        copy.pages = pages.clone();
        copy.isOwn = new boolean[pages.length];
        copy.untrimmed = untrimmed == null ? null : untrimmed.copy();
        return copy;
    }

    boolean mayAddWord(int bytes) {
        boolean may = wordBytes < WORD_BYTES;
        wordBytes += may ? bytes : 0;
        return may;
    }

    /** Moves all cells to a field of another dictionary. */
    Field moveTo(Cells other) {
        Field moved = new Field(other);
        moved.pages = pages;
        moved.isOwn = isOwn;
        pages = new int[0][];
        isOwn = new boolean[0];
        latestPage = -1;
        return moved;
    }
}
