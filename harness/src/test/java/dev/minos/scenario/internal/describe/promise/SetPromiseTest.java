package dev.minos.scenario.internal.describe.promise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SetPromiseTest {
    @Test
    void whatWasAddedAndNotRemovedIsThere() {
        HistoryBuilder history = added("a", "b");
        history.invoke(1, "remove", "s0", "a").ok(1);
        read(history, 2, List.of("b"));
        assertEquals("linearizable", word(history));
    }

    @Test
    void aFailedChangeWhoseEffectWasSeenIsInTheCounterexample() {
        for (String f : List.of("add", "remove")) {
            HistoryBuilder history = f.equals("add") ? added("b") : added("a");
            history.invoke(1, f, "s0", "a").fail(1, "refused");
            read(history, 2, f.equals("add") ? List.of("a", "b") : List.of());

            Counterexample example = assertInstanceOf(
                            Verdict.Violated.class,
                            SetPromise.judge(history.build(), "consistent", CheckOptions.defaults()))
                    .counterexamples()
                    .get(0);

            assertTrue(
                    example.sentence().endsWith("; its " + f + " by process 1 is recorded as failed"),
                    example.sentence());
            assertTrue(example.shown().stream().anyMatch(op -> "refused".equals(op.error())));
        }
    }

    @Test
    void aLostElementConvicts() {
        HistoryBuilder history = added("a", "b");
        read(history, 2, List.of("a"));
        assertEquals("violated", word(history));
    }

    @Test
    void anElementThatComesBackConvicts() {
        HistoryBuilder history = added("a");
        history.invoke(1, "remove", "s0", "a").ok(1);
        read(history, 2, List.of());
        read(history, 2, List.of("a"));
        assertEquals("violated", word(history));
    }

    @Test
    void whatTakesTooLongIsUnknown() {
        HistoryBuilder history = added("a", "b");
        read(history, 2, List.of("a"));
        CheckOptions hasty = CheckOptions.defaults().withTimeout(Duration.ofNanos(1));
        assertInstanceOf(Verdict.Unknown.class, SetPromise.judge(history.snapshot(), "consistent", hasty));
    }

    @Test
    void anInventedElementConvicts() {
        HistoryBuilder history = added("a");
        read(history, 2, List.of("a", "z"));
        assertEquals("violated", word(history));
    }

    @Test
    void anAddOfWhichNobodyKnowsMayBeThereOrNot() {
        HistoryBuilder history = added("a");
        history.invoke(3, "add", "s0", "b").info(3);
        read(history, 2, List.of("a"));
        read(history, 2, List.of("a", "b"));
        assertEquals("linearizable", word(history));
        read(history, 2, List.of("a"));
        assertEquals("violated", word(history), "but once it is there it stays");
    }

    /** <pre>
     * add a  |-----------------|
     * add b  |-----------------|
     * reads     {a}     {b} of another client at the same time
     * </pre> */
    @Test
    void readsThatContradictEachOtherInTheOrderOfTwoAddsConvict() {
        HistoryBuilder history = History.builder();
        history.invoke(1, "add", "s0", "a").invoke(2, "add", "s0", "b");
        in(history).invoke(3, "read", "s0");
        in(history).invoke(4, "read", "s0");
        in(history).ok(3, List.of("a"));
        in(history).ok(4, List.of("b"));
        history.ok(1).ok(2);
        assertEquals("violated", word(history), "each element by itself can be explained, both together cannot");
    }

    @Test
    void aViolationQuotesTheSetAndItsElement() {
        HistoryBuilder history = added("a", "b");
        read(history, 2, List.of("a"));
        Verdict verdict = SetPromise.judge(history.snapshot(), "consistent", CheckOptions.defaults());
        Counterexample found = assertInstanceOf(Verdict.Violated.class, verdict).counterexample();
        assertEquals("s0", found.key());
        assertEquals(
                "The consistent read of key s0 by process 2 lacks \"b\" although the add by process 1,"
                        + " which adds \"b\", had completed before it began",
                found.sentence());
        assertEquals(Map.of(2, "adds \"b\"", 4, "lacks \"b\""), found.roles());
    }

    @Test
    void missingElementsAreNotCountedAsKeys() {
        HistoryBuilder history = added("a", "b", "c");
        read(history, 2, List.of("a"));
        List<Counterexample> found =
                SetPromise.judge(history.snapshot(), "consistent", CheckOptions.defaults()).keys().stream()
                        .flatMap(key -> Stream.ofNullable(key.counterexample()))
                        .toList();
        List<Anomaly> anomalies = found.stream().map(Anomaly::of).toList();
        List<String> keys = found.stream().map(one -> String.valueOf(one.key())).toList();
        assertEquals("anomalies: missed-write (2 times)", AnomalyText.names(anomalies, Map.of(), keys));
        assertEquals(
                "anomalies: missed-write (on 2 keys)", AnomalyText.names(anomalies, Map.of(), List.of("s0", "s1")));
    }

    @Test
    void setsAreApart() {
        HistoryBuilder history = added("a");
        in(history).invoke(2, "read", "s1");
        in(history).ok(2, List.of());
        assertEquals("linearizable", word(history));
    }

    @Test
    void withoutAReadNothingIsKnown() {
        assertEquals("unknown", word(added("a")));
    }

    private static HistoryBuilder added(String... elements) {
        HistoryBuilder history = History.builder();
        for (String element : elements) {
            history.invoke(1, "add", "s0", element).ok(1);
        }
        return history;
    }

    private static void read(HistoryBuilder history, int process, List<String> elements) {
        in(history).invoke(process, "read", "s0");
        in(history).ok(process, elements);
    }

    private static HistoryBuilder in(HistoryBuilder history) {
        return history.in("consistent");
    }

    private static String word(HistoryBuilder history) {
        Verdict verdict = SetPromise.judge(history.snapshot(), "consistent", CheckOptions.defaults());
        return verdict.word();
    }
}
