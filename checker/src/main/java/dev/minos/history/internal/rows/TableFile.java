package dev.minos.history.internal.rows;

import dev.minos.history.internal.table.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of the files whose records are in a table, and what it says beside them.
 *
 * @param end the number of the record after its last
 * @param likelyDecimalMark decides how {@code 1,250} and {@code 1.250} are read when no other number does
 * @param unitExponent from a row of units, the power of ten that converts times to nanoseconds; -1 without one
 * @param unterminated null if the last row has a line end
 * @param hasKnownNames false if rules of {@code --field} may find another header
 */
public record TableFile(
        int end,
        char likelyDecimalMark,
        int unitExponent,
        List<String> notes,
        @Nullable LastCell unterminated,
        boolean hasKnownNames) {
    /** The last cell of a file, and the name of its column. */
    public record LastCell(String name, String text) {}

    /** A file of JSON or EDN that ends here. */
    public static TableFile endingWith(Table table) {
        return new TableFile(table.size(), '.', -1, List.of(), null, true);
    }
}
