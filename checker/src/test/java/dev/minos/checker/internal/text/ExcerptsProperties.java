package dev.minos.checker.internal.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class ExcerptsProperties {
    private static final int LIMIT = 24;

    /** The arguments of writes of these values, as a picture gets them. */
    private static List<String> shown(List<String> values) {
        HistoryBuilder builder = History.builder();
        values.forEach(value -> builder.invoke(0, "write", "x", value).ok(0));
        History history = builder.build();
        List<Operation> writes =
                IntStream.range(0, history.size()).mapToObj(history::operation).toList();
        Excerpts excerpts = Excerpts.among(writes.stream(), LIMIT, "…");
        return writes.stream()
                .map(write -> String.valueOf(excerpts.in(write).argument()))
                .toList();
    }

    @Provide
    Arbitrary<Set<String>> alike() {
        return Arbitraries.of("a", "b", "😀", "😁", "-".repeat(31))
                .list()
                .ofMaxSize(8)
                .map(parts -> "=".repeat(LIMIT) + String.join("", parts))
                .set()
                .ofMinSize(2)
                .ofMaxSize(12);
    }

    @Property
    void differentValuesGetDifferentShortTextsOfWholeCharacters(@ForAll("alike") Set<String> values) {
        List<String> texts = shown(List.copyOf(values));

        assertEquals(values.size(), Set.copyOf(texts).size(), texts::toString);
        for (String text : texts) {
            assertTrue(text.length() <= 80, text);
            assertTrue(StandardCharsets.UTF_8.newEncoder().canEncode(text), text);
        }
    }

    @Example
    void valuesThatDifferEarlyOrFitAreLeftAlone() {
        List<String> values = List.of("a" + "-".repeat(50), "b" + "-".repeat(50), "0123456789abc", "0123456789abd");
        assertEquals(values, shown(values));
    }

    @Example
    void theFirstDifferenceOfAllAndThatFromTheMostSimilarValueAreShown() {
        String form = "-".repeat(40) + "a=%d" + "-".repeat(40) + "b=%d" + "-".repeat(40);
        List<String> texts = shown(List.of(form.formatted(1, 1), form.formatted(1, 2), form.formatted(2, 1)));
        assertEquals(
                List.of("\"…a=1…b=1…\"", "\"…a=1…b=2…\"", "\"…a=2…\""),
                texts.stream().map(text -> text.replace("-", "")).toList());
    }

    @Example
    void theElementsOfASetShowWhereTheyDifferFromTheOneThatItLacks() {
        for (String start : List.of("order-2027-01-09-", "order-2027-01-09-" + "x".repeat(40))) {
            History history = History.builder()
                    .invoke(0, "add", "s", start + "41")
                    .ok(0)
                    .invoke(0, "read", "s", null)
                    .ok(0, Set.of(start + "42"))
                    .build();
            Excerpts excerpts = Excerpts.among(Stream.of(history.operation(0), history.operation(1)), LIMIT, "…");

            Object element = ((Set<?>) Objects.requireNonNull(
                            excerpts.in(history.operation(1)).result()))
                    .iterator()
                    .next();

            assertTrue(element instanceof Excerpts.Excerpt shown && shown.text().endsWith("42\""), element::toString);
            assertTrue(
                    String.valueOf(excerpts.in(history.operation(0)).argument()).endsWith("41\""));
        }
    }
}
