package dev.minos.report.internal.html;

import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps a browser from hiding what tells keys and values apart. The results must not be escaped a second time. */
public final class StoredText {
    private static final String RIGHT_TO_LEFT =
            "\\u0590-\\u08ff\\ufb1d-\\ufdff\\ufe70-\\ufefc\\x{10800}-\\x{10fff}\\x{1e800}-\\x{1efff}";
    /** A whole value that begins with a right-to-left letter, or else right-to-left words. */
    private static final String ISOLATED = "(?<=%2$s)[%1$s][^\"…]*|[%1$s](?:[%1$s ]*[%1$s])?";

    private static final Pattern IN_LABEL = Pattern.compile(ISOLATED.formatted(RIGHT_TO_LEFT, "^|\""));
    private static final Pattern IN_SENTENCE = Pattern.compile(ISOLATED.formatted(RIGHT_TO_LEFT, "\""));
    /** A character with its combining marks, unless it is plain ASCII. */
    private static final Pattern CHARACTER = Pattern.compile("(?=.?\\P{ASCII})\\X");

    private static final Pattern OTHER_SPACE = Pattern.compile("[\\p{Z}&&[^ ]]");
    /** Spaces at the ends of the text or of a quotation, and several in a row. */
    private static final Pattern HIDDEN_SPACE = Pattern.compile("(?<=^|^\"| ) | (?=$|\"$| )");

    private StoredText() {}

    /** A key or value. Spaces that a browser would drop or merge become ␣. */
    public static String label(String text, int limit) {
        String visible = Formats.visible(text, limit);
        return legible(visible.contains(" ") ? HIDDEN_SPACE.matcher(visible).replaceAll("␣") : visible, IN_LABEL);
    }

    /**
     * Text that quotes keys and values, for an element that preserves spaces. Other kinds of space and decomposed
     * characters are written as their code. Right-to-left words are isolated, or they would change
     * places with the values and numbers beside them.
     */
    public static String sentence(String text, int limit) {
        return legible(Formats.visible(text, limit), IN_SENTENCE);
    }

    private static String legible(String text, Pattern isolated) {
        // The patterns are slow, and a long history has millions of plain numbers.
        if (text.chars().allMatch(c -> c < 0x80)) {
            return text;
        }
        String shown = CHARACTER.matcher(text).replaceAll(found -> Matcher.quoteReplacement(distinct(found.group())));
        return isolated.matcher(shown).replaceAll("\u2067$0\u2069");
    }

    private static String distinct(String character) {
        if (Normalizer.isNormalized(character, Normalizer.Form.NFC)
                && !OTHER_SPACE.matcher(character).find()) {
            return character;
        }
        return character
                .codePoints()
                .mapToObj(c -> c < 0x80 ? Character.toString(c) : "\\u%04x".formatted(c))
                .collect(Collectors.joining());
    }

    /** The width in a monospaced font, in which Chinese characters and emoji take two columns. */
    public static int columns(String text) {
        return text.codePoints().map(c -> c >= 0x2e80 ? 2 : 1).sum();
    }
}
