package dev.minos.report.internal.html;

import dev.minos.checker.internal.text.Excerpts;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.Values;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.judge.stored.Standing;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/** Formats numbers, times and stored values for people to read. */
public final class Formats {
    public static final int VALUE_LENGTH = 40;

    private static final int KEY_LENGTH = 60;
    private static final int KEY_START = 30;
    private static final int KEY_END = 15;

    private Formats() {}

    /**
     * Formats a stored value. Text is quoted and shortened, and its control and direction characters are made visible.
     */
    public static String value(@Nullable Object value) {
        return value(value, VALUE_LENGTH);
    }

    /**
     * Formats a stored value in about {@code limit} characters. Only the elements of a collection that fit are visited.
     */
    public static String value(@Nullable Object value, int limit) {
        if (value == null) {
            return "nothing";
        }
        if (value instanceof Excerpts.Excerpt excerpt) {
            return StoredText.label(excerpt.text(), excerpt.text().length());
        }
        int size =
                value instanceof Collection<?> all ? all.size() : value instanceof Map<?, ?> all ? all.size() : limit;
        String whole = size < limit ? Values.text(value) : null;
        if (whole != null && whole.length() <= limit) {
            return StoredText.label(whole, limit);
        }
        if (value instanceof Collection<?> elements) {
            return value instanceof Set ? elements("#{", elements, "}", limit) : elements("[", elements, "]", limit);
        }
        if (value instanceof Map<?, ?> map) {
            return elements("{", map.entrySet(), "}", limit);
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return StoredText.label(String.valueOf(entry.getKey()), limit) + ": " + element(entry.getValue(), limit);
        }
        return value instanceof String text
                ? '"' + StoredText.label(text, limit) + '"'
                : visible(value.toString(), limit);
    }

    /**
     * Returns excerpts that show where the values of these operations differ, if {@code limit} characters would not
     * show it.
     */
    public static Excerpts excerpts(Stream<Operation> operations, int limit) {
        return Excerpts.among(operations, limit, "…");
    }

    private static String elements(String open, Collection<?> elements, String close, int limit) {
        StringBuilder out = new StringBuilder(open);
        int shown = 0;
        for (Object element : elements) {
            out.append(shown == 0 ? "" : ", ");
            if (out.length() >= limit) {
                return out + "… " + count(elements.size() - shown) + " more" + close;
            }
            // An element that has begun is not cut off after a few characters; the limit shrinks with the depth.
            out.append(element(element, Math.max(limit - out.length(), Math.min(limit - 1, VALUE_LENGTH / 2))));
            shown++;
        }
        return out + close;
    }

    private static String element(@Nullable Object element, int limit) {
        return element == null ? "null" : value(element, limit);
    }

    /**
     * Formats a key, or returns an empty string for null. A long key keeps its start and its end, and a hash stands for
     * the rest.
     */
    public static String key(@Nullable Object key) {
        String text = key == null ? "" : Phrases.wholeKey(key);
        if (text.codePointCount(0, text.length()) > KEY_LENGTH) {
            text = text.substring(0, text.offsetByCodePoints(0, KEY_START)) + "…"
                    + text.substring(text.offsetByCodePoints(text.length(), -KEY_END))
                    + " (hash " + Integer.toHexString(text.hashCode()) + ")";
        }
        return StoredText.label(text, text.length());
    }

    /**
     * Returns at most {@code limit} characters of the text. Invisible characters and Unicode's direction marks, which
     * would reverse the text, are written as their codes.
     */
    public static String visible(String text, int limit) {
        StringBuilder out = new StringBuilder();
        int shown = 0;
        int i = 0;
        while (i < text.length() && shown < limit) {
            int c = text.codePointAt(i);
            int type = Character.getType(c);
            if (type == Character.CONTROL || type == Character.FORMAT || type == Character.SURROGATE) {
                String hex = Integer.toHexString(c);
                out.append("\\u")
                        .append("0".repeat(Math.max(0, 4 - hex.length())))
                        .append(hex);
            } else {
                out.appendCodePoint(c);
            }
            i += Character.charCount(c);
            shown++;
        }
        if (i < text.length()) {
            out.append("… (").append(count(text.length())).append(" characters)");
        }
        return out.toString();
    }

    /** Formats a coordinate or length in a drawing. */
    public static String number(double value) {
        return String.format(Locale.ROOT, value == Math.rint(value) ? "%.0f" : "%.1f", value);
    }

    public static String count(long n) {
        return n >= 0 && n < 1_000 ? Long.toString(n) : String.format(Locale.ROOT, "%,d", n);
    }

    public static String count(long n, String one) {
        return Plural.groupedCount(n, one);
    }

    public static String duration(long nanos) {
        return Phrases.duration(nanos);
    }

    /** Formats a moment of the run as its charts show it. */
    public static String moment(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }

    /** Formats an ISO 8601 timestamp for people to read, to the second. */
    public static String date(String iso) {
        return iso.length() >= 19 && iso.charAt(10) == 'T'
                ? visible(iso.substring(0, 19).replace('T', ' '), 19) + " UTC"
                : visible(iso, 40);
    }

    public static String percent(long part, long whole) {
        if (whole == 0) {
            return "–";
        }
        double share = 100.0 * part / whole;
        // Never round up to 100 % while a part is missing.
        if (part < whole && share > 99.9) {
            return "99.9 %";
        }
        if (part > 0 && share < 0.1) {
            return "< 0.1 %";
        }
        return String.format(Locale.ROOT, share == Math.rint(share) ? "%.0f %%" : "%.1f %%", share);
    }

    public static String list(List<String> parts) {
        int n = parts.size();
        return n <= 1
                ? String.join("", parts)
                : String.join(", ", parts.subList(0, n - 1)) + " and " + parts.get(n - 1);
    }

    /** Returns the outcome as a heading. */
    public static String outcome(Conclusion conclusion) {
        String words = RunVerdict.outcome(conclusion);
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }

    /** Returns the word for an outcome that may not be final. */
    public static String outcome(Standing standing, Conclusion conclusion) {
        return StringUtils.capitalize(standing.word(conclusion));
    }

    /** Returns a mark that tells outcomes apart without colour. */
    public static String mark(Conclusion conclusion) {
        return switch (conclusion) {
            case EXPECTED -> "✓";
            case VIOLATED -> "✗";
            case FAILED -> "!";
            case UNKNOWN -> "?";
        };
    }
}
