package dev.minos.history.internal.rows;

import dev.minos.history.internal.text.BadInput;
import java.math.BigDecimal;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The rows of one file, in the file's order. One thread. */
public final class Table {
    /** A record has the line, the number of the header and the number of cells before the codes of these. */
    private static final int PREFIX = 3;

    final Cells cells;
    private final IntRecords records = new IntRecords();
    private final List<Header> headers = new ArrayList<>();
    private final Map<Header, Integer> headerNumbers = new HashMap<>();

    private final List<Row> rows = new AbstractList<>() {
        @Override
        public Row get(int r) {
            int[] page = records.page(r);
            int at = records.offset(r);
            return new Row(page[at], headers.get(page[at + 1]), cells, page, at + PREFIX, page[at + 2]);
        }

        @Override
        public int size() {
            return records.size();
        }
    };

    private final List<String> notes = new ArrayList<>();
    private final char likelyDecimalMark;
    /** The number of lines before each file but the first. */
    private final List<Long> fileStarts = new ArrayList<>();

    private int unitExponent = -1;
    private long latestLine;
    private boolean hasRowPerLine = true;
    long cutLine;

    /** A table of JSON values. */
    public Table() {
        this(Cells.ofValues(), '.');
    }

    /** The decimal mark decides how {@code 1,250} and {@code 1.250} are read when no other number does. */
    Table(Cells cells, char likelyDecimalMark) {
        this.cells = cells;
        this.likelyDecimalMark = likelyDecimalMark;
    }

    /** Whether the cells are texts, and have no types. */
    public boolean isCsv() {
        return cells.areTexts();
    }

    /** An empty table for the same kind of file. */
    public Table emptyCopy() {
        return new Table(cells.areTexts() ? Cells.ofTexts() : Cells.ofValues(), likelyDecimalMark);
    }

    public void add(long line, Fields fields) {
        add(line, fields.header(), codes(fields));
    }

    int[] codes(Fields fields) {
        Header header = fields.header();
        int[] codes = new int[fields.size()];
        for (int at = 0; at < codes.length; at++) {
            Object content = fields.at(at);
            // A printed BigDecimal has an exponent that would pass for a spreadsheet's rounding.
            if (content instanceof BigDecimal exact
                    && (at == header.position(Column.START) || at == header.position(Column.END))) {
                content = exact.unscaledValue() + "e" + -exact.scale();
            }
            codes[at] = cells.add(content);
        }
        return codes;
    }

    /** Returns the number of the row. */
    int add(long line, Header header, int[] codes) {
        int number = headers.size() - 1;
        if (number < 0 || headers.get(number) != header) {
            number = headerNumbers.computeIfAbsent(header, unused -> headers.size());
        }
        if (number == headers.size()) {
            headers.add(header);
        }
        hasRowPerLine &= line > latestLine;
        latestLine = line;
        int r = records.add(PREFIX + codes.length);
        int[] page = records.page(r);
        int at = records.offset(r);
        page[at] = Math.toIntExact(line);
        page[at + 1] = number;
        page[at + 2] = codes.length;
        System.arraycopy(codes, 0, page, at + PREFIX, codes.length);
        return r;
    }

    /** Adds the rows of another file, whose lines are counted on after {@code linesBefore}. */
    public void addAll(Table other, long linesBefore, String file) {
        other.requireColumns();
        if (!rows.isEmpty() && !other.rows.isEmpty() && unitExponent() != other.unitExponent()) {
            throw new BadInput(1, "the times have another unit than in the files before; use one for all");
        }
        unitExponent = Math.max(unitExponent, other.unitExponent);
        if (!rows.isEmpty()) {
            fileStarts.add(linesBefore);
        }
        for (Row row : other.rows) {
            int[] codes = new int[row.width];
            Arrays.setAll(codes, at -> cells.add(other.cells.value(row.code(at))));
            add(linesBefore + row.line(), row.header(), codes);
        }
        other.notes.forEach(note -> notes.add(file + ": " + note));
    }

    public List<Row> rows() {
        return rows;
    }

    /** Whether each row starts on a later line than the one before. */
    public boolean hasRowPerLine() {
        return hasRowPerLine;
    }

    int files() {
        return fileStarts.size() + 1;
    }

    /** The number of the file that the row is from. */
    int file(Row row) {
        int at = Collections.binarySearch(fileStarts, row.line());
        return at < 0 ? -at - 1 : at;
    }

    /** The line of the last row if that has no line end and may be cut short; otherwise 0. */
    public long cutLine() {
        return cutLine;
    }

    /** Whether some row appends to a text, so that every character of a value counts. */
    public boolean hasAppends() {
        return rows.stream().anyMatch(Row::isAppend);
    }

    /** What the user should know about how the file was read. */
    public List<String> notes() {
        List<String> all = new ArrayList<>(notes);
        if (!ignored().isEmpty()) {
            all.add("ignored columns: " + ignored());
        }
        return all;
    }

    /** A misspelled column must not pass for an empty one: without ends or values, every history is linearizable. */
    public void requireColumns() {
        for (Column column : List.of(Column.F, Column.START, Column.END, Column.VALUE)) {
            if (!has(column) && !rows.isEmpty() && isNeeded(column)) {
                throw new BadInput(rows.get(0).line(), missing(column, ignored()));
            }
        }
    }

    /** Whether some row has the column. */
    public boolean has(Column column) {
        return headers.stream().anyMatch(header -> header.has(column));
    }

    private boolean isNeeded(Column column) {
        return switch (column) {
            case END -> rows.size() > 1 || !ignored().isEmpty();
            case VALUE -> rows.stream().anyMatch(row -> row.word(Column.F).matches("write|put|set"));
            default -> true;
        };
    }

    static String missing(Column column, String unknown) {
        return "there is no column \"" + column.label() + '"'
                + (column == Column.END ? " (a time, not a duration)" : "")
                + "; expected process, f, key, value, start, end and outcome"
                + (unknown.isEmpty()
                        ? ""
                        : " (not recognized: " + unknown + "; name one with --field " + column.label() + "=NAME)");
    }

    private String ignored() {
        List<String> names = headers.stream()
                .flatMap(header -> header.ignored().stream())
                .distinct()
                .limit(10)
                .map(BadInput::brief)
                .toList();
        return String.join(", ", names);
    }

    void note(String note) {
        notes.add(note);
    }

    char likelyDecimalMark() {
        return likelyDecimalMark;
    }

    /** Takes the unit of times from a row of units. */
    void unit(String name) {
        unitExponent = Header.unitExponent(name);
    }

    /** The power of ten that converts numeric times to nanoseconds; -1 if the file names no unit. */
    int unitExponent() {
        int found = unitExponent;
        for (Header header : headers) {
            for (Column column : List.of(Column.START, Column.END)) {
                int named = header.unitExponent(column);
                if (named >= 0 && found >= 0 && named != found) {
                    throw new BadInput(rows.get(0).line(), "the time columns have different units; use one for all");
                }
                found = Math.max(found, named);
            }
        }
        return found;
    }
}
