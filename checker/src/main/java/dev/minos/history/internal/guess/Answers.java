package dev.minos.history.internal.guess;

import dev.minos.history.Outcome;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the text of an error or a response may mean. These patterns only make a reading plausible, and decide no verdict. */
public final class Answers {
    private static final Pattern ABSENT = Pattern.compile(
            "(?i)empty|exhausted|absent|missing|\\b404\\b|not.?(found|exist)|no.?(such.?)?(key|node|value|element)(?!s)");
    private static final Pattern FAULT = Pattern.compile(
            "(?i)time|deadline|conn|socket|network|closed|down|refused|unavail|unreach|leader|quorum|^HTTP 5"
                    + "|reset|\\beof\\b|pipe|cancel|interrupt|busy|overload|^5\\d\\d\\b");
    private static final Pattern NOTHING = Pattern.compile("(?i)\\W*(nil|null|none|n/?a|undefined|miss|enoent|-)\\W*");
    private static final Pattern ERROR =
            Pattern.compile("(?i)(^|\\W)err|error|exception|time[d_ -]*out|deadline|unavail");

    private Answers() {}

    /** Whether it says that nothing was found. */
    public static boolean isAbsence(String text) {
        return ABSENT.matcher(text).find();
    }

    /** Whether it tells of a timeout, or of a fault of the connection or the cluster. */
    public static boolean isFault(String text) {
        return FAULT.matcher(text).find();
    }

    /** The meaning for {@code --field} of a word that stands where a value should; null if it looks like a value. */
    static @Nullable String meaning(String word) {
        Outcome outcome = FieldGuesses.outcome(word);
        if (word.matches("\\d+|(?i)true|false") || outcome == Outcome.OK) {
            return null;
        } else if (outcome == Outcome.FAIL) {
            return word.equalsIgnoreCase("mismatch") ? "mismatch" : "fail";
        } else if ((isAbsence(word) && !isFault(word)) || NOTHING.matcher(word).matches()) {
            return "absent";
        }
        return outcome == Outcome.INFO || ERROR.matcher(word).find() ? "info" : null;
    }
}
