package dev.minos.history.internal.rows;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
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
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
    private static final int MOST_TITLE_LINES = 100;
    private static final int LONGEST_HEADER = 1 << 14;
    private static final int MOST_COLUMNS = 16_384;
    /** Appended to the input. FastCSV lets an unclosed quote take in the rest of the file, and then this is missing. */
    private static final String LAST_LINE = "\u0000end";

    private static final Pattern RULE = Pattern.compile("[-=:+]*|```");

    private final Layout layout;
    private final @Nullable Mapping mapping;
    private final Table table;
    private final Padding padding = new Padding();
    private @Nullable Header header;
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

    private static Header split(String line, char separator) {
        return new Header(Arrays.asList(line.split(Pattern.quote(String.valueOf(separator)), -1)));
    }

    /** Reads the rows below the header; refuses malformed input with a {@link BadInput}. */
    public static Table read(BufferedInputStream in, @Nullable Mapping mapping) throws IOException {
        String sample = TextInput.sample(in);
        Layout layout = layout(sample);
        if (mapping != null && !hasOperations(sample)) {
            layout = HeaderSearch.layout(
                    sample.lines().limit(MOST_TITLE_LINES + 2).toList(), SEPARATORS);
        }
        if (layout == null) {
            throw new BadInput(1, "expected a header row: process, f, key, value, start, end, outcome");
        }
        byte[] last = ("\n" + LAST_LINE).getBytes(StandardCharsets.UTF_8);
        try {
            return new CsvTable(layout, mapping)
                    .read(new RecordReader(new SequenceInputStream(in, new ByteArrayInputStream(last))));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Table read(RecordReader text) {
        // The reader's limit is reached before these.
        int roomy = Limits.RECORD_LENGTH + (1 << 16);
        CsvReader<CsvRecord> csv = CsvReader.builder()
                .fieldSeparator(layout.separator())
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .skipEmptyLines(false)
                .trimWhitespacesAroundQuotes(layout.separator() != '\t')
                .maxBufferSize(roomy)
                .build(
                        CsvRecordHandler.of(limits ->
                                limits.maxRecordSize(roomy).maxFieldSize(roomy).maxFields(MOST_COLUMNS)),
                        text);
        csv.skipLines(layout.titleLines());
        long next = layout.titleLines() + 1L;
        try {
            for (CsvRecord record : csv) {
                String lastCell = record.getField(record.getFieldCount() - 1);
                if (lastCell.equals(LAST_LINE)) {
                    return finish();
                }
                if (lastCell.endsWith(LAST_LINE)) {
                    break;
                }
                add(next, record.getFields());
                next += 1
                        + record.getFields().stream()
                                .mapToLong(CsvTable::lineEnds)
                                .sum();
                text.startRecord(next);
            }
        } catch (CsvParseException e) {
            throw malformed(e, next);
        }
        throw new BadInput(next, "a quote is opened and never closed");
    }

    private static long lineEnds(String cell) {
        return cell.indexOf('\n') < 0 ? 0 : cell.chars().filter(c -> c == '\n').count();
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
                        ? "a row has more cells than the limit of " + MOST_COLUMNS
                        : "text follows a closing quote; write a quote inside a quoted cell twice (\"\")");
    }

    private static String trimmed(String cell) {
        int from = 0;
        int to = cell.length();
        while (from < to && isPadding(cell.charAt(from))) {
            from++;
        }
        while (from < to && isPadding(cell.charAt(to - 1))) {
            to--;
        }
        return cell.substring(from, to);
    }

    private static boolean isPadding(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == '\uFEFF';
    }

    private void add(long line, List<String> fields) {
        List<String> cells = fields.stream().map(CsvTable::trimmed).toList();
        Header names = header;
        if (names == null) {
            header = header(line, cells);
            return;
        }
        if (cells.stream().allMatch(cell -> RULE.matcher(cell).matches()) || cells.equals(names.names())) {
            return;
        }
        Row row = new Row(line, names, new ArrayList<>(cells));
        if (cells.get(0).startsWith("#")) {
            if (hasDigit(row.text(Column.START))) {
                throw new BadInput(
                        line, "a row starts with #; delete the row if it is commented out, otherwise remove the #");
            }
        } else if (table.rows().isEmpty() && isUnits(row)) {
            table.unit(row.word(Column.START));
        } else {
            checkWidth(line, cells, names.names().size());
            if (mapping == null) {
                padding.add(row, fields);
                table.add(row);
            } else {
                addMapped(mapping, row, fields);
            }
        }
    }

    private void addMapped(Mapping by, Row row, List<String> untrimmed) {
        Map<String, @Nullable Object> named = new LinkedHashMap<>();
        for (int at = 0; at < row.header().names().size(); at++) {
            named.put(
                    row.header().names().get(at),
                    at < untrimmed.size() && !untrimmed.get(at).isEmpty() ? untrimmed.get(at) : null);
        }
        Map<String, @Nullable Object> fields = by.apply(row.line(), named);
        if (fields != null) {
            Row mapped = new Row(row.line(), by.header(fields), new ArrayList<>(fields.values()));
            mapped.cells().replaceAll(cell -> cell instanceof String text ? trimmed(text) : cell);
            padding.add(mapped, new ArrayList<>(fields.values()));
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
                || (row.word(Column.F).isEmpty() && row.cells().stream().noneMatch(cell -> hasDigit((String) cell)));
    }

    private static boolean hasDigit(@Nullable String cell) {
        return cell != null && cell.chars().anyMatch(Character::isDigit);
    }

    private void checkWidth(long line, List<String> cells, int width) {
        if (cells.stream().skip(width).anyMatch(cell -> !cell.isEmpty())) {
            throw new BadInput(
                    line,
                    "the row has " + cells.size() + " cells and the header " + width
                            + "; put a cell that contains the separator in double quotes");
        }
        if (header != null && cells.size() <= header.position(Column.END) && shortRows++ == 0) {
            firstShortRow = line;
        }
    }

    private Table finish() {
        padding.restore(table);
        if (shortRows > 0) {
            table.note("rows that stop before the end column are indeterminate: " + shortRows + ", the first on line "
                    + firstShortRow);
        }
        return table;
    }
}
