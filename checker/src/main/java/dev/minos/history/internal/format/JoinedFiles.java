package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.format.HistoryFile.Naming;
import dev.minos.history.internal.format.HistoryFile.Report;
import dev.minos.history.internal.format.JepsenEvents.Raw;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.rows.Fields;
import dev.minos.history.internal.rows.Table;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.TextInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads several files as one history that is ordered by time. Lines are counted on from file to file, and an operation's
 * index is its line. One thread.
 *
 * <p>A last line without a line end is read like any other, and left out only if it is refused. A row of CSV may be refused
 * only when all rows are interpreted, so the files are then read again.
 */
final class JoinedFiles {
    private static final String LEFT_OUT = "is torn (it has no line end) and is left out";
    private static final String REMOVE = "; remove such lines, or the file";

    private final HistoryFile source;
    private final FieldMapping mapping;
    private final Format format;
    private final JepsenEvents events;
    /** The rows that an earlier attempt refused, by their files. */
    private final Map<String, TornLine> refused;

    private final Sources sources = new Sources(new TreeMap<>(), new HashSet<>(), new ArrayList<>());
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<Long> processes = new HashSet<>();
    private @Nullable Table table;
    private @Nullable Boolean ofRows;
    private long lines;
    private int index;

    private JoinedFiles(HistoryFile source, Format format, Map<String, TornLine> refused) {
        this.source = source;
        this.format = format;
        this.refused = refused;
        mapping = source.mapping();
        events = new JepsenEvents(
                source.options().forFile(source.file()),
                format,
                new FieldMapping(List.of("order=time"), source.options().keys()));
    }

    static Report read(HistoryFile source, Naming naming, List<String> notes) throws IOException {
        List<Start> starts = new ArrayList<>();
        for (HistoryFile part : source.parts()) {
            starts.add(Start.of(part));
        }
        Format format = starts.stream()
                .filter(start -> !start.firstLine().isEmpty() && start.isRecognized())
                .findFirst()
                .orElse(starts.get(0))
                .syntax();
        for (Start start : starts) {
            start.require(format);
        }
        Map<String, TornLine> refused = new HashMap<>();
        while (true) {
            try {
                return new JoinedFiles(source, format, refused).read(starts, naming, notes);
            } catch (HistoryFormatException e) {
                TornLine last = format == Format.CSV ? TornLine.of(e) : null;
                if (last == null || refused.put(e.file(), last) != null) {
                    throw e;
                }
            }
        }
    }

    /** What the start of a file shows. */
    private record Start(HistoryFile part, String firstLine, boolean isRecognized, Format syntax) {
        static Start of(HistoryFile part) throws IOException {
            FormatDetection content = HistoryFile.detect(part.file());
            Format format = Objects.requireNonNullElseGet(part.options().format(), content::closestFormat);
            Format syntax = switch (format) {
                case JSONL -> Format.JSON;
                case PORCUPINE_KV -> Format.JEPSEN_EDN;
                default -> format;
            };
            return new Start(part, BadInput.brief(content.firstLine()), content.format() != null, syntax);
        }

        void require(Format format) throws HistoryFormatException {
            if (!firstLine.isEmpty() && (syntax != format || !HistoryFile.hasNamedFields(format))) {
                String problem = isRecognized
                        ? "--join needs files of one format: CSV, JSON or EDN"
                        : "the file starts with '" + firstLine + "', which is no operation" + REMOVE;
                throw new HistoryFormatException(part.file().toString(), 1, problem);
            }
        }
    }

    private Report read(List<Start> starts, Naming naming, List<String> furtherNotes) throws IOException {
        for (Start start : starts) {
            HistoryFile part = start.part();
            try {
                new Part(part).read(start);
            } catch (BadInput e) {
                throw new HistoryFormatException(part.file().toString(), e.line(), String.valueOf(e.getMessage()));
            }
        }
        try {
            return source.report(build(), mapping, naming, furtherNotes);
        } catch (BadInput e) {
            throw sources.refusal(source.file().toString(), e.line(), String.valueOf(e.getMessage()));
        }
    }

    /** One of the files. Its rows go to {@link #table}, and its events to {@link #events}. */
    private final class Part {
        private final HistoryFile part;
        private final long before = lines;
        private final Map<Long, Long> numbers = new HashMap<>();
        private Table rows = new Table();

        /** The number of the latest event of a client among those of all files. */
        private int latest = -1;

        private long lineWithoutOperation;

        Part(HistoryFile part) {
            this.part = part;
        }

        void read(Start start) throws IOException {
            sources.sorted().remove(before);
            if (!start.firstLine().isEmpty()) {
                mapping.continueAfter(before);
                if (format == Format.CSV) {
                    readCsv();
                } else {
                    readRecords();
                }
            }
            if (!rows.rows().isEmpty()) {
                table = table == null ? rows.emptyCopy() : table;
                OutcomeWords.refuseIgnoredColumn(rows.rows());
                table.addAll(rows, before, part.file().toString());
                lines = Math.max(
                        lines, table.rows().get(table.rows().size() - 1).line());
            }
            if (lines == before) {
                notes.add(part.file() + " has no operation");
            } else {
                sources.files().put(before, part.file().toString());
            }
        }

        private void readCsv() throws IOException {
            TornLine last = refused.get(part.file().toString());
            if (last == null || !last.above().isBlank()) {
                try (BufferedInputStream in = last == null ? TextInput.open(part.file()) : last.openAbove()) {
                    rows = CsvTable.read(in, mapping.isIdentity() ? null : mapping);
                }
            }
            if (last != null) {
                tear(last.number(), LEFT_OUT + ": " + last.problem(), true);
            } else if (rows.cutLine() > 0) {
                tear(rows.cutLine(), CsvTable.CUT, true);
            }
        }

        private void readRecords() throws IOException {
            if (!mapping.has("order")) {
                sources.sorted().add(before);
            }
            mapping.divert(this::add);
            try {
                part.parse(mapping, bytes -> {});
            } catch (HistoryFormatException refusal) {
                TornLine last = TornLine.of(refusal);
                if (last == null || !last.isOnlyLossAfter(lines - before)) {
                    throw refusal;
                }
                tear(last.number(), LEFT_OUT, !last.isCompletion());
            }
        }

        private void add(Fields record, long line) {
            if (lines == before && isNoOperation(record)) {
                lineWithoutOperation = line;
                return;
            } else if (lineWithoutOperation > 0) {
                throw new BadInput(lineWithoutOperation, "this is no operation" + REMOVE);
            }
            if (ofRows == null) {
                ofRows = format == Format.JSON && JsonHistoryReader.isRow(record);
            }
            lines = before + line;
            if (ofRows) {
                rows.add(line, record);
            } else {
                add(JsonHistoryReader.event(lines, record));
            }
        }

        /** Such as the settings of the run. With rules of {@code --field}, it may be an operation that they do not fit. */
        private boolean isNoOperation(Fields record) {
            return source.fields().isEmpty()
                    && Collections.disjoint(record.keySet(), Set.of("time", "type", "f"))
                    && !JsonHistoryReader.isRow(record);
        }

        private void add(Raw event) {
            index = Math.max(index + 1, (int) event.line);
            event.index = index;
            if (Objects.requireNonNullElse(event.process, 0L) instanceof Long process) {
                event.process = numbers.computeIfAbsent(process, JoinedFiles.this::unusedNumber);
            }
            events.add(event);
            if (event.process instanceof Long) {
                int previous = latest;
                latest = events.byTime().size() - 1;
                if (previous >= 0 && events.byTime().isEarlier(latest, previous)) {
                    sources.sorted().remove(before);
                }
            }
        }

        private void tear(long line, String effect, boolean hidesUpdate) {
            lines = before + line;
            String description = part.file() + ":" + line + " " + effect;
            sources.tears().add(new Sources.Tear(lines, description, hidesUpdate));
            notes.add(description);
        }
    }

    private long unusedNumber(long wanted) {
        long number = wanted;
        while (!processes.add(number)) {
            notes.add("a process whose number an earlier file uses has a new number");
            number = Math.max(number + 1, processes.size());
        }
        return number;
    }

    private HistoryDraft build() {
        HistoryDraft draft = table == null ? events.build() : RowHistory.of(table, source.options());
        if (format != Format.CSV && format != Format.JSON) {
            draft.values.markAsEdn();
            draft.keys.markAsEdn();
        }
        mapping.finish(draft);
        draft.format = format;
        draft.columns.sources = sources;
        if (table == null && draft.columns.ties != null) {
            draft.columns.ties.takeFilesAsClients(draft.columns);
        }
        draft.note("joined by their times, which must come from one clock: "
                + String.join(", ", sources.files().values()));
        notes.forEach(draft::note);
        return draft;
    }
}
