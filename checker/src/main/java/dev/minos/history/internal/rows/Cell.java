package dev.minos.history.internal.rows;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One of the {@link Cells} as an object. It remembers what was made of it, so that a text that repeats is examined once. One
 * thread.
 */
final class Cell {
    final @Nullable Object content;

    private @Nullable String text;
    private @Nullable String word;
    private boolean isTyped;
    private @Nullable Object typed;

    Cell(@Nullable Object content) {
        this.content = content;
    }

    /** Without the spaces around it; empty if there is no content. */
    String text() {
        if (text == null) {
            text = content == null ? "" : content.toString().strip();
        }
        return text;
    }

    String word() {
        if (word == null) {
            word = Header.plain(text());
        }
        return word;
    }

    /** The typing must be the same in every call. */
    @Nullable
    Object typed(Function<String, @Nullable Object> typing) {
        if (!isTyped) {
            typed = content instanceof String ? typing.apply(text()) : content;
            isTyped = true;
        }
        return typed;
    }
}
