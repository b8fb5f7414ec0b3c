package dev.minos.checker.txn.internal.observe;

import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.Anomaly.Step;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Words about a history, with the operations and steps that they name. A statement that is put together from phrases of
 * {@link Mentions} therefore cites all that it mentions.
 */
public record Phrase(String text, List<Integer> operations, List<Step> steps) {
    /** @param parts phrases, or anything that cites nothing */
    public static Phrase of(String format, Object... parts) {
        return new Phrase(
                String.format(Locale.ROOT, format, parts), all(parts, Phrase::operations), all(parts, Phrase::steps));
    }

    private static <T> List<T> all(Object[] parts, Function<Phrase, List<T>> cited) {
        return Arrays.stream(parts)
                .filter(Phrase.class::isInstance)
                .flatMap(part -> cited.apply((Phrase) part).stream())
                .distinct()
                .toList();
    }

    public Evidence fact() {
        return new Evidence(text, operations, null, steps);
    }

    @Override
    public String toString() {
        return text;
    }
}
