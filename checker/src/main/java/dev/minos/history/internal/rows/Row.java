package dev.minos.history.internal.rows;

import dev.minos.history.internal.text.BadInput;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One operation as it is in the file.
 *
 * @param cells in the order of the header; times are still text, so that no digit is lost
 */
public record Row(long line, Header header, List<@Nullable Object> cells) {
    /** What people write in a column of errors when there was none. */
    private static final Pattern NO_ERROR = Pattern.compile(
            "(?i)-{0,2}|(-?0+|20[014])([.,]0+)?|\\[\\s*]|\\\\N|none|null|nil|<nil>|undefined|n/?a|nan|no(.?error)?|f(alse)?|n|ok|success");

    /** Null if the column is absent or the cell is empty. */
    public @Nullable Object get(Column column) {
        int at = header.position(column);
        return at < 0 || at >= cells.size() ? null : cells.get(at);
    }

    /** The cell as text; null if it is empty. */
    public @Nullable String text(Column column) {
        Object cell = get(column);
        String text = cell == null ? "" : cell.toString().strip();
        return text.isEmpty() ? null : text;
    }

    /** The cell as a keyword, without case and punctuation; empty if the cell is. */
    public String word(Column column) {
        String text = text(column);
        return text == null ? "" : Header.plain(text);
    }

    /** The same for a column that was not recognized. */
    public String word(String name) {
        int at = header.names().indexOf(name);
        Object cell = at < 0 || at >= cells.size() ? null : cells.get(at);
        return cell == null ? "" : Header.plain(cell.toString());
    }

    /** The first error that any of its columns reports; null if there was none. */
    public @Nullable String error() {
        for (int at : header.errors) {
            String text = at < cells.size() ? String.valueOf(cells.get(at)).strip() : "";
            if (isError(text)) {
                return text;
            }
        }
        return null;
    }

    /** Whether this content of an error field reports an error. */
    public static boolean isError(String text) {
        return !NO_ERROR.matcher(text).matches();
    }

    public boolean isAppend() {
        String f = text(Column.F);
        return "append".equalsIgnoreCase(f) || ":append".equalsIgnoreCase(f);
    }

    /** An error that names the column and quotes the cell. */
    public BadInput bad(Column column, String problem) {
        String text = text(column);
        String found = text == null ? "empty" : "'" + BadInput.brief(text) + "'";
        return new BadInput(line, "\"" + header.name(column) + "\" is " + found + "; " + problem);
    }
}
