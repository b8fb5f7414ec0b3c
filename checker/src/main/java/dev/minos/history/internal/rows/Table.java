package dev.minos.history.internal.rows;

import dev.minos.history.internal.text.BadInput;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rows of one file, in the file's order. One thread. */
public final class Table {
    /** All rows are in memory until they are sorted, so they share the cells that repeat. */
    private static final List<Column> REPEATING = List.of(Column.PROCESS, Column.F, Column.KEY, Column.OUTCOME);

    private static final int MOST_SHARED = 1 << 16;

    private final Map<String, Cell> shared = new HashMap<>();
    private final List<Row> rows = new ArrayList<>();
    private final Set<Header> headers = new LinkedHashSet<>();
    private final List<String> notes = new ArrayList<>();
    private final char likelyDecimalMark;
    /** The number of lines before each file but the first. */
    private final List<Long> fileStarts = new ArrayList<>();

    private int unitExponent = -1;
    long cutLine;

    /** The decimal mark decides how {@code 1,250} and {@code 1.250} are read when no other number does. */
    public Table(char likelyDecimalMark) {
        this.likelyDecimalMark = likelyDecimalMark;
    }

    /** Takes the row over. */
    public void add(Row row) {
        for (Column column : REPEATING) {
            if (row.get(column) instanceof String text) {
                int at = row.header().position(column);
                Cell same = shared.size() < MOST_SHARED ? shared.putIfAbsent(text, row.cells[at]) : shared.get(text);
                row.cells[at] = same == null ? row.cells[at] : same;
            }
        }
        addShared(row);
    }

    /** The same for a row that shares its cells already. */
    void addShared(Row row) {
        if (rows.isEmpty() || rows.get(rows.size() - 1).header() != row.header()) {
            headers.add(row.header());
        }
        rows.add(row);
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
        other.rows.forEach(row -> addShared(new Row(linesBefore + row.line(), row.header(), row.cells)));
        other.notes.forEach(note -> notes.add(file + ": " + note));
    }

    public List<Row> rows() {
        return rows;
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
            boolean present = headers.stream().anyMatch(header -> header.has(column));
            if (!present && !rows.isEmpty() && isNeeded(column)) {
                throw new BadInput(rows.get(0).line(), missing(column, ignored()));
            }
        }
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

    public char likelyDecimalMark() {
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
