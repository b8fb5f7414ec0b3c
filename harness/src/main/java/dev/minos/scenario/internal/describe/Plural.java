package dev.minos.scenario.internal.describe;

import dev.minos.checker.internal.text.Phrases;
import java.util.Locale;

/** Writes a number with a noun whose plural ends in "s". */
public final class Plural {
    private Plural() {}

    /** Returns the number and the noun, such as "1 key" or "1200 keys". */
    public static String count(long number, String noun) {
        return Phrases.count(number, noun);
    }

    /** Returns the number with thousands separators and the noun, such as "1,200 keys". */
    public static String groupedCount(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s", number, noun(number, noun));
    }

    /** Returns the noun alone, in the form that fits the number. */
    public static String noun(long number, String singular) {
        return number == 1 ? singular : singular + "s";
    }
}
