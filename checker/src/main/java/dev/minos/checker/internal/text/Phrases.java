package dev.minos.checker.internal.text;

import dev.minos.history.Operation;
import java.util.Collection;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The words for values, keys and operations that all explanations share. */
public final class Phrases {
    /** The reason of a search: it knows no more. */
    public static final String NO_ORDER = "no order of the operations explains what they returned";

    /** The roles in a counterexample of a model that is not a register. */
    public static final String CULPRIT = "the first response that does not fit";

    public static final String REQUIRED = "must be explained";
    public static final String INDETERMINATE = "does not help, whenever it took effect";

    private static final int LONGEST = 100;

    private Phrases() {}

    /** A value whose type can be seen: {@code 7}, {@code 7.0} and {@code "7"} differ. */
    public static String value(@Nullable Object value) {
        return value == null ? "nothing" : element(value);
    }

    private static String element(@Nullable Object value) {
        if (value instanceof Collection<?> elements) {
            StringJoiner text = new StringJoiner(", ", "[", "]");
            elements.forEach(element -> text.add(element(element)));
            return text.toString();
        }
        if (value instanceof Map<?, ?> entries) {
            StringJoiner text = new StringJoiner(", ", "{", "}");
            entries.forEach((name, element) -> text.add(element(name) + "=" + element(element)));
            return text.toString();
        }
        return value instanceof String ? "\"" + value + "\"" : String.valueOf(value);
    }

    /** The beginning of a text that is too long for a sentence. */
    public static String shortened(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
    }

    /** "the stale read of key 3 by process 1"; a cas also names the value that it expected. */
    public static String operation(Operation operation) {
        boolean isCas = operation.f().equals(Operation.CAS);
        return "the " + (operation.mode() == null ? "" : operation.mode() + " ")
                + (isCas ? "compare-and-set" : operation.f())
                + (operation.key() == null ? "" : " of key " + operation.key())
                + " by process " + operation.process()
                + (isCas
                        ? " (expected " + value(operation.expected()) + ", new " + value(operation.argument()) + ")"
                        : "");
    }

    /** The text as the beginning of a sentence. */
    public static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
