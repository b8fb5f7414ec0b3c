package dev.minos.history.internal.rows;

import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.table.RecordGroups;
import dev.minos.history.internal.text.BadInput;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the files of a table of operations must have, and what they say beside their rows. One thread. */
public final class RowFiles {
    private final Rows rows;
    private final List<TableFile> files;
    private final int[] ends;
    private final RecordGroups groups;
    private final List<Row> kinds;

    /** Each file has at least one row, unless it is the only one. */
    public RowFiles(Rows rows, List<TableFile> files) {
        this.rows = rows;
        this.files = files;
        ends = files.stream().mapToInt(TableFile::end).toArray();
        groups = rows.byShape();
        if (files.size() > 1) {
            groups.split(this::fileOf);
        }
        rows.split(groups, Column.F, Column.OUTCOME, Column.ERROR);
        kinds = rows.firsts(groups);
    }

    public Rows rows() {
        return rows;
    }

    /** The rows that agree in their file, names, function, outcome and errors. The caller may split them further. */
    public RecordGroups groups() {
        return groups;
    }

    /** One row for each combination of file, names, function, outcome and errors. */
    public List<Row> kinds() {
        return kinds;
    }

    public int size() {
        return files.size();
    }

    /** The number of the file that a row is from. */
    public int fileOf(int record) {
        int at = Arrays.binarySearch(ends, record);
        return at < 0 ? -at - 1 : at + 1;
    }

    public List<Row> rowsOf(int file) {
        return rows.subList(file == 0 ? 0 : ends[file - 1], ends[file]);
    }

    private List<Row> kindsOf(int file) {
        return kinds.stream().filter(row -> fileOf(row.record()) == file).toList();
    }

    char likelyDecimalMark() {
        return files.get(0).likelyDecimalMark();
    }

    /** Whether some row appends to a text, so that every character of a value counts. */
    public boolean hasAppends() {
        return kinds.stream().anyMatch(Row::isAppend);
    }

    /** The first names that were not recognized, for a message. */
    public static String ignored(Stream<Header> headers) {
        return headers.flatMap(header -> header.ignored().stream())
                .distinct()
                .limit(10)
                .map(BadInput::brief)
                .collect(Collectors.joining(", "));
    }

    /** A misspelled column must not pass for an empty one: without ends or values, every history is linearizable. */
    public void requireColumns(int file) {
        List<Row> own = kindsOf(file);
        String ignored = ignored(own.stream().map(Row::header));
        for (Column column : List.of(Column.F, Column.START, Column.END, Column.VALUE)) {
            boolean isNeeded = switch (column) {
                case END -> rowsOf(file).size() > 1 || !ignored.isEmpty();
                case VALUE -> own.stream().anyMatch(row -> row.word(Column.F).matches("write|put|set"));
                default -> !own.isEmpty();
            };
            if (isNeeded && own.stream().noneMatch(row -> row.header().gives(column))) {
                throw new BadInput(own.get(0).line(), missing(column, ignored));
            }
        }
    }

    static String missing(Column column, String unknown) {
        return "there is no column \"" + column.label() + '"'
                + (column == Column.END ? " or \"duration\"" : "")
                + "; expected process, f, key, value, start, end and outcome"
                + (unknown.isEmpty()
                        ? ""
                        : " (not recognized: " + unknown + "; name one with --field " + column.label() + "=NAME)");
    }

    /** The power of ten that converts the numeric times of a file to nanoseconds; -1 if it names no unit. */
    public int unitExponent(int file) {
        int found = files.get(file).unitExponent();
        for (Header header : kindsOf(file).stream().map(Row::header).distinct().toList()) {
            for (Column column : List.of(Column.START, Column.END)) {
                int named = header.unitExponent(column);
                if (named >= 0 && found >= 0 && named != found) {
                    throw new BadInput(
                            rowsOf(file).get(0).line(), "the time columns have different units; use one for all");
                }
                found = Math.max(found, named);
            }
        }
        return found;
    }

    /**
     * Whether the last row of a file has no line end and may be cut short. A register's value or key is whole if no other row
     * has a longer one that starts like it.
     */
    public boolean mayBeCut(int file) {
        TableFile.LastCell last = files.get(file).unterminated();
        if (last == null || last.text().isEmpty()) {
            return last != null;
        }
        Column column = Header.columnOf(last.name());
        if (column == Column.START
                || column == Column.END
                || (column == Column.OUTCOME && last.text().matches("(?i)ok|fail|info"))) {
            return false;
        }
        return kindsOf(file).stream()
                        .anyMatch(row -> !Functions.ON_ONE_KEY.contains(Functions.standard(row.word(Column.F))))
                || Arrays.stream(Column.values())
                        .filter(other -> other != Column.START && other != Column.END && rows.has(other))
                        .anyMatch(other -> rowsOf(file).stream()
                                .map(row -> row.text(other))
                                .anyMatch(text ->
                                        text != null && text.startsWith(last.text()) && !text.equals(last.text())));
    }
}
