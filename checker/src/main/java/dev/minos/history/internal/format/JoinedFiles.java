package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.Operation;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.JepsenEvents.Raw;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.rows.Table;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.TextInput;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads several files as one history that is ordered by time. Lines are counted on from file to file, and an operation's
 * index is its line. One thread.
 *
 * <p>The update on a torn last line may have taken effect. It is indeterminate if the line still says what it was.
 */
final class JoinedFiles {
    /** What a row must say of an update. */
    private static final List<Column> REQUEST =
            List.of(Column.PROCESS, Column.F, Column.KEY, Column.VALUE, Column.START);

    private final HistoryFile source;
    private final FieldMapping mapping;
    private final Format format;
    private final JepsenEvents events;
    private final Sources sources = new Sources(new TreeMap<>(), new HashSet<>(), new ArrayList<>());
    private final List<String> notes = new ArrayList<>();
    private final Set<Long> processes = new HashSet<>();
    private @Nullable Table table;
    private @Nullable Boolean ofRows;
    private @Nullable Boolean hasNumericTimes;
    private boolean hasKeys;
    private boolean isRenumbered;
    private long lines;
    private int index;

    JoinedFiles(HistoryFile source, FieldMapping mapping) throws IOException {
        this.source = source;
        this.mapping = mapping;
        format = syntax(source.parts());
        events = new JepsenEvents(
                source.options(),
                format == Format.JEPSEN_EDN
                        ? JepsenEvents.KeyField.MAYBE_THE_TESTS_OWN
                        : JepsenEvents.KeyField.ALWAYS_THE_KEY,
                new FieldMapping(List.of("order=time"), source.options().keys()));
    }

    /** That of the first file that shows one. */
    private static Format syntax(List<HistoryFile> parts) throws IOException {
        HistoryFile telling = parts.get(0);
        for (HistoryFile part : parts) {
            if (HistoryFile.detect(part.file()).format() != null
                    && !sample(part).isBlank()) {
                telling = part;
                break;
            }
        }
        return telling.format() == Format.JSONL ? Format.JSON : telling.format();
    }

    private static String sample(HistoryFile part) throws IOException {
        try (BufferedInputStream in = TextInput.open(part.file())) {
            return TextInput.sample(in);
        }
    }

    HistoryDraft read(Consumer<HistoryDraft> interpret) throws IOException {
        for (HistoryFile part : source.parts()) {
            try {
                new Part(part).read();
            } catch (BadInput e) {
                throw new HistoryFormatException(part.file().toString(), e.line(), String.valueOf(e.getMessage()));
            }
        }
        try {
            HistoryDraft draft = build();
            interpret.accept(draft);
            return draft;
        } catch (BadInput e) {
            throw sources.refusal(source.file().toString(), e.line(), String.valueOf(e.getMessage()));
        }
    }

    /** One of the files. Its rows go to {@link #table}, and its events to {@link #events}. */
    private final class Part {
        private final HistoryFile part;
        private final long before = lines;
        private final Map<Long, Long> numbers = new HashMap<>();
        /** The last event of each process, by its number in the file. */
        private final Map<Object, Raw> latest = new HashMap<>();

        private Table rows = new Table('.');
        private @Nullable BigDecimal time;

        Part(HistoryFile part) {
            this.part = part;
        }

        void read() throws IOException {
            sources.sorted().remove(before);
            if (!sample(part).isBlank()) {
                requireFormat();
                mapping.continueAfter(before);
                if (format == Format.CSV) {
                    readCsv();
                } else {
                    readRecords();
                }
            }
            if (!rows.rows().isEmpty()) {
                table = Objects.requireNonNullElse(table, new Table(rows.likelyDecimalMark()));
                OutcomeWords.refuseIgnoredColumn(rows.rows());
                table.addAll(rows, before, part.file().toString());
                lines = Math.max(
                        lines, before + rows.rows().get(rows.rows().size() - 1).line());
            }
            if (lines == before) {
                notes.add(part.file() + " has no operation");
            } else {
                sources.files().put(before, part.file().toString());
            }
        }

        private void requireFormat() throws IOException {
            FormatDetection content = HistoryFile.detect(part.file());
            if (syntax(List.of(part)) != format || !HistoryFile.hasNamedFields(format)) {
                throw new BadInput(
                        1,
                        content.format() == null
                                ? content.problem()
                                : "--join needs files of one format: CSV, JSON or EDN");
            }
        }

        private byte[] bytes() throws IOException {
            try (BufferedInputStream in = TextInput.open(part.file())) {
                return in.readAllBytes();
            }
        }

        private void readCsv() throws IOException {
            refuseRowsAboveHeader(sample(part));
            byte[] bytes = bytes();
            TornLine last = TornLine.of(bytes);
            if (last == null || !last.isShortRow()) {
                rows = csv(bytes);
                if (last == null || !endsWithRow(last) || !TornLine.endsWithinACell(rows)) {
                    return;
                }
            }
            rows = csv(last.withCompleteCells());
            tear(
                    last,
                    endsWithRow(last)
                            && keepsUpdate(rows.rows().remove(rows.rows().size() - 1)));
        }

        private Table csv(byte[] bytes) throws IOException {
            return CsvTable.read(
                    new BufferedInputStream(new ByteArrayInputStream(bytes)), mapping.isIdentity() ? null : mapping);
        }

        private boolean endsWithRow(TornLine last) {
            return !rows.rows().isEmpty()
                    && rows.rows().get(rows.rows().size() - 1).line() == last.number();
        }

        private void readRecords() throws IOException {
            if (!mapping.has("order")) {
                sources.sorted().add(before);
            }
            mapping.divert(this::add);
            try {
                part.parse(mapping, bytes -> {});
            } catch (HistoryFormatException refusal) {
                TornLine last = TornLine.of(bytes());
                if (last == null
                        || refusal.line() < last.number()
                        || lines == before + last.number()
                        || !last.isOpenRecord(format)) {
                    throw refusal;
                }
                tear(last, keepsUpdate(last));
            }
        }

        private void add(Map<String, @Nullable Object> record, long line) {
            if (ofRows == null) {
                ofRows = format == Format.JSON && JsonHistoryReader.isRow(record);
            }
            lines = before + line;
            if (ofRows) {
                rows.add(JsonHistoryReader.row(line, mapping.header(record), record));
            } else {
                add(JsonHistoryReader.event(lines, record));
            }
        }

        private void add(Raw event) {
            if (event.time != null) {
                requireOneFormOfTime(event.time instanceof Number, event.line - before);
            }
            index = Math.max(index + 1, (int) event.line);
            event.index = index;
            hasKeys |= event.key != null;
            if (Objects.requireNonNullElse(event.process, 0L) instanceof Long process) {
                event.process = numbers.computeIfAbsent(process, JoinedFiles.this::unusedNumber);
                latest.put(process, event);
            }
            events.add(event);
            if (event.process instanceof Long) {
                BigDecimal previous = time;
                time = TimeOrder.time(event);
                if (previous != null && time.compareTo(previous) < 0) {
                    sources.sorted().remove(before);
                }
            }
        }

        private void tear(TornLine last, boolean keepsUpdate) {
            lines = before + last.number();
            sources.tears().add(new Sources.Tear(lines, !keepsUpdate));
            notes.add(part.file() + ":" + last.number() + " is torn (incomplete, as after a crash of the client), so "
                    + (keepsUpdate ? "its operation is indeterminate" : "its operation is unknown"));
        }

        /** Whether the history has the update that the line may stand for, or the line is no update. */
        private boolean keepsUpdate(TornLine last) throws IOException {
            Map<String, @Nullable Object> record = new HashMap<>();
            mapping.divert((mapped, line) -> record.putAll(mapped));
            try {
                mapping.apply(last.number(), last.fields(format));
            } catch (BadInput | IllegalArgumentException tooLittle) {
                record.clear();
            }
            return Objects.requireNonNullElse(ofRows, JsonHistoryReader.isRow(record))
                    ? keepsUpdate(JsonHistoryReader.row(last.number(), mapping.header(record), record))
                    : keepsUpdate(JsonHistoryReader.event(before + last.number(), record));
        }

        private boolean keepsUpdate(Raw event) {
            List<Raw> previous = event.process == null
                    ? List.copyOf(latest.values())
                    : latest.containsKey(event.process) ? List.of(latest.get(event.process)) : List.of();
            String f = Functions.standard(JepsenEvents.name(event.f));
            if (f.equals(Operation.READ)
                    || (!previous.isEmpty() && previous.stream().allMatch(TimeOrder::invokes))) {
                return true;
            }
            if (event.time == null && previous.size() == 1) {
                event.time = previous.get(0).time;
            }
            boolean isKnown = TimeOrder.invokes(event)
                    && event.process != null
                    && event.time != null
                    && event.f != null
                    && isRequest(f, event.value)
                    && (event.key != null || !hasKeys);
            if (isKnown) {
                add(event);
            }
            return isKnown;
        }

        private boolean keepsUpdate(Row torn) {
            String f = Functions.standard(torn.word(Column.F));
            Map<String, @Nullable Object> request = new LinkedHashMap<>();
            for (Column column : REQUEST) {
                request.put(column.label(), torn.text(column) == null ? null : torn.get(column));
            }
            boolean needsKey = torn.header().has(Column.KEY);
            for (Row row : rows.rows()) {
                needsKey |= row.header().has(Column.KEY);
                String process = row.text(Column.PROCESS);
                if (torn.text(Column.START) == null && process != null && process.equals(torn.text(Column.PROCESS))) {
                    request.put(Column.START.label(), row.get(Column.START));
                }
            }
            boolean isKnown = !f.isEmpty()
                    && request.get(Column.START.label()) != null
                    && isRequest(f, request.get(Column.VALUE.label()))
                    && (torn.text(Column.KEY) != null || !needsKey);
            if (isKnown && !f.equals(Operation.READ)) {
                rows.add(JsonHistoryReader.row(torn.line(), mapping.header(request), request));
            }
            return isKnown || f.equals(Operation.READ);
        }
    }

    /** A value that is missing may have been cut off, and so may the other field of a cas. */
    private static boolean isRequest(String f, @Nullable Object value) {
        return f.equals(Operation.CAS) ? value instanceof List<?> : value != null;
    }

    /** A client that was restarted may have written the header late. The reader would skip those rows as a title. */
    private static void refuseRowsAboveHeader(String sample) {
        CsvTable.Layout layout = CsvTable.layout(sample);
        List<String> title =
                sample.lines().limit(layout == null ? 0 : layout.titleLines()).toList();
        for (int line = 0; layout != null && line < title.size(); line++) {
            String[] cells = title.get(line).split("[" + layout.separator() + "]", -1);
            if (List.of(cells).stream().anyMatch(cell -> Functions.isKnown(Header.plain(cell)))) {
                throw new BadInput(line + 1, "this seems to be an operation, but it stands above the header");
            }
        }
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
        draft.columns.sources = sources;
        draft.note("joined by their times, which must come from one clock: "
                + sources.files().entrySet().stream()
                        .map(file -> file.getValue() + " (from #" + (file.getKey() + 1) + ")")
                        .collect(Collectors.joining(", ")));
        notes.forEach(draft::note);
        if (isRenumbered) {
            draft.note("a process whose number an earlier file uses has a new number");
        }
        return draft;
    }
}
