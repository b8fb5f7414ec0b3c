package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.internal.edn.EdnReader;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.rows.Table;
import dev.minos.history.internal.rows.Timeline;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.RecordReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last line of a file if it has no line end, as when the writer was killed. It need not be incomplete.
 *
 * @param above the text before it
 */
record TornLine(long number, String above, String text) {
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+(\"|\\z)");

    /** The last fields of a longer line are not looked for, since each try parses it again. */
    private static final int MOST_TRIES = 200;

    /** Null if the last line has a line end. A power failure may leave zeros after it. */
    static @Nullable TornLine of(byte[] file) throws IOException {
        if (file.length == 0 || file[file.length - 1] == '\n') {
            return null;
        }
        String all = RecordReader.decode(file, 0, file.length);
        String above = all.substring(0, all.lastIndexOf('\n') + 1);
        String text = all.substring(above.length());
        return text.isBlank() ? null : new TornLine(above.lines().count() + 1, above, text.replace("\0", ""));
    }

    /** Whether it starts a JSON object or an EDN map, and does not close it. */
    boolean isOpenRecord(Format format) throws IOException {
        if (format == Format.JSON) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return JsonLine.isTorn(bytes, 0, bytes.length);
        }
        String plain = unquoted(text);
        return text.isEmpty() || (text.strip().startsWith("{") && count(plain, '{') > count(plain, '}'));
    }

    /** The fields of an open record that are complete. */
    Map<String, @Nullable Object> fields(Format format) throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        int tries = 0;
        for (int end = text.length(); end > 0 && tries < MOST_TRIES; end--) {
            if (text.charAt(end - 1) == '"' || (end < text.length() && ", ".indexOf(text.charAt(end)) >= 0)) {
                tries++;
                if (parse(text.substring(0, end) + "}", format) instanceof Map<?, ?> map) {
                    map.forEach((name, value) -> fields.put(JepsenEvents.name(name), value));
                    break;
                }
            }
        }
        return fields;
    }

    private static @Nullable Object parse(String record, Format format) throws IOException {
        try {
            return format == Format.JSON ? Json.parse(record) : new EdnReader(record).next();
        } catch (IllegalArgumentException cutWithinAField) {
            return null;
        }
    }

    /** Whether it has an open quote, or fewer cells than every line of the table above it. */
    boolean isShortRow() {
        char separator = separator();
        long width = unquoted(above)
                .lines()
                .mapToLong(line -> count(line, separator))
                .filter(separators -> separators > 1)
                .min()
                .orElse(0);
        return width > 0 && (count(text, '"') % 2 == 1 || count(unquoted(text), separator) < width);
    }

    /** Whether the row of such a line ends within its end time or its outcome. */
    static boolean endsWithinACell(Table table) {
        List<Row> rows = table.rows();
        Row row = rows.get(rows.size() - 1);
        int last = row.width() - 1;
        if (row.header().position(Column.OUTCOME) == last) {
            boolean isExpected = rows.size() > 1 && rows.get(rows.size() - 2).text(Column.OUTCOME) != null;
            return OutcomeWords.of(row.word(Column.OUTCOME)) == null
                    && (isExpected || row.text(Column.OUTCOME) != null);
        }
        Table alone = new Table(table.likelyDecimalMark());
        alone.add(row);
        try {
            new Timeline(alone, null);
            return false;
        } catch (BadInput cut) {
            return row.header().position(Column.END) == last;
        }
    }

    /** The file in which the cell that was cut is empty, as are those that are missing. */
    byte[] withCompleteCells() {
        char separator = separator();
        String cells = text.substring(0, Math.max(0, unquoted(text).lastIndexOf(separator)));
        long width = unquoted(above)
                .lines()
                .mapToLong(line -> count(line, separator))
                .max()
                .orElse(0);
        return (above + cells + String.valueOf(separator).repeat((int) width)).getBytes(StandardCharsets.UTF_8);
    }

    private char separator() {
        String plain = unquoted(above);
        return Stream.of(',', ';', '\t', '|')
                .max(Comparator.comparingLong(separator -> count(plain, separator)))
                .orElseThrow();
    }

    /** The text with underscores in place of all that is quoted. */
    private static String unquoted(String text) {
        return QUOTED.matcher(text)
                .replaceAll(quoted -> "_".repeat(quoted.group().length()));
    }

    private static long count(String text, char character) {
        return text.chars().filter(c -> c == character).count();
    }
}
