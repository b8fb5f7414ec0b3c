package dev.minos.history.internal.convention;

import java.util.Locale;

/** What a word may say about the end of an operation. The constants are the outcomes of {@code --field}. */
public enum Meaning {
    OK,
    /** The operation had no effect. */
    FAIL,
    /** The outcome is unknown. */
    INFO,
    /** The operation found no key, or an empty queue. */
    ABSENT,
    /** A cas saw another value. */
    MISMATCH;

    /** Returns the rule of {@code --field} that gives this meaning to a word of a field. */
    public String rule(String field, String word) {
        return name().toLowerCase(Locale.ROOT) + "=" + field + (word.equals("true") ? "" : ":" + word);
    }
}
