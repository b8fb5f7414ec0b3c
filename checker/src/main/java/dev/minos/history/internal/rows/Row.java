package dev.minos.history.internal.rows;

import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.text.BadInput;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One record of a table, with its fields matched to columns. One thread. */
public final class Row {
    /** What people write in a column of errors when there was none. */
    private static final Pattern NO_ERROR = Pattern.compile(
            "(?i)-{0,2}|(-?0+|20[014])([.,]0+)?|\\[\\s*]|\\\\N|none|null|nil|<nil>|undefined|n/?a|nan|no(.?error)?|f(alse)?|n|ok|success");

    private final Rows rows;
    private final Rows.Shape shape;
    private final int record;

    Row(Rows rows, Rows.Shape shape, int record) {
        this.rows = rows;
        this.shape = shape;
        this.record = record;
    }

    /** Its number in the table. */
    public int record() {
        return record;
    }

    public long line() {
        return rows.table().line(record);
    }

    public Header header() {
        return shape.header();
    }

    /** The code of the cell. */
    public int code(Column column) {
        return shape.field(column).code(record);
    }

    /** The field of the column, or the one that would be it. */
    public Field field(Column column) {
        return header().has(column) ? shape.field(column) : rows.table().field(column.label());
    }

    /** Null if the column is absent or the cell is empty. A number in CSV is its text. */
    public @Nullable Object get(Column column) {
        Object content = shape.field(column).get(record);
        return content instanceof Long && rows.isCsv() ? content.toString() : content;
    }

    /** The cell as text; null if it is empty. */
    public @Nullable String text(Column column) {
        String text = rows.texts.of(code(column));
        return text.isEmpty() ? null : text;
    }

    /** The cell as a keyword, without case and punctuation; empty if the cell is. */
    public String word(Column column) {
        return rows.words.of(code(column));
    }

    /** The cell of a column that was not recognized, as a keyword. */
    public String word(String name) {
        return rows.words.of(rows.table().field(name).code(record));
    }

    /** The text of a column that was not recognized; empty if the cell is. */
    public String text(String name) {
        return rows.texts.of(rows.table().field(name).code(record));
    }

    /** The first error that any of its columns reports; null if there was none. */
    public @Nullable String error() {
        for (Field field : shape.errors()) {
            String error = rows.errors.of(field.code(record));
            if (!error.isEmpty()) {
                return error;
            }
        }
        return null;
    }

    /** Whether this content of an error field reports an error. */
    public static boolean isError(String text) {
        return !text.isEmpty() && !NO_ERROR.matcher(text).matches();
    }

    public boolean isAppend() {
        String f = word(Column.F).equals("append") ? text(Column.F) : null;
        return "append".equalsIgnoreCase(f) || ":append".equalsIgnoreCase(f);
    }

    /** An error that names the column and quotes the cell. */
    public BadInput bad(Column column, String problem) {
        String text = text(column);
        String found = text == null ? "empty" : "'" + BadInput.brief(text) + "'";
        return new BadInput(line(), "\"" + header().name(column) + "\" is " + found + "; " + problem);
    }
}
