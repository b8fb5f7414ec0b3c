package dev.minos.history.internal.rows;

import java.util.ArrayList;
import java.util.List;

/**
 * Tells the spaces that belong to appended texts from those that lay out a CSV file. Trimmed, the appends of {@code "a "}
 * and {@code "b "} would not spell the text that a read returns. One thread, one file.
 */
final class Padding {
    private record Trimmed(Row row, int position, int original) {}

    private final List<Trimmed> values = new ArrayList<>();
    private boolean isLayout;

    static boolean is(char c) {
        return (c <= ' ' || c > '~') && (Character.isWhitespace(c) || Character.isSpaceChar(c) || c == '\uFEFF');
    }

    /** The codes of the cells without the padding around their texts; those that have none stay the same. */
    static int[] trimmed(Cells cells, int[] codes) {
        int[] trimmed = codes.clone();
        for (int at = 0; at < codes.length; at++) {
            if (cells.whole(codes[at]) == Cells.NOT_WHOLE && cells.content(codes[at]) instanceof String text) {
                String inner = trimmed(text);
                trimmed[at] = inner.length() == text.length() ? codes[at] : cells.add(inner);
            }
        }
        return trimmed;
    }

    private static String trimmed(String cell) {
        int from = 0;
        int to = cell.length();
        while (from < to && is(cell.charAt(from))) {
            from++;
        }
        while (from < to && is(cell.charAt(to - 1))) {
            to--;
        }
        return cell.substring(from, to);
    }

    /** The row has the trimmed cells of {@code original}. */
    void add(Row row, int[] original) {
        for (int at = 0; at < original.length && !isLayout; at++) {
            if (original[at] == row.code(at)) {
                continue;
            }
            isLayout = at != row.header().position(Column.VALUE)
                    && at != row.header().position(Column.RESULT);
            values.add(new Trimmed(row, at, original[at]));
        }
    }

    /** Gives the values of a table with appends their spaces back, unless other cells have spaces too. */
    void restore(Table table) {
        if (!isLayout && !values.isEmpty() && table.hasAppends()) {
            values.forEach(value -> value.row().replace(value.position(), value.original()));
        }
    }
}
