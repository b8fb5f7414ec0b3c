package dev.minos.history.internal.table;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the contents of cells mean. That is decided once for each word of the dictionary. One thread. */
public final class Meanings<T> {
    private final Cells cells;
    private final Function<@Nullable Object, T> decide;
    private @Nullable Object[] decided = {};

    public Meanings(Cells cells, Function<@Nullable Object, T> decide) {
        this.cells = cells;
        this.decide = decide;
    }

    @SuppressWarnings("unchecked") // The array holds only results of the function.
    public T of(int code) {
        Object known = code >= 0 && code < decided.length ? decided[code] : null;
        return known == null ? decide(code) : (T) known;
    }

    private T decide(int code) {
        T meaning = decide.apply(cells.get(code));
        if (code >= 0) {
            decided =
                    code < decided.length ? decided : Arrays.copyOf(decided, Math.min(2 * code, cells.wordCount()) + 1);
            decided[code] = meaning;
        }
        return meaning;
    }
}
