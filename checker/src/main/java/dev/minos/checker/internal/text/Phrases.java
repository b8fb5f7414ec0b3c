package dev.minos.checker.internal.text;

import dev.minos.history.Operation;
import dev.minos.history.Values;
import dev.minos.history.internal.edn.ValueText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The words for values, keys and operations that all explanations share. */
public final class Phrases {
    /** The reason that a search gives for a violation, since it knows no more. */
    public static final String NO_ORDER = "no order of the operations explains what they returned";

    /** The roles in a counterexample of a model that is not a register. */
    public static final String CULPRIT = "does not fit";

    public static final String REQUIRED = "must be explained";
    public static final String INDETERMINATE = "does not help, whenever it took effect";

    /** The role of an operation that pictures fold away. */
    public static final String SETUP = "leads up to the state";

    private static final int LONGEST = 100;
    private static final Pattern INTEGER = Pattern.compile("-?\\d+");

    private Phrases() {}

    /** Returns a value as the file has it, so its type can be seen: {@code 7}, {@code 7.0} and {@code "7"} differ. */
    public static String value(@Nullable Object value) {
        return value == null ? "nothing" : abridged(Values.text(value));
    }

    /**
     * Returns the text of a key: a string as it is unless that would hide a space, and anything else as the file has
     * it.
     */
    public static String key(@Nullable Object key) {
        return abridged(key instanceof String text && !hidesSpace(text) ? text : Values.text(key));
    }

    private static boolean hidesSpace(String text) {
        return text.startsWith(" ")
                || text.endsWith(" ")
                || !ValueText.withVisibleSpaces(text).equals(text);
    }

    /**
     * Returns the text of a key without abridging it. A string of digits is quoted, since the number is another key.
     */
    public static String wholeKey(@Nullable Object key) {
        return key instanceof String text && !INTEGER.matcher(text).matches() ? text : Values.text(key);
    }

    /**
     * Returns a long text as its beginning, its length and its hash. The hash tells apart long values that begin alike.
     */
    private static String abridged(String text) {
        return text.length() <= 2 * LONGEST
                ? text
                : shortened(text) + " (" + text.length() + " characters, hash " + Integer.toHexString(text.hashCode())
                        + ")";
    }

    /** Returns the beginning of a text that is too long for a sentence. */
    public static String shortened(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
    }

    /** Returns a phrase such as "the stale read of key 3 by process 1". The phrase for a cas also names its values. */
    public static String operation(Operation operation) {
        boolean isCas = operation.f().equals(Operation.CAS);
        return "the " + (operation.mode() == null ? "" : operation.mode() + " ")
                + (isCas ? "compare-and-set" : operation.f())
                + (operation.key() == null ? "" : " of key " + key(operation.key()))
                + " by process " + operation.process()
                + (isCas
                        ? " (expected " + value(operation.expected()) + ", new " + value(operation.argument()) + ")"
                        : "");
    }

    /** Returns the number and the noun, such as "1 key" or "2 keys". */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Returns the line that stands for the operations with the role {@link #SETUP}. */
    public static String folded(int operations) {
        return operations + (operations == 1 ? " more operation leads" : " more operations lead") + " up to this state";
    }

    /**
     * Returns a duration as the terminal and the pages show it. {@code millis} in {@code common.js} does the same in a
     * browser.
     */
    public static String duration(long nanos) {
        if (nanos >= 119_950_000_000L) {
            long seconds = Math.round(nanos / 1e9);
            return seconds / 60 + " min " + seconds % 60 + " s";
        }
        if (nanos >= 999_500_000) {
            return Math.round(nanos / 1e8) / 10.0 + " s";
        }
        if (nanos > 0 && nanos < 1_000) {
            return nanos + " ns";
        }
        MathContext digits = new MathContext(nanos < 100_000_000 ? 2 : 3);
        return BigDecimal.valueOf(nanos, 6).round(digits).stripTrailingZeros().toPlainString() + " ms";
    }

    /** Returns the text as the beginning of a sentence. */
    public static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** Returns a moment or a duration of a run with one decimal, such as "12.3 s". */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
