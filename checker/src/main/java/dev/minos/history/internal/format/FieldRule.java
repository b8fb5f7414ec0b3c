package dev.minos.history.internal.format;

import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.edn.Edn;
import dev.minos.history.internal.rows.IsoTime;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One {@code MEANING=FIELD[:CONTENT]} of {@code --field}.
 *
 * @param content what the field holds where the meaning applies; null if the field is renamed
 */
public record FieldRule(
        String meaning, String field, @Nullable String content) {
    /** The meaning in a proposed rule that only the user can fill in. */
    public static final String GAP = "MEANING";

    /** The outcomes that a rule can mean. If several apply to an operation, the first counts. */
    static final List<String> OUTCOMES = List.of("info", "fail", "absent", "mismatch", "ok");

    private static final List<String> FIELDS = List.of(
            "process type f key value output expected new start end duration time outcome error actual mode node order ignore"
                    .split(" ", -1));
    private static final Set<String> UNSET = Set.of("", "false", "0", "null", "nil", "<nil>");
    private static final Pattern FALSE =
            Pattern.compile("(?i)|f(alse)?|no?|off|-?0+([.,]0+)?|null|nil|<nil>|none|\\\\N");
    private static final Pattern TRUE = Pattern.compile("(?i)t(rue)?|y(es)?|on|1([.,]0+)?");

    /** Parses a rule, and throws {@link IllegalArgumentException} if the text is no rule. */
    public static FieldRule parse(String text) {
        String[] sides = text.split("=", 2);
        String meaning = sides[0];
        if (meaning.equals(GAP)) {
            throw new IllegalArgumentException(
                    "--field is '" + text + "'; put what that means in place of " + GAP + ".");
        }
        boolean isWord = (meaning.equals("ignore") && text.contains(":"))
                || OUTCOMES.contains(meaning)
                || Functions.KNOWN.contains(meaning)
                || meaning.matches("invoke|return");
        if (sides.length < 2 || sides[1].isEmpty() || !(isWord || FIELDS.contains(meaning))) {
            throw new IllegalArgumentException("--field is '" + text + "', expected MEANING=FIELD for "
                    + String.join(", ", FIELDS) + "; or MEANING=FIELD[:CONTENT] for invoke, return, "
                    + String.join(", ", OUTCOMES) + " or a function such as read.");
        }
        String[] source = sides[1].split(":", isWord ? 2 : 1);
        return new FieldRule(
                meaning.intern(), source[0].intern(), source.length == 2 ? source[1] : isWord ? "true" : null);
    }

    /** Returns whether a rule with this field or content survives being printed and pasted. */
    public static boolean isPrintable(String part) {
        return part.matches("[^,\\p{Cc}]{1,100}");
    }

    /** Returns the option that states these rules, quoted for a shell. */
    public static String option(List<String> rules) {
        return "--field " + quoted(String.join(",", rules));
    }

    /** Returns a word as a shell needs it. */
    public static String quoted(String word) {
        return word.matches("[\\w.,:=+/@%-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the fields that the rule names. A key may have several, unless a field has the whole name. */
    public List<String> fields(Collection<String> ofFile) {
        return meaning.equals("key") && !ofFile.contains(field) ? List.of(field.split("\\+", -1)) : List.of(field);
    }

    public boolean renames() {
        return content == null;
    }

    public boolean isFlag() {
        return "true".equals(content) || "false".equals(content);
    }

    public boolean holds(@Nullable Object found) {
        return isFlag() ? isTrue(found) == "true".equals(content) : text(found).equals(content);
    }

    public static boolean isTrue(@Nullable Object flag) {
        String text = text(flag);
        return !text.isEmpty()
                && !text.equals("false")
                && (text.equals("true") || !FALSE.matcher(text).matches());
    }

    /** Returns whether the text is a known spelling of true or false. */
    public static boolean isBoolean(String text) {
        return !isTrue(text) || text.equals("true") || TRUE.matcher(text).matches();
    }

    @Override
    public String toString() {
        return meaning + "=" + field + (content == null || content.equals("true") ? "" : ":" + content);
    }

    /**
     * Returns whether a content differs from the zero values. Go omits zero values, so a missing field is as good as
     * false, 0 or an empty text.
     */
    public static boolean isSet(@Nullable Object content) {
        return !UNSET.contains(text(content).toLowerCase(Locale.ROOT));
    }

    /** Returns a number or an ISO time as a number that can be compared, or NaN for any other text. */
    public static double time(String text) {
        IsoTime iso = IsoTime.parse(text);
        return iso != null
                ? iso.seconds().doubleValue()
                : text.matches("-?\\d+(\\.\\d+)?([eE]\\d+)?") ? Double.parseDouble(text) : Double.NaN;
    }

    public static String text(@Nullable Object content) {
        return content == null ? "" : Edn.name(content).strip();
    }
}
