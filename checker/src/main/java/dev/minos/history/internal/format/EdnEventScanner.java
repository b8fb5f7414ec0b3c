package dev.minos.history.internal.format;

import dev.minos.history.internal.block.ScannedInput;
import dev.minos.history.internal.edn.EdnScanner;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Table;

/**
 * The fast path of {@link EdnHistoryReader}: puts the fields of a map into a table, if it has keywords as keys and common forms
 * as values. {@code FastPathProperties} holds it to the general path. One thread.
 */
final class EdnEventScanner implements ScannedInput.Scanner {
    private final EdnScanner edn = new EdnScanner();
    private final Table table;
    private final Field ofResults;

    /** The line ends in the white space before the latest map. */
    int lineEndsBefore;

    EdnEventScanner(Table table) {
        this.table = table;
        ofResults = table.field("valid?");
    }

    static Cells.Syntax syntax() {
        EdnScanner edn = new EdnScanner();
        return (bytes, from, to) -> {
            edn.reset(bytes, from, to);
            return edn.value();
        };
    }

    /** The line ends before and within the latest map. */
    int lineEnds() {
        return edn.lineEnds();
    }

    @Override
    public int scan(byte[] bytes, int from, int to) {
        edn.reset(bytes, from, to);
        if (edn.skipToForm() != '{') {
            return -1;
        }
        edn.skipBracket();
        lineEndsBefore = edn.lineEnds();
        boolean isUsual = edn.skipToForm() == ':';
        for (int position = 0; isUsual && edn.skipToForm() == ':'; position++) {
            int name = edn.position() + 1;
            Field field = table.field(position, bytes, name, edn.skipKeyword());
            isUsual = field != ofResults && position < JsonScanner.MOST_FIELDS && put(field, bytes);
        }
        if (isUsual && edn.skipToForm() == '}') {
            return edn.position() + 1;
        }
        table.truncate(table.size());
        return -1;
    }

    private boolean put(Field field, byte[] bytes) {
        int first = edn.skipToForm();
        int from = edn.position();
        long number = first >= '0' && first <= '9' ? edn.whole() : EdnScanner.NO_NUMBER;
        if (number != EdnScanner.NO_NUMBER) {
            field.putWhole(table.size(), number);
        } else if (first == ':') {
            field.putForm(table.size(), bytes, from, edn.skipKeyword(), null);
        } else if (first == '"' && edn.skipString()) {
            field.putText(table.size(), bytes, from + 1, edn.position() - 1);
        } else {
            Object form = edn.value();
            if (form == EdnScanner.UNUSUAL) {
                return false;
            } else if (form == null) {
                field.set(table.size(), Cells.NULL);
            } else {
                field.putForm(table.size(), bytes, from, edn.position(), form);
            }
        }
        return true;
    }
}
