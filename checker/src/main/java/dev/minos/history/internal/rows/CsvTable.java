package dev.minos.history.internal.rows;

import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.ScannedInput;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.TextInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads CSV as programs and spreadsheets save it. A cell is a text, a whole number or null. One thread, one file. */
public final class CsvTable {
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
    private static final int MOST_TITLE_LINES = 100;
    private static final int LONGEST_HEADER = 1 << 14;

    private static final Pattern RULE = Pattern.compile("[-=:+]*|```");

    private final CsvScanner scanner;
    private final Table table;
    private final Header header;
    private final Field[] fields;
    private final int firstRecord;

    /** Whether a name starts with a digit, so that a row with a digit may still repeat the header. */
    private final boolean hasNumberAsName;
    /** Whether a time has spaces around it. Then spaces lay out the file. */
    private boolean isLaidOut;

    private int unitExponent = -1;
    private long shortRows;
    private long firstShortRow;

    /** Where the header is (from 0), and what separates its names. */
    public record Layout(int titleLines, char separator) {}

    /** The scanner stands at the header. */
    private CsvTable(CsvScanner scanner, Table table) {
        this.scanner = scanner;
        this.table = table;
        firstRecord = table.size();
        header = new Header(texts());
        fields = header.names().stream().map(table::field).toArray(Field[]::new);
        hasNumberAsName = startsWithDigitSomewhere();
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
        return isOfOperations(layout(sample), sample);
    }

    private static boolean isOfOperations(@Nullable Layout layout, String sample) {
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

    /**
     * Adds the rows below the header to the table; refuses malformed input with a {@link BadInput}.
     *
     * @param hasRules whether rules of {@code --field} may explain names that are unknown
     */
    public static TableFile read(BufferedInputStream in, BlockOptions blocks, boolean hasRules, Table table)
            throws IOException {
        String sample = TextInput.sample(in);
        List<String> lines = sample.lines().limit(MOST_TITLE_LINES + 2).toList();
        Layout layout = layout(sample);
        boolean hasKnownNames = isOfOperations(layout, sample);
        layout = hasRules && !hasKnownNames ? HeaderSearch.layout(lines, SEPARATORS) : layout;
        if (layout == null) {
            throw new BadInput(1, "expected a header row: process, f, key, value, start, end, outcome");
        }
        HeaderSearch.refuseRowsAbove(lines, layout);
        CsvScanner scanner = new CsvScanner(new ScannedInput(in, blocks), layout.separator());
        for (int line = 0; line < layout.titleLines(); line++) {
            scanner.skipLine();
        }
        scanner.next();
        CsvTable csv = new CsvTable(scanner, table);
        csv.checkHeader(hasRules);
        return csv.readRows(layout.separator() == ';' ? ',' : '.', hasKnownNames);
    }

    private void checkHeader(boolean hasRules) {
        if (header.repeated() != null) {
            throw new BadInput(scanner.line, "two columns are named \"" + header.repeated() + "\"");
        }
        for (Column column : List.of(Column.F, Column.START, Column.END)) {
            if (!header.gives(column) && !hasRules) {
                throw new BadInput(
                        scanner.line, RowFiles.missing(column, BadInput.brief(String.join(", ", header.ignored()))));
            }
        }
    }

    private TableFile readRows(char likelyDecimalMark, boolean hasKnownNames) throws IOException {
        TableFile.LastCell unterminated = null;
        while (scanner.next()) {
            if (isPlainRow() || isRow(texts())) {
                if (!scanner.isTerminated) {
                    unterminated = new TableFile.LastCell(
                            header.names().get(fields.length - 1), at(texts(), fields.length - 1));
                }
                addRow();
            }
        }
        List<String> notes = shortRows == 0
                ? List.of()
                : List.of("rows that stop before the end column are indeterminate: " + shortRows
                        + ", the first on line " + firstShortRow);
        return new TableFile(table.size(), likelyDecimalMark, unitExponent, notes, unterminated, hasKnownNames);
    }

    /** Whether the record is a row of operations at first sight, as nearly all are. */
    private boolean isPlainRow() {
        byte first = scanner.starts[0] < scanner.ends[0] ? scanner.bytes()[scanner.starts[0]] : (byte) '0';
        return scanner.width == fields.length
                && first > '#'
                && table.size() > firstRecord
                && !hasNumberAsName
                && startsWithDigitSomewhere();
    }

    private boolean startsWithDigitSomewhere() {
        for (int cell = 0; cell < scanner.width; cell++) {
            byte first = scanner.starts[cell] < scanner.ends[cell] ? scanner.bytes()[scanner.starts[cell]] : 0;
            if (first >= '0' && first <= '9') {
                return true;
            }
        }
        return false;
    }

    /** Whether the record is a row of operations, and no rule, comment, row of units or second header. */
    private boolean isRow(List<String> cells) {
        if (cells.stream().allMatch(RULE.asMatchPredicate()) || cells.equals(header.names())) {
            return false;
        }
        String start = at(cells, header.position(Column.START));
        if (cells.get(0).startsWith("#")) {
            if (hasDigit(start)) {
                throw new BadInput(
                        scanner.line,
                        "a row starts with #; delete the row if it is commented out, otherwise remove the #");
            }
            return false;
        }
        if (table.size() == firstRecord
                && (Header.unitExponent(start) >= 0
                        || (Header.plain(at(cells, header.position(Column.F))).isEmpty()
                                && cells.stream().noneMatch(CsvTable::hasDigit)))) {
            unitExponent = Header.unitExponent(start);
            return false;
        }
        if (cells.stream().skip(fields.length).anyMatch(cell -> !cell.isEmpty())) {
            throw new BadInput(
                    scanner.line,
                    "the row has " + cells.size() + " cells and the header " + fields.length
                            + "; put a cell that contains the separator in double quotes");
        }
        if (cells.size() <= header.position(Column.END) && shortRows++ == 0) {
            firstShortRow = scanner.line;
        }
        return true;
    }

    private List<String> texts() {
        return IntStream.range(0, scanner.width)
                .mapToObj(cell -> Padding.trimmed(scanner.text(cell)))
                .toList();
    }

    private static String at(List<String> cells, int position) {
        return position < 0 || position >= cells.size() ? "" : cells.get(position);
    }

    private static boolean hasDigit(String cell) {
        return cell.chars().anyMatch(Character::isDigit);
    }

    private void addRow() {
        byte[] bytes = scanner.bytes();
        int record = table.size();
        for (int cell = 0; cell < fields.length; cell++) {
            if (cell >= scanner.width || scanner.starts[cell] == scanner.ends[cell]) {
                fields[cell].set(record, Cells.NULL);
            } else if (scanner.wholes[cell] >= 0) {
                fields[cell].putWhole(record, scanner.wholes[cell]);
            } else if (bytes[scanner.starts[cell]] > ' ' && bytes[scanner.ends[cell] - 1] > ' ') {
                fields[cell].putText(record, bytes, scanner.starts[cell], scanner.ends[cell]);
            } else {
                putTrimmed(cell);
            }
        }
        table.add(scanner.line);
    }

    private void putTrimmed(int cell) {
        byte[] trimmed = Padding.trimmed(scanner.text(cell)).getBytes(StandardCharsets.UTF_8);
        Field field = fields[cell];
        long whole = CsvScanner.whole(trimmed, 0, trimmed.length);
        if (whole >= 0) {
            field.putWhole(table.size(), whole);
        } else if (trimmed.length > 0) {
            field.putText(table.size(), trimmed, 0, trimmed.length);
        } else {
            field.set(table.size(), Cells.NULL);
        }
        if (trimmed.length < scanner.ends[cell] - scanner.starts[cell]) {
            field.untrimmed = field.untrimmed == null ? new Field(table.cells()) : field.untrimmed;
            isLaidOut |= cell == header.position(Column.START) || cell == header.position(Column.END);
            if (!isLaidOut) {
                field.untrimmed.putText(table.size(), scanner.bytes(), scanner.starts[cell], scanner.ends[cell]);
            }
        }
    }
}
