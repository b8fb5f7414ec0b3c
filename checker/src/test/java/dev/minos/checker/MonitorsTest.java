package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.KeyResult.Decision;
import dev.minos.history.Format;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The monitors through the public API: long histories, the sentences, and the grace period. */
final class MonitorsTest {
    private static Verdict check(History history, String model) {
        return Linearizability.check(
                history, CheckOptions.defaults().ignoringDoubts().withModel(Models.named(model)));
    }

    private static Counterexample counterexample(History history, String model) {
        return assertInstanceOf(Verdict.Violated.class, check(history, model)).counterexample();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv-append", "set", "queue", "mutex", "counter"})
    void fiftyClientsWithIndeterminateOperationsNeedNoSearch(String model) {
        Verdict valid = check(LargeHistory.generate(new LargeHistory.Shape(model, 3_000, 50, 2, false, 2), 1), model);
        assertEquals("linearizable by monitor", valid.word() + " by " + valid.engines());
        Counterexample found =
                counterexample(LargeHistory.generate(new LargeHistory.Shape(model, 3_000, 50, 2, true, 2), 1), model);
        assertTrue(found.operations().size() <= 6, found::toString);
    }

    @Test
    void aGeneratedPorcupineLogReadsBack(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("kv.txt");
        LargeHistory.writePorcupine(
                LargeHistory.generate(new LargeHistory.Shape("kv-append", 300, 50, 3, true, 0), 1), file);
        assertEquals(Format.PORCUPINE_KV, Histories.format(file));
        assertEquals("0", counterexample(Histories.read(file), "kv-append").key());
    }

    /** Three of {@code calls} are a function, its argument and its result; each call has its own process. */
    private static String sentence(String model, @Nullable Object... calls) {
        HistoryBuilder builder = History.builder();
        for (int i = 0; i < calls.length; i += 3) {
            builder.invoke(i / 3, String.valueOf(calls[i]), null, calls[i + 1]).ok(i / 3, calls[i + 2]);
        }
        return counterexample(builder.build(), model).sentence();
    }

    @Test
    void sentencesNameTheElementAndTheCause() {
        assertEquals(
                "The read by process 2 lacks \"b\", whose append by process 1 had completed before the read began",
                sentence("kv-append", "append", "a", null, "append", "b", null, "read", null, "a"));
        assertEquals(
                "The read by process 1 contains \"a\" twice, but it was appended once",
                sentence("kv-append", "append", "a", null, "read", null, "aa"));
        assertEquals(
                "The read by process 1 lacks 1, whose add by process 0 had completed before the read began",
                sentence("set", "add", 1L, null, "read", null, List.of()));
        assertEquals(
                "The dequeue by process 2 returned 2 although 1 had been enqueued before it, by process 0, and was still in the queue",
                sentence("queue", "enqueue", 1L, null, "enqueue", 2L, null, "dequeue", null, 2L));
        assertEquals(
                "The dequeue by process 1 found the queue empty, but 1 was in the queue the whole time",
                sentence("queue", "enqueue", 1L, null, "dequeue", null, null));
    }

    @Test
    void appendsToAListAreRefusedRatherThanCalledViolated() {
        HistoryBuilder clients = History.builder().invoke(1, "append", null, 1L).ok(1);
        History history = clients.invoke(1, "read", null).ok(1, List.of(1L)).build();
        String message = assertThrows(IllegalArgumentException.class, () -> check(history, "kv-append"))
                .getMessage();
        assertTrue(String.valueOf(message).contains("returned [1] (index 2)"), message);
    }

    @Test
    void indeterminateWritesOfOneTextDoNotFillTheCounterexample() {
        HistoryBuilder clients = History.builder();
        IntStream.range(1, 20)
                .forEach(process -> clients.invoke(process, "write", null, "w").info(process));
        clients.invoke(0, "read", null)
                .ok(0, "wa")
                .invoke(0, "append", null, "a")
                .ok(0);
        assertEquals(
                3, counterexample(clients.build(), "kv-append").operations().size());
    }

    @Test
    void onlyAnIndeterminateDequeueThatBeganInTimeIsMentioned() {
        HistoryBuilder clients =
                History.builder().invoke(0, "enqueue", null, 1L).ok(0);
        clients.invoke(0, "dequeue", null)
                .ok(0, null)
                .invoke(1, "dequeue", null)
                .info(1);
        assertEquals(
                "The dequeue by process 0 found the queue empty, but 1 was in the queue the whole time",
                counterexample(clients.build(), "queue").sentence());
    }

    @Test
    void repeatedTextsAreToldApartByTheirPosition() {
        HistoryBuilder clients = History.builder();
        List.of("a", "a", "b", "a")
                .forEach(text -> clients.invoke(1, "append", null, text).ok(1));
        Verdict verdict = check(clients.invoke(1, "read", null).ok(1, "aaba").build(), "kv-append");
        assertEquals("linearizable by monitor", verdict.word() + " by " + verdict.engines());
    }

    @Test
    void aCounterexampleShowsALongReadAsItWasRecorded() {
        String text = "a".repeat(1_000);
        HistoryBuilder clients = History.builder()
                .invoke(1, "write", null, text)
                .ok(1)
                .invoke(1, "read", null)
                .ok(1, text);
        assertEquals("linearizable", check(clients.snapshot(), "kv-append").word());
        clients.invoke(1, "append", null, "b").ok(1).invoke(1, "read", null).ok(1, text);
        assertEquals(
                text, counterexample(clients.build(), "kv-append").culprit().result());
    }

    @Test
    void aWriteOfATextThatWasAppendedEarlierNeedsNoSearch() {
        HistoryBuilder clients = History.builder()
                .invoke(1, "append", null, "a")
                .ok(1)
                .invoke(1, "append", null, "b")
                .ok(1);
        clients.invoke(2, "write", null, "b").invoke(1, "read", null).ok(1, "b").ok(2);
        Verdict verdict = check(clients.build(), "kv-append");
        assertEquals("linearizable by monitor", verdict.word() + " by " + verdict.engines());
    }

    @Test
    void aReadWithTwoSplitsGoesToTheSearch() {
        HistoryBuilder clients =
                History.builder().invoke(1, "append", null, "a").invoke(2, "append", null, "b");
        clients.invoke(3, "append", null, "ab")
                .ok(1)
                .ok(2)
                .ok(3)
                .invoke(4, "read", null)
                .ok(4, "ab");
        Verdict verdict = check(clients.build(), "kv-append");
        assertEquals("violated by search", verdict.word() + " by " + verdict.engines());
    }

    @Test
    void aViolatedKeyEndsTheSearchOfAHopelessOne() {
        HistoryBuilder clients = History.builder()
                .invoke(0, "append", "easy", "a")
                .ok(0)
                .invoke(0, "read", "easy")
                .ok(0, "");
        // Every subset of these appends starts the read, and none has its odd length.
        IntStream.range(0, 40).forEach(process -> clients.invoke(process, "append", "hard", "xx".repeat(process + 1)));
        IntStream.range(0, 40).forEach(clients::ok);
        clients.invoke(0, "read", "hard").ok(0, "x".repeat(1_601));
        CheckOptions options = CheckOptions.defaults()
                .ignoringDoubts()
                .withModel(Models.named("kv-append"))
                .withEngine(Engine.SEARCH)
                .withThreads(1);
        Verdict verdict = Linearizability.check(clients.build(), options.withGracePeriod(Duration.ZERO));
        assertEquals(Decision.VIOLATED, verdict.keys().get(0).decision());
        assertEquals(Limit.GRACE_PERIOD, verdict.keys().get(1).limit());
        assertNull(options.gracePeriod());
    }
}
