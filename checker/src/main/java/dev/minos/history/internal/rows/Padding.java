package dev.minos.history.internal.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tells the spaces that belong to appended texts from those that lay out a CSV file. Trimmed, the appends of {@code "a "}
 * and {@code "b "} would not spell the text that a read returns. One thread, one file.
 */
final class Padding {
    private record Trimmed(Row row, int position, @Nullable Object original) {}

    private final List<Trimmed> values = new ArrayList<>();
    private boolean isLayout;

    /** The row has the trimmed cells of {@code original}. */
    void add(Row row, List<?> original) {
        for (int at = 0; at < original.size() && !isLayout; at++) {
            if (Objects.equals(original.get(at), row.cells().get(at))) {
                continue;
            }
            isLayout = at != row.header().position(Column.VALUE)
                    && at != row.header().position(Column.RESULT);
            values.add(new Trimmed(row, at, original.get(at)));
        }
    }

    /** Gives the values of a table with appends their spaces back, unless other cells have spaces too. */
    void restore(Table table) {
        if (!isLayout && !values.isEmpty() && table.hasAppends()) {
            values.forEach(value -> value.row().cells().set(value.position(), value.original()));
        }
    }
}
