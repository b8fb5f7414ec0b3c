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
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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
    private final Cells cells = Cells.ofTexts();
    private final Table table;
    private final Padding padding = new Padding();
    private @Nullable Header header;

    /** The names of the header, without contents. */
    private Fields blank = new Fields();

    /** For each column its position among those names, in which one that repeats has one place. */
    private int[] places = {};

    private @Nullable Row unterminated;
    private long shortRows;
    private long firstShortRow;

    /** Where the header is (from 0), and what separates its names. */
    public record Layout(int titleLines, char separator) {}

    /** Rewrites the cells of a row by their names; a result of null skips the row. */
    public interface Mapping {
        @Nullable
        Fields apply(long line, Fields cells);
    }

    private CsvTable(Layout layout, @Nullable Mapping mapping) {
        this.mapping = mapping;
        this.layout = layout;
        table = new Table(cells, layout.separator() == ';' ? ',' : '.');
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
        CsvRecords records = new CsvRecords(cells);
        // The reader's limit is reached before this one.
        int roomy = Limits.RECORD_LENGTH + (1 << 16);
        CsvReader<int[]> csv = CsvReader.builder()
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
            for (int[] record : csv) {
                int last = record[record.length - 1];
                if (isText(last) && cells.content(last) instanceof String end && end.endsWith(LAST_LINE)) {
                    if (end.equals(LAST_LINE)) {
                        return finish();
                    }
                    break;
                }
                add(next, records.isPadded() ? Padding.trimmed(cells, record) : record, record);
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

    private void add(long line, int[] codes, int[] untrimmed) {
        Header names = header;
        if (names == null) {
            header = header(
                    line,
                    Arrays.stream(codes)
                            .mapToObj(code -> cells.cell(code).text())
                            .toList());
            Map<String, @Nullable Object> named = new LinkedHashMap<>();
            header.names().forEach(name -> named.put(name, null));
            blank = blank.adopt(named);
            places = header.names().stream().mapToInt(blank::position).toArray();
            return;
        }
        // A line end at the end of the file gives an empty record.
        unterminated = null;
        Row row = new Row(line, names, cells, codes, 0, codes.length);
        if (isRule(row) || repeatsHeader(row)) {
            return;
        }
        if (isText(codes[0]) && row.at(0).text().startsWith("#")) {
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
            Fields mapped = mapping == null ? null : mapping.apply(line, named(untrimmed));
            if (mapping == null) {
                addTrimmed(line, names, codes, untrimmed);
            } else if (mapped != null) {
                int[] padded = table.codes(mapped);
                addTrimmed(line, mapped.header(), codes == untrimmed ? padded : Padding.trimmed(cells, padded), padded);
            }
        }
    }

    private void addTrimmed(long line, Header names, int[] codes, int[] untrimmed) {
        int r = table.add(line, names, codes);
        if (codes != untrimmed) {
            padding.add(table.rows().get(r), untrimmed);
        }
    }

    private boolean isText(int code) {
        return cells.whole(code) == Cells.NOT_WHOLE;
    }

    private boolean isRule(Row row) {
        for (int at = 0; at < row.width; at++) {
            if (!isText(row.code(at)) || !row.at(at).word().isEmpty()) {
                return false;
            }
        }
        return IntStream.range(0, row.width)
                .allMatch(at -> RULE.matcher(row.at(at).text()).matches());
    }

    private static boolean repeatsHeader(Row row) {
        List<String> names = row.header().names();
        int same = 0;
        while (same < row.width && same < names.size() && row.at(same).text().equals(names.get(same))) {
            same++;
        }
        return same == row.width && same == names.size();
    }

    private Fields named(int[] codes) {
        Fields named = blank.copy();
        for (int at = 0; at < places.length; at++) {
            Object content = at < codes.length ? cells.value(codes[at]) : null;
            named.set(places[at], "".equals(content) ? null : content);
        }
        return named;
    }

    private Header header(long line, List<String> names) {
        Header header = new Header(names);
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
                || (row.word(Column.F).isEmpty()
                        && IntStream.range(0, row.width)
                                .noneMatch(at -> hasDigit(row.at(at).text())));
    }

    private static boolean hasDigit(@Nullable String cell) {
        return cell != null && cell.chars().anyMatch(Character::isDigit);
    }

    private void checkWidth(Row row) {
        int width = row.header().names().size();
        for (int at = width; at < row.width; at++) {
            if (!row.at(at).text().isEmpty()) {
                throw new BadInput(
                        row.line(),
                        "the row has " + row.width + " cells and the header " + width
                                + "; put a cell that contains the separator in double quotes");
            }
        }
        if (row.width <= row.header().position(Column.END) && shortRows++ == 0) {
            firstShortRow = row.line();
        }
    }

    /** A register's value or key is whole if no other row has a longer one that starts like it. */
    private boolean mayBeCut(Row last) {
        int at = last.header().names().size() - 1;
        String text = last.at(at).text();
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
