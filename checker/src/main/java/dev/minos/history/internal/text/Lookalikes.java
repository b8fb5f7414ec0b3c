package dev.minos.history.internal.text;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Names the characters that web pages and word processors put in place of spaces and quotes. */
public final class Lookalikes {
    private Lookalikes() {}

    /** What the character is and how to correct it; null for an ordinary one. */
    public static @Nullable String describe(int c) {
        return switch (c) {
            case 0xA0, 0x2007, 0x202F -> named("a non-breaking space", c, "replace it with a plain space");
            case 0x200B, 0x2060, 0xFEFF -> named("an invisible character", c, "remove it");
            case 0x2018, 0x2019, 0x201C, 0x201D, 0x201E -> named("a typographic quote", c, "replace it with \"");
            default -> null;
        };
    }

    /** The description of the first such character in the text, or else {@code problem}. */
    public static String orElse(String text, String problem) {
        for (int i = 0; i < text.length(); i++) {
            String found = describe(text.charAt(i));
            if (found != null) {
                return found;
            }
        }
        return problem;
    }

    private static String named(String name, int c, String advice) {
        return String.format(Locale.ROOT, "%s (U+%04X); %s", name, c, advice);
    }
}
