package dev.minos.history.internal.format;

import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.block.ScannedInput;
import dev.minos.history.internal.edn.FormScanner;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Table;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for JSON and EDN: puts the fields of a record into a table, if it has the shape that recorders write.
 * Any other record goes to the general parser, which also says what is wrong with it. {@code FastPathProperties} checks
 * that the two agree. Instances are for one thread.
 */
final class RecordScanner extends FormScanner implements ScannedInput.Scanner {
    /** The most fields of a record on the fast path. Wider records are rare. */
    private static final int MOST_FIELDS = 40;

    private final Table table;
    /** The fields that show that a map is no record: the verdict of Jepsen's results, or a list that wraps the history. */
    private final Set<String> reserved;

    /** The fields of the latest records, by position. The next record mostly has the same. */
    private final @Nullable Name[] latest = new Name[MOST_FIELDS];

    /** A field, and the bytes of its name with the one that ends it. {@code start} has up to eight of them, under a mask. */
    private record Name(Field field, byte[] spelling, long start, long mask, boolean isReserved) {}

    /** True if a comma must come before the next record, as in an array of JSON. */
    boolean followsComma;
    /** The line ends in the white space before the latest record. */
    int lineEndsBefore;

    RecordScanner(Syntax syntax, Table table) {
        super(syntax);
        this.table = table;
        reserved = json ? JsonHistoryReader.WRAPPERS : Set.of("valid?");
    }

    @Override
    public int scan(byte[] buffer, int from, int to) {
        reset(buffer, from, to);
        if ((followsComma && !take(',')) || !take('{')) {
            return -1;
        }
        lineEndsBefore = lineEnds;
        for (int position = 0; position < MOST_FIELDS && field(position); position++) {
            if (json && take(',')) {
                continue;
            } else if (take('}')) {
                return at;
            } else if (json) {
                break;
            }
        }
        table.truncate(table.size());
        return -1;
    }

    /** Consumes a name and its content. Returns false if either is unusual. */
    private boolean field(int position) {
        if (skipBlanks() != (json ? '"' : ':')) {
            return false;
        }
        Name name = latest[position];
        if (name == null || !skip(name)) {
            name = name();
            latest[position] = name;
        }
        if (name == null || (json && !take(':'))) {
            return false;
        }
        int first = skipBlanks();
        return !(name.isReserved && (!json || first == '[')) && put(name.field, first);
    }

    /** Consumes the name if it is next. */
    private boolean skip(Name name) {
        int from = at + 1;
        int length = name.spelling.length;
        boolean isNext = from + length <= end
                && (length <= 8 && from + 8 <= end
                        ? (ByteSearch.word(bytes, from) & name.mask) == name.start
                        : ByteSearch.equal(name.spelling, 0, bytes, from, length));
        at += isNext ? length + (json ? 1 : 0) : 0;
        return isNext;
    }

    /** Consumes any name and returns it, or null if it is unusual. */
    private @Nullable Name name() {
        int from = at + 1;
        int to = !json ? skipKeyword() : skipString() ? at - 1 : end;
        if (to == end) {
            return null;
        }
        String text = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
        int known = Math.min(8, to + 1 - from);
        return new Name(
                table.field(text),
                Arrays.copyOfRange(bytes, from, to + 1),
                ByteSearch.word(bytes, from, known),
                -1L >>> 64 - 8 * known,
                reserved.contains(text));
    }

    private boolean put(Field field, int first) {
        int from = at;
        if (first >= '0' && first <= '9') {
            long number = whole();
            field.putWhole(table.size(), Math.max(0, number));
            return number != NO_NUMBER && endsToken();
        } else if (first == '"' && skipString()) {
            field.putText(table.size(), bytes, from + 1, at - 1);
            return true;
        } else if (first == ':' && !json) {
            field.putForm(table.size(), bytes, from, skipKeyword(), null);
            return true;
        }
        Object value = value();
        if (value == null) {
            field.set(table.size(), Cells.NULL);
        } else if (value != UNUSUAL) {
            field.putForm(table.size(), bytes, from, at, value);
        }
        return value != UNUSUAL;
    }
}
