package dev.minos.checker.internal.text;

import dev.minos.history.Operation;
import dev.minos.history.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows where long values differ that would look alike if only their start were shown, such as JSON documents. Such a value
 * keeps its first characters, the first place where the values with that start differ, and the place where it differs from
 * the most similar one. Immutable.
 */
public final class Excerpts {
    private static final int START = 10;
    private static final int BEFORE = 14;
    private static final int AFTER = 8;

    /** No picture has room for more long elements of a collection. */
    private static final int ELEMENTS = 8;

    private final Map<Object, Excerpt> excerpts = new HashMap<>();

    /** Stands for a value in a picture, which must not shorten it again. */
    public record Excerpt(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    private record Candidate(Object value, String text) {
        static Candidate of(Object value) {
            return new Candidate(value, value instanceof String text ? '"' + text + '"' : Values.text(value));
        }

        int commonStart(Candidate other) {
            int most = Math.min(text.length(), other.text.length());
            int length = 0;
            while (length < most && text.charAt(length) == other.text.charAt(length)) {
                length++;
            }
            return length;
        }
    }

    private Excerpts() {}

    /**
     * Returns the excerpts for the values of operations that are shown together.
     *
     * @param limit how many characters of a value the caller shows; more than 20. It may show half as many of an element
     * @param gap stands for the characters that are left out
     */
    public static Excerpts among(Stream<Operation> operations, int limit, String gap) {
        Set<Object> values = new HashSet<>();
        Set<Object> elements = new HashSet<>();
        operations.forEach(op -> values(op, values, elements));
        values.addAll(elements);
        int room = elements.isEmpty() ? limit : Math.max(START, limit / 2);
        Excerpts all = new Excerpts();
        Map<String, Integer> uses = new HashMap<>();
        values.stream()
                .map(Candidate::of)
                .filter(one -> one.text.length() > room)
                .sorted(Comparator.comparing(Candidate::text))
                .collect(Collectors.groupingBy(one -> one.text.substring(0, START)))
                .forEach((start, alike) -> all.add(alike, room, gap, uses));
        return all;
    }

    /** A collection counts as one value only if it was written. Of any other, such as a set, the first texts count. */
    private static void values(Operation op, Set<Object> values, Set<Object> elements) {
        boolean writes = op.f().equals(Operation.WRITE) || op.f().equals(Operation.CAS);
        for (Object value : Arrays.asList(op.argument(), op.expected(), op.result(), op.actual())) {
            if (value instanceof String || value instanceof Map || (writes && value instanceof Collection)) {
                values.add(value);
            } else if (value instanceof Collection<?> all) {
                firstElements(all)
                        .filter(element -> element instanceof String text && text.length() > START)
                        .forEach(elements::add);
            }
        }
    }

    private static Stream<?> firstElements(Collection<?> all) {
        return all.stream().limit(ELEMENTS);
    }

    /** In sorted order, the most similar value is a neighbour. */
    private void add(List<Candidate> sorted, int limit, String gap, Map<String, Integer> uses) {
        int last = sorted.size() - 1;
        int firstDifference = sorted.get(0).commonStart(sorted.get(last));
        for (int i = 0; i <= last; i++) {
            Candidate one = sorted.get(i);
            int difference = Math.max(
                    i == 0 ? 0 : one.commonStart(sorted.get(i - 1)),
                    i == last ? 0 : one.commonStart(sorted.get(i + 1)));
            // Escapes can take half of the room.
            if (difference >= limit / 2) {
                String text = excerpt(one.text, List.of(firstDifference, difference), gap)
                        + (one.value instanceof String && difference + AFTER < one.text.length() ? "\"" : "");
                int use = uses.merge(text, 1, Integer::sum);
                excerpts.put(one.value, new Excerpt(use == 1 ? text : text + " [" + use + "]"));
            }
        }
    }

    private static String excerpt(String text, List<Integer> differences, String gap) {
        int end = boundary(text, START);
        StringBuilder shown = new StringBuilder(text.substring(0, end));
        for (int at : differences) {
            int from = Math.max(end, boundary(text, at - BEFORE));
            int to = Math.max(end, boundary(text, at + AFTER));
            shown.append(from > end ? gap : "").append(text, from, to);
            end = to;
        }
        return shown + (end < text.length() ? gap : "");
    }

    /** The nearest position at or before this one that is in the text and splits no character. */
    private static int boundary(String text, int position) {
        int at = Math.max(0, Math.min(position, text.length()));
        return at > 0 && at < text.length() && Character.isLowSurrogate(text.charAt(at)) ? at - 1 : at;
    }

    /** The operation with an {@link Excerpt} in place of each value that needs one. */
    public Operation in(Operation op) {
        return excerpts.isEmpty()
                ? op
                : new Operation(
                        op.index(),
                        op.process(),
                        op.f(),
                        op.key(),
                        shown(op.argument()),
                        shown(op.expected()),
                        shown(op.result()),
                        op.outcome(),
                        op.mode(),
                        op.node(),
                        op.version(),
                        op.error(),
                        op.refused(),
                        op.actualKnown(),
                        shown(op.actual()),
                        op.invoked(),
                        op.completed(),
                        op.invokedNanos(),
                        op.completedNanos());
    }

    private @Nullable Object shown(@Nullable Object value) {
        if (excerpts.containsKey(value)) {
            return excerpts.get(value);
        }
        if (value instanceof Collection<?> all && firstElements(all).anyMatch(excerpts::containsKey)) {
            Collection<@Nullable Object> copy = value instanceof Set ? new LinkedHashSet<>() : new ArrayList<>();
            all.forEach(element -> copy.add(shown(element)));
            return copy;
        }
        return value;
    }
}
