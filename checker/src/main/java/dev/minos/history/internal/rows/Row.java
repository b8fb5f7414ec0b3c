package dev.minos.history.internal.rows;

import dev.minos.history.internal.text.BadInput;
import java.util.List;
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
    /** In the order of the header; a row may have fewer. */
    final Cell[] cells;

    /** @param contents in the order of the header; times are still text, so that no digit is lost */
    public Row(long line, Header header, List<@Nullable Object> contents) {
        this(line, header, new Cell[contents.size()]);
        for (int at = 0; at < cells.length; at++) {
            cells[at] = new Cell(contents.get(at));
        }
    }

    Row(long line, Header header, Cell[] cells) {
        this.line = line;
        this.header = header;
        this.cells = cells;
    }

    public long line() {
        return line;
    }

    public Header header() {
        return header;
    }

    private @Nullable Cell at(int position) {
        return position < 0 || position >= cells.length ? null : cells[position];
    }

    /** Null if the column is absent or the cell is empty. */
    public @Nullable Object get(Column column) {
        Cell cell = at(header.position(column));
        return cell == null ? null : cell.content();
    }

    /** The same, but a text is given its type. The typing must be the same for all cells of a table. */
    public @Nullable Object typed(Column column, Function<String, @Nullable Object> typing) {
        Cell cell = at(header.position(column));
        return cell == null ? null : cell.typed(typing);
    }

    /** The number that a CSV cell spells in plain digits, or {@link Cell#NOT_WHOLE}. */
    long whole(Column column) {
        Cell cell = at(header.position(column));
        return cell == null ? Cell.NOT_WHOLE : cell.whole;
    }

    /** The cell as text; null if it is empty. */
    public @Nullable String text(Column column) {
        Cell cell = at(header.position(column));
        String text = cell == null ? "" : cell.text();
        return text.isEmpty() ? null : text;
    }

    /** The cell as a keyword, without case and punctuation; empty if the cell is. */
    public String word(Column column) {
        Cell cell = at(header.position(column));
        return cell == null ? "" : cell.word();
    }

    /** The same for a column that was not recognized. */
    public String word(String name) {
        Cell cell = at(header.names().indexOf(name));
        return cell == null ? "" : cell.word();
    }

    /** The text of a column that was not recognized; empty if the cell is. */
    public String text(String name) {
        Cell cell = at(header.names().indexOf(name));
        return cell == null ? "" : cell.text();
    }

    /** The first error that any of its columns reports; null if there was none. */
    public @Nullable String error() {
        for (int i = 0; i < header.errors.size(); i++) {
            Cell cell = at(header.errors.get(i));
            if (cell != null && !cell.text().isEmpty() && isError(cell.text())) {
                return cell.text();
            }
        }
        return null;
    }

    /** Whether this content of an error field reports an error. */
    public static boolean isError(String text) {
        return !NO_ERROR.matcher(text).matches();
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
