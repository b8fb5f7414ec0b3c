package dev.minos.history.internal.column;

import java.util.Objects;

/**
 * A piece of EDN that has no counterpart among the ordinary values, kept as it was printed: a keyword, symbol,
 * character, ratio or tagged element.
 */
public record EdnText(String text) {
    // Written out, because generating a record's methods takes longer than reading a small file.
    @Override
    public boolean equals(Object other) {
        return other instanceof EdnText that && Objects.equals(text, that.text);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(text);
    }

    @Override
    public String toString() {
        return text;
    }
}
