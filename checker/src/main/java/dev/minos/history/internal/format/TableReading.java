package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.rows.Padding;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.rows.RowFiles;
import dev.minos.history.internal.rows.Rows;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * One reading of a table: applies the rules of {@code --field}, and turns the rows or events into operations. An
 * instance has one caller.
 *
 * <p>Events that need no sorting can become operations batch by batch. So a large file of them is not kept, which would
 * double the memory, unless it has fields about which a doubt will ask. A second thread interprets each batch while the
 * syntax fills the next.
 */
final class TableReading {
    private static final int RECORDS_ALWAYS_KEPT = 1 << 15;
    private static final int BYTES_ALWAYS_KEPT = 2 << 20;
    private static final int MOST_BYTES_KEPT = 32 << 20;

    private final Format format;
    private final ReadOptions options;
    private final FieldMapping mapping;
    private final JepsenEvents events;
    private final boolean isJoined;
    private @Nullable Boolean isOfRows;
    /** How many records have become operations and left the table. */
    private int streamed;

    /** The work on the latest batch, which owns {@link #mapping} and {@link #events} until it is done. */
    private CompletableFuture<?> interpreting = CompletableFuture.completedFuture(null);

    TableReading(Format format, ReadOptions options, FieldMapping mapping, boolean isJoined) {
        this.format = format;
        this.options = options;
        this.mapping = mapping;
        this.isJoined = isJoined;
        events =
                new JepsenEvents(options, format, !isJoined && mapping.has("expected"), isJoined || mapping.hasRules());
        if (mapping.has("key")) {
            events.acceptKeysOfCompletions();
        }
    }

    /** Empties the table, which a syntax is filling, if it should not be kept. */
    void stream(Table table) {
        if (streamed == 0) {
            boolean isSmall = table.size() < RECORDS_ALWAYS_KEPT && table.bytes() < BYTES_ALWAYS_KEPT;
            if (isSmall || mapping.has("order") || isOfRows(table)) {
                return;
            } else if (table.bytes() < MOST_BYTES_KEPT && hasOtherFields(table)) {
                return;
            }
        }
        Table batch = table.takeRecords();
        int first = streamed;
        streamed += batch.size();
        awaitBatch();
        interpreting = CompletableFuture.runAsync(
                () -> addEvents(batch, first), task -> new Thread(task, "minos-reader").start());
    }

    /** Throws what the latest batch threw, once. */
    private void awaitBatch() {
        try {
            interpreting.join();
        } catch (CompletionException e) {
            interpreting = CompletableFuture.completedFuture(null);
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    boolean hasStreamed() {
        return streamed > 0;
    }

    private boolean hasOtherFields(Table table) {
        return table.copy(RECORDS_ALWAYS_KEPT).names().stream()
                .anyMatch(name -> !JepsenEvents.isField(name) && !mapping.names(name));
    }

    /** Returns whether the table has rows rather than events. The first record decides. */
    private boolean isOfRows(Table table) {
        if (isOfRows == null) {
            isOfRows = format == Format.CSV
                    || (format == Format.JSON
                            && table.size() > 0
                            && JsonHistoryReader.isRow(
                                    mapping.forSample().apply(table.copy(1)).record(0)));
        }
        return isOfRows;
    }

    private void addEvents(Table table, int first) {
        EventRecords records = new EventRecords(mapping.apply(table), format);
        for (int record = 0; record < table.size(); record++) {
            JepsenEvents.Raw raw = records.get(record);
            raw.record = first + record;
            requireType(raw.type, raw.line);
            events.add(raw);
        }
    }

    private void requireType(@Nullable Object type, long line) {
        if (type == null && format == Format.JSON) {
            throw new BadInput(
                    line, "expected a field \"type\" (an event), or \"start\" and \"end\" (a whole operation)");
        }
    }

    /** Turns the records that are left into a history; refuses them with a {@link BadInput}. */
    HistoryDraft finish(FileTable read) throws HistoryFormatException {
        awaitBatch();
        Table table = read.table();
        isOfRows = read.files().isEmpty() ? Boolean.FALSE : isOfRows;
        boolean isSorted = isJoined || mapping.has("order");
        if (!isSorted && !isOfRows(table)) {
            addEvents(table, streamed); // A mistake in an event is reported before a later one in the syntax.
        }
        if (read.refusal() != null) {
            throw read.refusal();
        }
        Sources sources = new Sources(
                read.sources().files(),
                new HashSet<>(),
                new ArrayList<>(read.sources().tears()));
        List<String> notes = new ArrayList<>(read.notes());
        HistoryDraft draft;
        if (isOfRows(table)) {
            draft = rows(new RowFiles(new Rows(mapping.apply(table)), read.files()), read, sources, notes);
        } else {
            if (isSorted) {
                sort(read, sources, notes);
            } else {
                notes.forEach(events.draft()::note);
                notes.clear();
            }
            draft = events.build();
        }
        if (format == Format.JSONL && options.keys() == ReadOptions.Keys.INDEPENDENT && !events.hasKeysInValues()) {
            draft.note("--independent has no effect on this format, whose operations have a key field");
        }
        draft.columns.sources = sources;
        mapping.finish(draft);
        if (isJoined) {
            draft.note("joined by their times, which must come from one clock: "
                    + String.join(", ", sources.files().values()));
        }
        notes.forEach(draft::note);
        return draft;
    }

    private void sort(FileTable read, Sources sources, List<String> notes) {
        EventRecords records = new EventRecords(mapping.apply(read.table()), format);
        for (int record = 0; !isJoined && record < read.table().size(); record++) {
            requireType(records.type(record), read.table().line(record));
        }
        SortedEvents sorted = new SortedEvents(records);
        if (isJoined && sorted.join(read.files(), sources, !mapping.has("order"))) {
            notes.add("a process whose number an earlier file uses has a new number");
        }
        sorted.replay(events);
    }

    private HistoryDraft rows(RowFiles files, FileTable read, Sources sources, List<String> notes) {
        Padding.restore(files);
        List<String> ofFiles = new ArrayList<>();
        for (int file = 0; file < files.size(); file++) {
            List<Row> rows = files.rowsOf(file);
            if (files.kinds().stream().anyMatch(row -> !row.header().ignored().isEmpty()) && isJoined) {
                OutcomeWords.refuseIgnoredColumn(rows);
            }
            files.requireColumns(file);
            long last = rows.isEmpty() ? 0 : rows.get(rows.size() - 1).line();
            if (file > 0 && files.unitExponent(file) != files.unitExponent(0)) {
                throw new BadInput(
                        sources.start(last) + 1,
                        "the times have another unit than in the files before; use one for all");
            }
            String prefix = isJoined ? sources.place(last).file() + ": " : "";
            read.files().get(file).notes().forEach(note -> ofFiles.add(prefix + note));
            if (files.mayBeCut(file)) {
                String tear = (isJoined ? sources.place(last) : "line " + last)
                        + " is torn (it has no line end) and may be cut short";
                sources.tears().add(new Sources.Tear(last, tear, true));
                notes.addAll(isJoined ? List.of(tear) : List.of());
            }
        }
        sources.tears().sort(Comparator.comparingLong(Sources.Tear::line));
        return RowHistory.of(files, options, mapping, ofFiles);
    }
}
