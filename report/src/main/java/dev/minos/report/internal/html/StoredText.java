package dev.minos.report.internal.html;

import java.util.regex.Pattern;

/** Keeps a browser from hiding what tells keys and values apart. The results must not be escaped a second time. */
public final class StoredText {
    private static final String RIGHT_TO_LEFT =
            "\\u0590-\\u08ff\\ufb1d-\\ufdff\\ufe70-\\ufefc\\x{10800}-\\x{10fff}\\x{1e800}-\\x{1efff}";
    private static final Pattern RIGHT_TO_LEFT_WORDS =
            Pattern.compile("[%1$s](?:[%1$s ]*[%1$s])?".formatted(RIGHT_TO_LEFT));
    private static final Pattern OTHER_SPACE = Pattern.compile("[\\p{Z}&&[^ ]]");
    /** Spaces at the ends of the text or of a quotation, and several in a row. */
    private static final Pattern HIDDEN_SPACE = Pattern.compile("(?<=^|^\"| ) | (?=$|\"$| )");

    private StoredText() {}

    /** A key or value. Spaces that a browser would drop or merge become ␣. */
    static String label(String text, int limit) {
        return legible(HIDDEN_SPACE.matcher(Formats.visible(text, limit)).replaceAll("␣"));
    }

    /**
     * Text that quotes keys and values, for an element that preserves spaces. Other kinds of space are written as their
     * code. Right-to-left words are isolated, or they would change places with the values and numbers beside them.
     */
    public static String sentence(String text, int limit) {
        return legible(Formats.visible(text, limit));
    }

    private static String legible(String text) {
        String spaced = OTHER_SPACE
                .matcher(text)
                .replaceAll(space -> "\\\\u%04x".formatted(space.group().codePointAt(0)));
        return RIGHT_TO_LEFT_WORDS.matcher(spaced).replaceAll("\u2067$0\u2069");
    }

    /** The width in a monospaced font, in which Chinese characters and emoji take two columns. */
    public static int columns(String text) {
        return text.codePoints().map(c -> c >= 0x2e80 ? 2 : 1).sum();
    }
}
