package dev.minos.kv.http.request;

import dev.minos.kv.Suggestion;
import java.util.Collection;
import java.util.List;

/** Names from a request in error messages. */
public final class Names {
    private static final int MOST_CHARS = 200;

    private Names() {}

    static String shortened(String name) {
        return shortened(name, MOST_CHARS);
    }

    /** Leaves out the middle, because a message often gives its reason after the text that it quotes. */
    public static String shortened(String text, int most) {
        if (text.length() <= most) {
            return text;
        }
        int head = most / 2;
        int tail = text.length() - most / 2;
        return text.substring(0, Character.isLowSurrogate(text.charAt(head)) ? head - 1 : head) + "…"
                + text.substring(Character.isLowSurrogate(text.charAt(tail)) ? tail + 1 : tail);
    }

    /** As {@link Suggestion#of}, but a name that differs only in case always wins. */
    static String hint(String unknown, Collection<String> known) {
        return known.stream()
                .filter(unknown::equalsIgnoreCase)
                .findFirst()
                .map(name -> Suggestion.of(name, List.of(name)))
                .orElseGet(() -> Suggestion.of(unknown, known.stream().sorted().toList()));
    }
}
