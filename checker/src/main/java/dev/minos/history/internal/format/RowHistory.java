package dev.minos.history.internal.format;

import dev.minos.history.History;
import dev.minos.history.ReadOptions;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.HistoryDraft.Trait;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.rows.ClientOrder;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.ProcessNumbers;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.rows.RowFiles;
import dev.minos.history.internal.rows.Rows;
import dev.minos.history.internal.rows.TimeOrder;
import dev.minos.history.internal.rows.Timeline;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Meanings;
import dev.minos.history.internal.table.RecordGroups;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Turns operations with start and end times into a history of events. Unlike in a file of events, a process may go on after an
 * indeterminate operation, and its operations may overlap. One thread, one table.
 *
 * <p>Rows that differ only in their process, key and times mean the same. {@link RowMeanings} interprets the first of them, and
 * the others repeat its numbers.
 */
final class RowHistory {
    /** The number of a key whose meaning depends on the rest of its row. */
    private static final int UNDECIDED = -2;

    private final HistoryDraft to = new HistoryDraft();
    private final Columns columns = to.columns;
    private final RowFiles files;
    private final Rows rows;
    private final Timeline timeline;
    private final ProcessNumbers processes;
    private final RowMeanings meanings;
    private final boolean usesKeys;
    private final Meanings<Integer> keys;
    private final boolean hasRowPerLine;

    private final RecordGroups alike;
    /** For each group, an operation that has its invocation and one that has its response, from 1; 0 while there is none. */
    private final int[] invokedLike;

    private final int[] completedLike;
    /** For each row the number of its operation; -1 for the nemesis. */
    private final int[] operations;

    private RowHistory(RowFiles files, ReadOptions reading, FieldMapping mapping) {
        this.files = files;
        rows = files.rows();
        timeline = new Timeline(files, reading.timeUnit(), mapping.has("duration"));
        processes = new ProcessNumbers(rows);
        alike = files.groups();
        rows.split(
                alike,
                Column.MODE,
                Column.NODE,
                Column.ACTUAL,
                Column.EXPECTED,
                Column.NEW,
                Column.RESULT,
                Column.VALUE);
        rows.table().names().stream()
                .filter(RowMeanings::isVersion)
                .map(rows.table()::field)
                .forEach(alike::split);
        if (rows.table().marks.occurs(rows.size())) {
            alike.split(rows.table().marks);
        }
        if (processes.hasNemesis()) {
            alike.split(r -> Math.min(0, processes.of(r)));
        }
        meanings = new RowMeanings(files, rows.firsts(alike), reading.keys(), to);
        usesKeys = reading.keys() != ReadOptions.Keys.SINGLE;
        keys = new Meanings<>(rows.table().cells(), this::key);
        hasRowPerLine = hasRowPerLine(rows.table());
        invokedLike = new int[alike.size()];
        completedLike = new int[alike.size()];
        operations = new int[rows.size()];
        Arrays.fill(operations, -1);
    }

    static HistoryDraft of(RowFiles files, ReadOptions reading, FieldMapping mapping, List<String> notes) {
        String ignored = RowFiles.ignored(files.rows().headers().stream());
        if (!ignored.isEmpty()) {
            OutcomeWords.refuseIgnoredColumn(files.rows());
        }
        RowHistory history = new RowHistory(files, reading, mapping);
        notes.forEach(history.to::note);

        if (!ignored.isEmpty()) {
            history.to.note(HistoryFile.IGNORED_COLUMNS + ignored);
        }
        history.build();
        history.addNotes();
        return history.to;
    }

    private static boolean hasRowPerLine(Table table) {
        int r = 1;
        while (r < table.size() && table.line(r) > table.line(r - 1)) {
            r++;
        }
        return r >= table.size();
    }

    private int key(@Nullable Object content) {
        Object key = rows.isCsv() ? CsvCells.typedCell(content) : content;
        return key == null ? History.NONE : key instanceof List && rows.isCsv() ? UNDECIDED : to.keys.intern(key);
    }

    private void build() {
        to.traits.addAll(List.of(Trait.ROWS, Trait.ANY_SPELLING));
        if (processes.isEmpty()) {
            to.traits.add(Trait.NO_PROCESSES);
        }
        columns.expect(rows.size());
        TimeOrder order = timeline.order(processes);
        columns.hasLines = order.events().length > 0;
        for (int event : order.events()) {
            add(event);
        }
        for (int r = 0; columns.events < 2 * columns.size && r < rows.size(); r++) {
            if (timeline.hasEnd(r) || operations[r] < 0) {
                continue;
            }
            if (meanings.mayHaveFailed(rows.get(r))) {
                add(2 * r + 1);
            } else {
                meanings.leaveOpen(operations[r], rows.get(r));
            }
        }
        columns.ties = ClientOrder.of(files, processes, order, columns, operations);
    }

    private void add(int event) {
        try {
            if (event % 2 == 0) {
                invoke(event / 2);
            } else {
                complete(event / 2);
            }
        } catch (IllegalArgumentException e) {
            throw new BadInput(rows.table().line(event / 2), String.valueOf(e.getMessage()));
        }
    }

    private void invoke(int r) {
        int op = columns.size++;
        int position = columns.events++;
        int line = (int) rows.table().line(r);
        operations[r] = op;
        columns.invoked.set(op, position);
        columns.invokedLineShift.set(op, line - position);
        columns.invokedRecordShift.set(op, r - position);
        columns.invokedIndexShift.set(op, (hasRowPerLine ? line : r) - position);
        columns.invokedNanos.set(op, timeline.nanos(2 * r));
        columns.process.set(op, processes.of(r));

        int like = invokedLike[alike.of(r)] - 1;
        int cell = usesKeys && like >= 0 ? rows.code(r, Column.KEY) : Cells.MISSING;
        int key = cell == Cells.MISSING ? History.NONE : keys.of(cell);
        if (like < 0 || key == UNDECIDED) {
            meanings.invoke(op, rows.get(r));
            invokedLike[alike.of(r)] = op + 1;
        } else {
            columns.repeatInvocation(like, op);
            if (cell != Cells.MISSING) {
                columns.key.set(op, key);
            }
        }
    }

    private void complete(int r) {
        int op = operations[r];
        int position = columns.events++;
        columns.ended.set(op, position);
        columns.endedLineShift.set(op, (int) rows.table().line(r) - position);
        columns.endedRecordShift.set(op, r - position);
        columns.completedNanos.set(op, timeline.nanos(2 * r + 1));

        // The rows without an end come last, so none that has one repeats their responses.
        int like = timeline.hasEnd(r) ? completedLike[alike.of(r)] - 1 : -1;
        if (like < 0) {
            meanings.complete(op, rows.get(r), timeline.hasEnd(r));
            completedLike[alike.of(r)] = op + 1;
        } else {
            columns.repeatResponse(like, op);
        }
    }

    private void addNotes() {
        long unstated =
                rows.has(Column.ERROR) ? count(row -> row.text(Column.OUTCOME) == null && row.error() != null) : 0;
        if (unstated > 0) {
            to.note("rows with an error and no outcome are indeterminate: " + unstated + " of " + rows.size());
        }
        long skipped = processes.hasNemesis()
                ? count(row -> operations[row.record()] < 0 && Functions.isKnown(row.word(Column.F)))
                : 0;
        if (skipped > 0) {
            to.note("operations of the process nemesis are skipped: " + skipped + " of " + rows.size());
        }
        List<String> functions =
                to.functions.all().stream().map(Functions::standard).toList();
        if (!to.traits.contains(Trait.OUTPUTS) && !Functions.KNOWN.containsAll(functions)) {
            noteAmbiguous(functions);
        }
        String numbering = processes.note();
        if (numbering != null) {
            to.note(numbering);
        }
    }

    private void noteAmbiguous(List<String> functions) {
        WordCounts ambiguous = new WordCounts();
        for (int op = 0; op < columns.size; op++) {
            String f = functions.get(columns.f.get(op));
            if (columns.result.get(op) != Values.NULL && !Functions.KNOWN.contains(f)) {
                ambiguous.add(f);
            }
        }
        if (!ambiguous.isEmpty()) {
            to.note("the rows have no output, so the value is both the argument and the result of " + ambiguous);
        }
    }

    private long count(Predicate<Row> test) {
        int[] counts = alike.counts();
        return IntStream.range(0, counts.length)
                .filter(group -> test.test(rows.get(alike.first(group))))
                .mapToLong(group -> counts[group])
                .sum();
    }
}
