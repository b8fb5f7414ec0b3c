package dev.minos.history.internal.rows;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The content of a cell. Rows share the cells that repeat, and a cell remembers what was made of it, so that each distinct
 * text is examined once. One thread.
 */
final class Cell {
    static final long NOT_WHOLE = -1;

    /** The number whose plain digits are the content, such as most times; that text is made only if it is asked for. */
    final long whole;

    private @Nullable Object content;
    private @Nullable String text;
    private @Nullable String word;
    private boolean isTyped;
    private @Nullable Object typed;

    Cell(@Nullable Object content) {
        this.content = content;
        this.whole = NOT_WHOLE;
    }

    Cell(long whole) {
        this.whole = whole;
    }

    @Nullable
    Object content() {
        if (content == null && whole != NOT_WHOLE) {
            content = Long.toString(whole);
        }
        return content;
    }

    /** Without the spaces around it; empty if there is no content. */
    String text() {
        if (text == null) {
            Object held = content();
            text = held == null ? "" : held.toString().strip();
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
            typed = content() instanceof String ? typing.apply(text()) : content;
            isTyped = true;
        }
        return typed;
    }
}
