package dev.minos.history.internal.table;

import dev.minos.history.internal.block.ByteCursor;
import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.column.LongIntMap;
import dev.minos.history.internal.column.ValueCodec;
import dev.minos.history.internal.column.ValueTable;
import dev.minos.history.internal.edn.FormScanner;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The dictionary of a table, which gives each content an int code. Instances are for one thread.
 *
 * <p>A word is a content that all its cells share, so that its {@link Meanings meaning} is decided once. Words have the
 * codes from 0. Each field may add only so many, because its contents may never repeat. A negative code is a whole
 * number, or the number of an entry that belongs to one cell.
 */
public final class Cells {
    /** The code of a field that the record does not have. */
    public static final int MISSING = 0;

    public static final int NULL = 1;
    public static final long NOT_WHOLE = -1;

    /** The kinds of entries that are no number: UTF-8, a value in the file's syntax, and an object. */
    static final int TEXT = 0;

    static final int FORM = 1;
    private static final int OBJECT = 2;

    /** The numbers below this one are words. */
    private static final int SMALL_NUMBERS = 1 << 10;

    private static final int FIRST_WORD = NULL + 1 + SMALL_NUMBERS;
    private static final int FIRST_ENTRY = 1 << 30;
    private static final int BYTES_OF_A_WORD = 32;
    private static final int ENTRY_BITS = 12;
    private static final int ENTRY_MASK = (1 << ENTRY_BITS) - 1;
    /** The size of a page of spellings. As a length, it stands for a spelling that has an array of its own. */
    private static final int PAGE = (1 << 15) - 1;

    /** The scanner that parses a form again; null for CSV. */
    private final @Nullable FormScanner forms;

    private final ByteCursor.@Nullable Syntax syntax;

    private @Nullable Object[] words = new Object[2 * FIRST_WORD];
    private byte[][] spellings = {};
    private int wordCount = FIRST_WORD;
    /** The codes of the words, by the {@link #key} of their spellings. */
    private LongIntMap spelled = new LongIntMap();

    private final Map<Object, Integer> unspelled = new HashMap<>();

    /**
     * The entries. Each is a whole number, or the complement of a place: an index in {@link #held}, an offset, a length
     * and a kind.
     */
    private long[][] entries = new long[1][];

    private int entryCount;
    private List<Object> held = new ArrayList<>();
    private int page;
    private int filled = PAGE;

    /** About how many bytes the words and the entries take. */
    long wordBytes;

    long entryBytes;

    /**
     * Creates an empty dictionary. Without a syntax, the cells are those of CSV: texts, among which digits are a
     * number.
     */
    public Cells(ByteCursor.@Nullable Syntax syntax) {
        this.syntax = syntax;
        forms = syntax == null ? null : new FormScanner(syntax);
    }

    public boolean areTexts() {
        return forms == null;
    }

    /** Returns whether the field is missing or null. */
    public static boolean isNull(int code) {
        return code == MISSING || code == NULL;
    }

    /** Returns the content of a code. A whole number is returned as a long. */
    public @Nullable Object get(int code) {
        if (code >= FIRST_WORD) {
            return words[code];
        }
        long whole = whole(code);
        if (whole != NOT_WHOLE) {
            return whole;
        }
        return code >= 0 ? null : unpack(~entry(code));
    }

    /** Returns the content if it is a whole number from 0, and otherwise {@link #NOT_WHOLE}. */
    public long whole(int code) {
        if (code >= 0) {
            return code > NULL && code < FIRST_WORD ? code - NULL - 1 : NOT_WHOLE;
        }
        return ~code < FIRST_ENTRY ? ~code : Math.max(NOT_WHOLE, entry(code));
    }

    /** Returns the first code that no word has yet. */
    int wordCount() {
        return wordCount;
    }

    int number(long whole) {
        return whole < SMALL_NUMBERS ? (int) whole + NULL + 1 : whole < FIRST_ENTRY ? ~(int) whole : addEntry(whole);
    }

    /** Returns the code of a content that no scanner has read. */
    int of(@Nullable Object content, Field field) {
        if (content == null) {
            return NULL;
        } else if (content instanceof Long number && number >= 0) {
            return number(number);
        }
        boolean isScalar = !(content instanceof Map || content instanceof Collection);
        Integer known = isScalar ? unspelled.get(content) : null;
        if (known != null) {
            return known;
        }
        int length = content instanceof String text ? text.length() : 0;
        if (isScalar && field.mayAddWord(BYTES_OF_A_WORD + length)) {
            unspelled.put(content, wordCount);
            return addWord(content, length);
        } else if (content instanceof String text && ValueCodec.isWellFormed(text)) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return pack(TEXT, bytes, 0, bytes.length);
        }
        entryBytes += BYTES_OF_A_WORD * (content instanceof Collection<?> many ? 2L + many.size() : 2);
        return hold(content, 0, OBJECT);
    }

    /** Returns the code of a text or a form. If the scanner has parsed the form already, that is not done again. */
    int of(int kind, byte[] bytes, int from, int to, @Nullable Object parsed, Field field) {
        long key = key(kind, bytes, from, to);
        int code = spelled.get(key);
        if (code != LongIntMap.ABSENT && (key > 0 || spells(code, bytes, from, to))) {
            return code;
        } else if (code != LongIntMap.ABSENT || !field.mayAddWord(BYTES_OF_A_WORD + to - from)) {
            return pack(kind, bytes, from, to);
        }
        code = addWord(parsed == null ? parse(kind, bytes, from, to) : parsed, to - from);
        if (key < 0) {
            spellings = code < spellings.length ? spellings : Arrays.copyOf(spellings, words.length);
            spellings[code] = Arrays.copyOfRange(bytes, from, to);
        }
        spelled.put(key, code);
        return code;
    }

    /**
     * Returns the key of a spelling. A short spelling is its own key, which is positive. The key of a longer one is its
     * hash, and negative.
     */
    private static long key(int kind, byte[] bytes, int from, int to) {
        if (to - from > 7) {
            return Long.MIN_VALUE
                    | (long) kind << 32
                    | Integer.toUnsignedLong(ValueTable.hash((byte) 0, bytes, from, to));
        }
        long key = 2 | kind;
        for (int at = from; at < to; at++) {
            key = key << 8 | bytes[at] & 0xff;
        }
        return key;
    }

    private boolean spells(int code, byte[] bytes, int from, int to) {
        return spellings[code].length == to - from && ByteSearch.equal(spellings[code], 0, bytes, from, to - from);
    }

    private int addWord(@Nullable Object content, int length) {
        if (wordCount == words.length) {
            words = Arrays.copyOf(words, 2 * wordCount);
        }
        wordBytes += BYTES_OF_A_WORD + length;
        words[wordCount] = content;
        return wordCount++;
    }

    private int pack(int kind, byte[] bytes, int from, int to) {
        int length = to - from;
        entryBytes += length;
        if (length > PAGE / 8) {
            return hold(Arrays.copyOfRange(bytes, from, to), PAGE, kind);
        } else if (filled + length >= PAGE) {
            page = held.size();
            held.add(new byte[PAGE]);
            filled = 0;
        }
        System.arraycopy(bytes, from, held.get(page), filled, length);
        filled += length;
        return addEntry(~((long) page << 32 | (long) (filled - length) << 17 | (long) length << 2 | kind));
    }

    private int hold(Object object, long length, int kind) {
        held.add(object);
        return addEntry(~((held.size() - 1L) << 32 | length << 2 | kind));
    }

    private @Nullable Object unpack(long place) {
        Object object = held.get((int) (place >>> 32));
        int kind = (int) place & 3;
        if (kind == OBJECT) {
            return object;
        }
        byte[] bytes = (byte[]) object;
        int from = (int) place >>> 17;
        int length = (int) place >>> 2 & PAGE;
        return parse(kind, bytes, from, length == PAGE ? bytes.length : from + length);
    }

    private @Nullable Object parse(int kind, byte[] bytes, int from, int to) {
        if (forms == null || kind == TEXT) {
            return new String(bytes, from, to - from, StandardCharsets.UTF_8);
        }
        forms.reset(bytes, from, to);
        return forms.value();
    }

    private int addEntry(long entry) {
        int number = entryCount >>> ENTRY_BITS;
        if ((entryCount & ENTRY_MASK) == 0) {
            entries = number < entries.length ? entries : Arrays.copyOf(entries, 2 * number);
            entries[number] = new long[1 << ENTRY_BITS];
        }
        entries[number][entryCount & ENTRY_MASK] = entry;
        return ~Math.addExact(FIRST_ENTRY, entryCount++);
    }

    private long entry(int code) {
        int position = ~code - FIRST_ENTRY;
        return entries[position >>> ENTRY_BITS][position & ENTRY_MASK];
    }

    /** Moves the entries to a dictionary that has the same words, and that another thread may use. */
    Cells takeEntries() {
        Cells taken = new Cells(syntax);
        taken.words = Arrays.copyOf(words, wordCount + 1);
        taken.wordCount = wordCount;
        taken.entries = entries;
        taken.entryCount = entryCount;
        taken.held = held;
        entries = new long[1][];
        held = new ArrayList<>();
        entryCount = 0;
        entryBytes = 0;
        filled = PAGE;
        return taken;
    }

    void clearWords() {
        Arrays.fill(words, null);
        Arrays.fill(spellings, null);
        spelled = new LongIntMap();
        unspelled.clear();
        wordCount = FIRST_WORD;
        wordBytes = 0;
    }
}
