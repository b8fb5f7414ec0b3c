package dev.minos.history.internal.format;

import dev.minos.history.internal.block.ScannedInput;
import dev.minos.history.internal.edn.FormScanner;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The fast path for JSON and EDN: puts the fields of a record into a table, if it has the shape that recorders write. Any other
 * goes to the general parser, which also says what is wrong with it. {@code FastPathProperties} holds that they agree. One thread.
 */
final class RecordScanner extends FormScanner implements ScannedInput.Scanner {
    /** Wider records are rare. */
    private static final int MOST_FIELDS = 40;

    private final Table table;
    /** The fields that show that a map is no record: the verdict of Jepsen's results, or a list that wraps the history. */
    private final List<Field> reserved;

    /** Whether a comma must come first, as in an array of JSON. */
    boolean followsComma;
    /** The line ends in the white space before the latest record. */
    int lineEndsBefore;

    RecordScanner(Syntax syntax, Table table) {
        super(syntax);
        this.table = table;
        reserved = new ArrayList<>();
        for (String name : json ? JsonHistoryReader.WRAPPERS : Set.of("valid?")) {
            reserved.add(table.field(name));
        }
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

    /** Consumes a name and its content; false if either is unusual. */
    private boolean field(int position) {
        boolean hasName = skipBlanks() == (json ? '"' : ':');
        int from = at + 1;
        if (!hasName || (json && !skipString())) {
            return false;
        }
        Field field = table.field(position, bytes, from, json ? at - 1 : skipKeyword());
        if (json && !take(':')) {
            return false;
        }
        int first = skipBlanks();
        return !(json ? first == '[' && reserved.contains(field) : field == reserved.get(0)) && put(field, first);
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
