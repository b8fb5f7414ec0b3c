package dev.minos.history.internal.format;

import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.HistoryDraft;
import java.util.Arrays;

/** Makes the indexes of a file's invocations unique, since counterexamples identify operations by them. */
final class Indexes {
    private Indexes() {}

    /** Numbers all events by position if an index repeats, as in files that were concatenated or edited. */
    static void repair(HistoryDraft history) {
        Columns columns = history.columns;
        boolean ascending = true;
        for (int i = 1; i < columns.size && ascending; i++) {
            ascending = index(columns, i - 1) < index(columns, i);
        }
        if (ascending) {
            return;
        }
        int[] sorted = new int[columns.size];
        Arrays.setAll(sorted, i -> index(columns, i));
        Arrays.sort(sorted);
        for (int i = 1; i < sorted.length; i++) {
            if (sorted[i - 1] == sorted[i]) {
                renumber(history, "index " + sorted[i] + " is not unique");
                return;
            }
        }
    }

    static void renumber(HistoryDraft history, String reason) {
        for (int i = 0; i < history.columns.size; i++) {
            history.columns.invokedIndexShift.set(i, 0);
        }
        history.note(reason + ", so events are numbered by their position in the file, from 0");
    }

    private static int index(Columns columns, int row) {
        return columns.invoked.get(row) + columns.invokedIndexShift.get(row);
    }
}
