package dev.minos.history.internal.rows;

import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Tells the spaces that belong to appended texts from those that lay out a CSV file. Trimmed, the appends of {@code "a "}
 * and {@code "b "} would not spell the text that a read returns.
 */
public final class Padding {
    private Padding() {}

    private static boolean is(char c) {
        return (c <= ' ' || c > '~') && (Character.isWhitespace(c) || Character.isSpaceChar(c) || c == '\uFEFF');
    }

    static String trimmed(String cell) {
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

    /** Gives the values of a table with appends their spaces back, unless other cells have spaces too. */
    public static void restore(RowFiles files) {
        Table table = files.rows().table();
        List<String> padded = table.cells().areTexts() && files.hasAppends() ? table.names() : new ArrayList<>();
        padded.removeIf(name -> table.field(name).untrimmed == null);
        if (files.rows().headers().stream()
                .anyMatch(header -> padded.stream().anyMatch(name -> isLayout(header, name)))) {
            return;
        }
        for (String name : padded) {
            Field field = table.field(name);
            Field untrimmed = Objects.requireNonNull(field.untrimmed);
            for (int record = 0; record < table.size(); record++) {
                field.set(record, untrimmed.has(record) ? untrimmed.code(record) : field.code(record));
            }
        }
    }

    private static boolean isLayout(Header header, String padded) {
        return header.names().contains(padded)
                && !padded.equals(header.name(Column.VALUE))
                && !padded.equals(header.name(Column.RESULT));
    }
}
