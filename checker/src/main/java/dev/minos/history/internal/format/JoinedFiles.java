package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.rows.Table;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.TextInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads several files as one history that is ordered by time. Lines are counted on from file to file. One thread. */
final class JoinedFiles {
    private final HistoryFile source;
    private final FieldMapping mapping;
    private final Format format;
    private final JepsenEvents events;
    /** Each file by the number of lines before it. */
    private final NavigableMap<Long, Path> files = new TreeMap<>();

    private final Set<Long> processes = new HashSet<>();
    private @Nullable Table table;
    private @Nullable Boolean ofRows;
    private @Nullable Boolean hasNumericTimes;
    private boolean isRenumbered;
    private long lines;

    JoinedFiles(HistoryFile source, FieldMapping mapping) throws IOException {
        this.source = source;
        this.mapping = mapping;
        format = syntax(source);
        events = new JepsenEvents(
                source.options(),
                format == Format.JEPSEN_EDN
                        ? JepsenEvents.KeyField.MAYBE_THE_TESTS_OWN
                        : JepsenEvents.KeyField.ALWAYS_THE_KEY,
                new FieldMapping(List.of("order=time"), source.options().keys()));
    }

    private static Format syntax(HistoryFile part) throws IOException {
        Format format = part.format();
        return format == Format.JSONL ? Format.JSON : format;
    }

    HistoryDraft read(Consumer<HistoryDraft> interpret) throws IOException {
        for (HistoryFile part : source.parts()) {
            try {
                add(part);
            } catch (BadInput e) {
                throw new HistoryFormatException(part.file().toString(), e.line(), String.valueOf(e.getMessage()));
            }
        }
        try {
            HistoryDraft draft = build();
            interpret.accept(draft);
            return draft;
        } catch (BadInput e) {
            Map.Entry<Long, Path> file = Objects.requireNonNullElse(files.lowerEntry(e.line()), files.firstEntry());
            throw new HistoryFormatException(
                    file.getValue().toString(), e.line() - file.getKey(), String.valueOf(e.getMessage()));
        }
    }

    private void add(HistoryFile part) throws IOException {
        if (syntax(part) != format || !HistoryFile.hasNamedFields(format)) {
            throw new BadInput(1, "--join needs files of one format: CSV, JSON or EDN");
        }
        long before = lines;
        files.put(before, part.file());
        mapping.continueAfter(before);
        Table rows = format == Format.CSV ? readCsv(part) : readRecords(part, before);
        if (!rows.rows().isEmpty()) {
            if (table == null) {
                table = new Table(rows.likelyDecimalMark());
            }
            OutcomeWords.refuseIgnoredColumn(rows.rows());
            table.addAll(rows, before);
            lines = before + rows.rows().get(rows.rows().size() - 1).line();
        }
    }

    private Table readCsv(HistoryFile part) throws IOException {
        try (BufferedInputStream in = TextInput.open(part.file())) {
            return CsvTable.read(in, mapping.isIdentity() ? null : mapping);
        }
    }

    /** Returns the rows of the file; its events go to {@link #events}. */
    private Table readRecords(HistoryFile part, long before) throws IOException {
        Table rows = new Table('.');
        Map<Long, Long> numbers = new HashMap<>();
        mapping.divert((record, line) -> {
            if (ofRows == null) {
                ofRows = format == Format.JSON && JsonHistoryReader.isRow(record);
            }
            lines = before + line;
            if (ofRows) {
                rows.add(JsonHistoryReader.row(line, mapping.header(record), record));
                return;
            }
            JepsenEvents.Raw event = JsonHistoryReader.event(lines, record);
            if (event.time != null) {
                requireOneFormOfTime(event.time instanceof Number, line);
            }
            if (Objects.requireNonNullElse(event.process, 0L) instanceof Long process) {
                event.process = numbers.computeIfAbsent(process, this::unusedNumber);
            }
            events.add(event);
        });
        part.parse(mapping, bytes -> {});
        return rows;
    }

    /** The unit and the origin of a number are unknown, so it cannot be compared with a date. */
    private void requireOneFormOfTime(boolean isNumeric, long line) {
        if (hasNumericTimes != null && hasNumericTimes != isNumeric) {
            throw new BadInput(line, "--join needs times of one form: all numbers, or all ISO 8601");
        }
        hasNumericTimes = isNumeric;
    }

    private long unusedNumber(long wanted) {
        long number = wanted;
        while (!processes.add(number)) {
            isRenumbered = true;
            number = Math.max(number + 1, processes.size());
        }
        return number;
    }

    private HistoryDraft build() {
        RowHistory.Cells cells = format == Format.CSV ? RowHistory.Cells.CSV : RowHistory.Cells.JSON;
        HistoryDraft draft = table == null ? events.build() : RowHistory.of(table, cells, source.options());
        if (format != Format.CSV && format != Format.JSON) {
            draft.values.markAsEdn();
            draft.keys.markAsEdn();
        }
        mapping.finish(draft);
        draft.note("joined by their times, which must come from one clock: "
                + files.entrySet().stream()
                        .map(file -> file.getValue() + " (from line " + (file.getKey() + 1) + ")")
                        .collect(Collectors.joining(", ")));
        if (isRenumbered) {
            draft.note("a process whose number an earlier file uses has a new number");
        }
        return draft;
    }
}
