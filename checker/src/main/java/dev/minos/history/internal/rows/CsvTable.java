package dev.minos.history.internal.rows;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.Limits;
import dev.minos.history.internal.text.RecordReader;
import dev.minos.history.internal.text.TextInput;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads CSV as programs and spreadsheets save it. All cells stay text. One thread, one file. */
public final class CsvTable {
    /** What is said of the line that {@link Table#cutLine} names. */
    public static final String CUT = "is torn (it has no line end) and may be cut short";

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
    private static final int MOST_TITLE_LINES = 100;
    private static final int LONGEST_HEADER = 1 << 14;

    /** Appended to the input. FastCSV lets an unclosed quote take in the rest of the file, and then this is missing. */
    private static final String LAST_LINE = "\u0000end";

    private static final Pattern RULE = Pattern.compile("[-=:+]*|```");

    private final Layout layout;
    private final @Nullable Mapping mapping;
    private final Table table;
    private final Padding padding = new Padding();
    private @Nullable Header header;
    private @Nullable Row unterminated;
    private long shortRows;
    private long firstShortRow;

    /** Where the header is (from 0), and what separates its names. */
    public record Layout(int titleLines, char separator) {}

    /** Rewrites the cells of a row by their names; a result of null skips the row. */
    public interface Mapping {
        @Nullable
        Map<String, @Nullable Object> apply(long line, Map<String, @Nullable Object> cells);

        /** Rows with the same names share one header. */
        Header header(Map<String, ?> cells);
    }

    private CsvTable(Layout layout, @Nullable Mapping mapping) {
        this.mapping = mapping;
        this.layout = layout;
        table = new Table(layout.separator() == ';' ? ',' : '.');
    }

    /** Finds the header in the start of a file; null if there is none. */
    public static @Nullable Layout layout(String sample) {
        Layout best = null;
        int mostKnown = 2;
        List<String> lines = sample.lines().limit(MOST_TITLE_LINES + 1).toList();
        for (int line = 0; line < lines.size(); line++) {
            for (char separator : SEPARATORS) {
                String text = lines.get(line);
                if (text.length() <= LONGEST_HEADER && text.indexOf(separator) >= 0) {
                    Header names = split(text, separator);
                    if (names.known() > mostKnown) {
                        best = new Layout(line, separator);
                        mostKnown = names.known();
                    }
                    if (names.isComplete()) {
                        return new Layout(line, separator);
                    }
                }
            }
        }
        return best;
    }

    /** Whether the start of a file has a header that is meant for operations. */
    public static boolean hasOperations(String sample) {
        Layout layout = layout(sample);
        return layout != null
                && split(sample.lines().skip(layout.titleLines()).findFirst().orElseThrow(), layout.separator())
                        .isOfOperations();
    }

    /** Whether the first line names all the columns that a table needs, and has no colon, as the lines of logs do. */
    public static boolean startsWithHeader(String sample) {
        String first = sample.lines().findFirst().orElse("");
        return first.length() <= LONGEST_HEADER
                && first.indexOf(':') < 0
                && SEPARATORS.stream()
                        .anyMatch(mark ->
                                first.indexOf(mark) >= 0 && split(first, mark).isComplete());
    }

    private static Header split(String line, char separator) {
        return new Header(Arrays.asList(line.split(Pattern.quote(String.valueOf(separator)), -1)));
    }

    /** Reads the rows below the header; refuses malformed input with a {@link BadInput}. */
    public static Table read(BufferedInputStream in, @Nullable Mapping mapping) throws IOException {
        String sample = TextInput.sample(in);
        Layout layout = layout(sample);
        List<String> lines = sample.lines().limit(MOST_TITLE_LINES + 2).toList();
        if (mapping != null && !hasOperations(sample)) {
            layout = HeaderSearch.layout(lines, SEPARATORS);
        }
        if (layout == null) {
            throw new BadInput(1, "expected a header row: process, f, key, value, start, end, outcome");
        }
        HeaderSearch.refuseRowsAbove(lines, layout);
        byte[] last = ("\n" + LAST_LINE).getBytes(StandardCharsets.UTF_8);
        try {
            return new CsvTable(layout, mapping)
                    .read(new RecordReader(new SequenceInputStream(in, new ByteArrayInputStream(last))));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Table read(RecordReader text) {
        CsvRecords records = new CsvRecords();
        // The reader's limit is reached before this one.
        int roomy = Limits.RECORD_LENGTH + (1 << 16);
        CsvReader<Cell[]> csv = CsvReader.builder()
                .fieldSeparator(layout.separator())
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .skipEmptyLines(false)
                .trimWhitespacesAroundQuotes(layout.separator() != '\t')
                .maxBufferSize(roomy)
                .build(records, text);
        csv.skipLines(layout.titleLines());
        long next = layout.titleLines() + 1L;
        try {
            for (Cell[] record : csv) {
                Cell last = record[record.length - 1];
                if (last.whole == Cell.NOT_WHOLE && last.content() instanceof String end && end.endsWith(LAST_LINE)) {
                    if (end.equals(LAST_LINE)) {
                        return finish();
                    }
                    break;
                }
                add(next, records.isPadded() ? Padding.trimmed(record) : record, record);
                next += 1 + records.lineEnds();
                text.startRecord(next);
            }
        } catch (CsvParseException e) {
            throw malformed(e, next);
        }
        throw new BadInput(next, "a quote is opened and never closed");
    }

    private static BadInput malformed(CsvParseException e, long line) {
        Throwable cause = e;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof BadInput known) {
            return known;
        }
        return new BadInput(
                line,
                String.valueOf(cause.getMessage()).contains("fields")
                        ? "a row has more cells than the limit of " + CsvRecords.MOST_COLUMNS
                        : "text follows a closing quote; write a quote inside a quoted cell twice (\"\")");
    }

    private void add(long line, Cell[] cells, Cell[] untrimmed) {
        Header names = header;
        if (names == null) {
            header = header(line, Arrays.stream(cells).map(Cell::text).toList());
            return;
        }
        // A line end at the end of the file gives an empty record.
        unterminated = null;
        if (isRule(cells) || repeats(names.names(), cells)) {
            return;
        }
        Row row = new Row(line, names, cells);
        if (cells[0].whole == Cell.NOT_WHOLE && cells[0].text().startsWith("#")) {
            if (hasDigit(row.text(Column.START))) {
                throw new BadInput(
                        line, "a row starts with #; delete the row if it is commented out, otherwise remove the #");
            }
            return;
        }
        unterminated = row;
        if (table.rows().isEmpty() && isUnits(row)) {
            table.unit(row.word(Column.START));
        } else {
            checkWidth(row);
            if (mapping != null) {
                addMapped(mapping, row, untrimmed);
            } else if (cells == untrimmed) {
                table.addShared(row);
            } else {
                padding.add(row, untrimmed);
                table.add(row);
            }
        }
    }

    private static boolean isRule(Cell[] cells) {
        for (Cell cell : cells) {
            if (cell.whole != Cell.NOT_WHOLE || !cell.word().isEmpty()) {
                return false;
            }
        }
        return Arrays.stream(cells).allMatch(cell -> RULE.matcher(cell.text()).matches());
    }

    private static boolean repeats(List<String> names, Cell[] cells) {
        int same = 0;
        while (same < cells.length && same < names.size() && cells[same].text().equals(names.get(same))) {
            same++;
        }
        return same == cells.length && same == names.size();
    }

    private void addMapped(Mapping by, Row row, Cell[] untrimmed) {
        Map<String, @Nullable Object> named = new LinkedHashMap<>();
        for (int at = 0; at < row.header().names().size(); at++) {
            Object content = at < untrimmed.length ? untrimmed[at].content() : null;
            named.put(row.header().names().get(at), "".equals(content) ? null : content);
        }
        Map<String, @Nullable Object> fields = by.apply(row.line(), named);
        if (fields != null) {
            Row padded = new Row(row.line(), by.header(fields), new ArrayList<>(fields.values()));
            Row mapped = new Row(row.line(), padded.header(), Padding.trimmed(padded.cells));
            padding.add(mapped, padded.cells);
            table.add(mapped);
        }
    }

    private Header header(long line, List<String> cells) {
        Header header = new Header(cells);
        if (header.repeated() != null) {
            throw new BadInput(line, "two columns are named \"" + header.repeated() + "\"");
        }
        for (Column column : List.of(Column.F, Column.START, Column.END)) {
            if (!header.has(column) && mapping == null) {
                throw new BadInput(line, Table.missing(column, BadInput.brief(String.join(", ", header.ignored()))));
            }
        }
        return header;
    }

    private static boolean isUnits(Row row) {
        return Header.unitExponent(row.word(Column.START)) >= 0
                || (row.word(Column.F).isEmpty() && Arrays.stream(row.cells).noneMatch(cell -> hasDigit(cell.text())));
    }

    private static boolean hasDigit(@Nullable String cell) {
        return cell != null && cell.chars().anyMatch(Character::isDigit);
    }

    private void checkWidth(Row row) {
        int width = row.header().names().size();
        for (int at = width; at < row.cells.length; at++) {
            if (!row.cells[at].text().isEmpty()) {
                throw new BadInput(
                        row.line(),
                        "the row has " + row.cells.length + " cells and the header " + width
                                + "; put a cell that contains the separator in double quotes");
            }
        }
        if (row.cells.length <= row.header().position(Column.END) && shortRows++ == 0) {
            firstShortRow = row.line();
        }
    }

    /** A register's value or key is whole if no other row has a longer one that starts like it. */
    private boolean mayBeCut(Row last) {
        int at = last.header().names().size() - 1;
        String text = at < last.cells.length ? last.cells[at].text() : "";
        if (text.isEmpty()) {
            return true;
        }
        Column column = Header.columnOf(last.header().names().get(at));
        if (column == Column.START || column == Column.END) {
            return false;
        }
        boolean isOutcome = column == Column.OUTCOME && text.matches("(?i)ok|fail|info");
        return !isOutcome
                && table.rows().stream()
                        .anyMatch(row -> !Functions.ON_ONE_KEY.contains(Functions.standard(row.word(Column.F)))
                                || Arrays.stream(Column.values())
                                        .filter(other -> other != Column.START && other != Column.END)
                                        .map(row::text)
                                        .anyMatch(other ->
                                                other != null && other.startsWith(text) && !other.equals(text)));
    }

    private Table finish() {
        padding.restore(table);
        table.cutLine = unterminated != null && mayBeCut(unterminated) ? unterminated.line() : 0;
        if (shortRows > 0) {
            table.note("rows that stop before the end column are indeterminate: " + shortRows + ", the first on line "
                    + firstShortRow);
        }
        return table;
    }
}
