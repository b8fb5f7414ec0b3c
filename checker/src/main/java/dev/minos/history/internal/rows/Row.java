package dev.minos.history.internal.rows;

import dev.minos.history.internal.text.BadInput;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One operation as it is in the file. One thread. */
public final class Row {
    /** What people write in a column of errors when there was none. */
    private static final Pattern NO_ERROR = Pattern.compile(
            "(?i)-{0,2}|(-?0+|20[014])([.,]0+)?|\\[\\s*]|\\\\N|none|null|nil|<nil>|undefined|n/?a|nan|no(.?error)?|f(alse)?|n|ok|success");

    private final long line;
    private final Header header;
    private final Cells cells;

    /** From {@link #from} on, the codes of the cells in the order of the header; a row may have fewer. */
    private final int[] codes;

    private final int from;
    final int width;

    Row(long line, Header header, Cells cells, int[] codes, int from, int width) {
        this.line = line;
        this.header = header;
        this.cells = cells;
        this.codes = codes;
        this.from = from;
        this.width = width;
    }

    public long line() {
        return line;
    }

    public Header header() {
        return header;
    }

    int code(int position) {
        return position < 0 || position >= width ? Cells.NULL : codes[from + position];
    }

    void replace(int position, int code) {
        codes[from + position] = code;
    }

    Cell at(int position) {
        return cells.cell(code(position));
    }

    /** Null if the column is absent or the cell is empty. */
    public @Nullable Object get(Column column) {
        return cells.content(code(header.position(column)));
    }

    /** The same, but a text is given its type. The typing must be the same for all cells, and take plain digits for a long. */
    public @Nullable Object typed(Column column, Function<String, @Nullable Object> typing) {
        int code = code(header.position(column));
        long whole = cells.whole(code);
        return whole == Cells.NOT_WHOLE ? cells.cell(code).typed(typing) : (Object) whole;
    }

    /** As {@link Cells#whole(int)}. */
    long whole(Column column) {
        return cells.whole(code(header.position(column)));
    }

    /** The cell as text; null if it is empty. */
    public @Nullable String text(Column column) {
        String text = at(header.position(column)).text();
        return text.isEmpty() ? null : text;
    }

    /** The cell as a keyword, without case and punctuation; empty if the cell is. */
    public String word(Column column) {
        return at(header.position(column)).word();
    }

    /** The same for a column that was not recognized. */
    public String word(String name) {
        return at(header.names().indexOf(name)).word();
    }

    /** The text of a column that was not recognized; empty if the cell is. */
    public String text(String name) {
        return at(header.names().indexOf(name)).text();
    }

    /** The first error that any of its columns reports; null if there was none. */
    public @Nullable String error() {
        return header.errors.isEmpty()
                ? null
                : header.error(position -> at(position).text());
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
        return new BadInput(line, "\"" + header.name(column) + "\" is " + found + "; " + problem);
    }
}
