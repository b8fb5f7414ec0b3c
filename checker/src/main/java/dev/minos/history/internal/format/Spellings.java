package dev.minos.history.internal.format;

import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Meanings;
import dev.minos.history.internal.table.Table;

/** What the rules of {@code --field} see in the cells of a table, decided once for each word. One thread. */
final class Spellings {
    /**
     * A content.
     *
     * @param text as {@link FieldRule#text} gives it
     * @param plain without case and punctuation
     * @param function the standard name of the function that it would be
     */
    record Spelling(String text, String plain, String function) {}

    final Table table;
    private final Meanings<Spelling> spellings;

    Spellings(Table table) {
        this.table = table;
        spellings = new Meanings<>(table.cells(), content -> {
            String text = FieldRule.text(content);
            return new Spelling(text, Header.plain(text), Functions.standard(text));
        });
    }

    Spelling of(Field field, int record) {
        return spellings.of(field.code(record));
    }
}
