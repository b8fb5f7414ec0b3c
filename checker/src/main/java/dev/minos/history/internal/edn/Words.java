package dev.minos.history.internal.edn;

import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.column.EdnText;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A cache of the short ASCII words that every event repeats, so that they cost no objects. One thread. */
public final class Words {
    public static final int LONGEST = 16;

    /** A word as a string and as a keyword; the two numbers hold its bytes. */
    public record Word(String name, EdnText keyword, long high, long low) {}

    private final @Nullable Word[] slots = new Word[256];

    /** The word in {@code bytes[from, to)}, which are printable ASCII. */
    public Word of(byte[] bytes, int from, int to) {
        if (to - from > LONGEST) {
            return create(text(bytes, from, to), 0, 0);
        }
        long low = ByteSearch.word(bytes, from, Math.min(8, to - from));
        long high = to - from > 8 ? ByteSearch.word(bytes, from + 8, to - from - 8) : 0;
        int first = (int) ((low + 31 * high) * 0x9E3779B97F4A7C15L >>> 56);
        // Two slots for each word, or a collision of two field names would cost objects in every event.
        Word word = slots[first];
        if (word != null && word.low == low && word.high == high) {
            return word;
        }
        Word second = slots[first ^ 1];
        if (second != null && second.low == low && second.high == high) {
            return second;
        }
        return add(bytes, from, to, first, high, low);
    }

    private Word add(byte[] bytes, int from, int to, int first, long high, long low) {
        // An interned name equals a literal at once. Interning is too slow for words that keep replacing each other.
        String name = text(bytes, from, to);
        Word created = create(slots[first ^ 1] == null ? name.intern() : name, high, low);
        slots[slots[first] == null ? first : first ^ 1] = created;
        return created;
    }

    private static String text(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    }

    private static Word create(String name, long high, long low) {
        return new Word(name, new EdnText(":".concat(name)), high, low);
    }
}
