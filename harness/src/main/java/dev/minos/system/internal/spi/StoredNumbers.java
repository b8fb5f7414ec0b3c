package dev.minos.system.internal.spi;

import dev.minos.system.Transaction;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The numbers and lists of a {@link Transaction} as the text that a store holds. */
public final class StoredNumbers {
    private static final int LONGEST = Long.toString(Long.MIN_VALUE).length();

    private StoredNumbers() {}

    /** What an append adds to the text: the number and a space. */
    public static String element(String number) {
        return number + " ";
    }

    /** What a reading step returns; the text is null if the key is absent. */
    public static @Nullable Object result(Transaction.Step step, @Nullable String text) {
        return result(step, text, list -> Arrays.stream(list.split(" ")));
    }

    /** The same for a store whose lists have another form. */
    public static @Nullable Object result(
            Transaction.Step step, @Nullable String text, Function<String, Stream<String>> elements) {
        if (text == null) {
            return null;
        }
        return step.kind() == Transaction.Kind.READ
                ? number(text)
                : elements.apply(text).map(StoredNumbers::number).toList();
    }

    /** A {@code Long}; or the text itself if no transaction would write it so, such as {@code 007}, for the checker to report. */
    public static Object number(String text) {
        if (text.length() > LONGEST) {
            return text;
        }
        try {
            Long number = Long.valueOf(text);
            return number.toString().equals(text) ? number : text;
        } catch (NumberFormatException e) {
            return text;
        }
    }
}
