package dev.minos.history.internal.format;

import dev.minos.history.internal.edn.EdnReader;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Meanings;
import dev.minos.history.internal.text.Limits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gives the text of CSV cells a type. Different texts stay different values ({@code 007} is not 7, {@code 1.10} is not
 * 1.1), except for spellings that exporting programs change by themselves: {@code 7.0}, {@code TRUE}, {@code NULL}.
 */
public final class CsvCells {
    private static final Pattern WHOLE = Pattern.compile("(0|-?[1-9]\\d{0,99})(?:[.,]0+)?");
    private static final Pattern FRACTION = Pattern.compile("-?\\d{1,17}[.,]\\d{1,17}");
    private static final Pattern BETWEEN_ELEMENTS = Pattern.compile("(?:->|[,;\\s])++");
    private static final Set<String> ABSENT = Set.of("null", "NULL", "Null", "nil", "<nil>", "None", "\\N");
    private static final int LONGEST_PLAIN_LIST = 1 << 20;

    private final Meanings<@Nullable Object> typed;

    CsvCells(Cells cells) {
        typed = new Meanings<>(cells, CsvCells::typedCell);
    }

    /** Returns whether the text of a cell is a spelling of null. */
    public static boolean isAbsent(String text) {
        return text.isBlank() || ABSENT.contains(text.strip());
    }

    static @Nullable Object typedCell(@Nullable Object content) {
        return content instanceof String text ? value(text.strip()) : content;
    }

    @Nullable
    Object value(Row row, Column column) {
        int code = row.code(column);
        try {
            return Cells.isNull(code) ? null : typed.of(code);
        } catch (IllegalArgumentException e) {
            throw row.bad(column, String.valueOf(e.getMessage()));
        }
    }

    /**
     * The value in a table with appends, whose spelling must stay: {@code 1} and {@code ,5} make {@code 1,5}, not 1.5.
     *
     * @param hasBrackets whether some written or appended value starts with a bracket, so that brackets are text too
     */
    @Nullable
    Object spelled(Row row, Column column, boolean hasBrackets) {
        if (!(row.get(column) instanceof String text) || text.isEmpty() || ABSENT.contains(text)) {
            return null;
        }
        Object typed = hasBrackets && text.startsWith("[") ? text : value(row, column);
        return typed instanceof List<?> || (typed != null && typed.toString().equals(text)) ? typed : text;
    }

    static @Nullable Object value(String text) {
        boolean list = text.startsWith("[") && text.endsWith("]");
        if (!list && !(text.startsWith("{") && text.endsWith("}"))) {
            return scalar(text);
        }
        try {
            return typed(Json.parse(text));
        } catch (IllegalArgumentException e) {
            if (Limits.isExceeded(e)) {
                throw e;
            }
            boolean flat = list && text.lastIndexOf('[') == 0 && text.length() <= LONGEST_PLAIN_LIST;
            return flat ? elements(text) : text;
        }
    }

    private static @Nullable Object typed(@Nullable Object json) {
        if (json instanceof List<?> list) {
            return list.stream().map(CsvCells::typed).toList();
        }
        return json instanceof Double ? scalar(json.toString()) : json;
    }

    /**
     * Reads the texts in so many levels of arrays as if they were cells. A cas of {@code ["1","2"]} must match a write of
     * {@code 1}, since a cell cannot say that it is text.
     */
    static @Nullable Object asCells(@Nullable Object value, int levels) {
        if (levels == 0 || !(value instanceof List<?> list)) {
            return value;
        }
        return list.stream()
                .map(element -> element instanceof String text ? scalar(text) : asCells(element, levels - 1))
                .toList();
    }

    /** The elements of a list that is not JSON: {@code [1 2]}, {@code ('a', 'b')}, {@code 1->2}. */
    static List<@Nullable Object> elements(String text) {
        boolean bracketed = text.length() > 1 && "[(".indexOf(text.charAt(0)) >= 0;
        String inner = (bracketed ? text.substring(1, text.length() - 1) : text).strip();
        List<@Nullable Object> elements = new ArrayList<>();
        Arrays.stream(BETWEEN_ELEMENTS.split(inner, -1)).forEach(element -> elements.add(scalar(unquoted(element))));
        return Collections.unmodifiableList(elements);
    }

    private static String unquoted(String text) {
        boolean quoted = text.length() > 1
                && "'\"".indexOf(text.charAt(0)) >= 0
                && text.charAt(text.length() - 1) == text.charAt(0);
        return quoted ? text.substring(1, text.length() - 1) : text;
    }

    private static @Nullable Object scalar(String text) {
        if (text.isEmpty() || ABSENT.contains(text)) {
            return null;
        }
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.valueOf(text);
        }
        if (text.charAt(0) > '9') {
            return text;
        }
        Matcher whole = WHOLE.matcher(text);
        if (whole.matches()) {
            return EdnReader.whole(whole.group(1));
        }
        if (FRACTION.matcher(text).matches()) {
            String pointed = text.replace(',', '.');
            Double number = Double.valueOf(pointed);
            return number.toString().equals(pointed) ? number : text;
        }
        return text;
    }
}
