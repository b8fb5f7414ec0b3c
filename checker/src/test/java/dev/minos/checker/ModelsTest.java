package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What each model means, by what one client alone may see: whoever searches asks the same model, right or wrong. */
final class ModelsTest {
    private static final @Nullable Object NOTHING = null;

    /** Calls of one client, one after the other: three of {@code calls} are its name, its argument and the answer. */
    private static boolean explains(String model, @Nullable Object... calls) {
        HistoryBuilder client = History.builder();
        for (int i = 0; i < calls.length; i += 3) {
            client.invoke(0, String.valueOf(calls[i]), null, calls[i + 1]);
            client.ok(0, calls[i + 2]);
        }
        CheckOptions options = CheckOptions.defaults().ignoringDoubts().withModel(Models.named(model));
        return Linearizability.check(client.build(), options) instanceof Verdict.Linearizable;
    }

    private static Verdict check(HistoryBuilder clients, String model) {
        return Linearizability.check(
                clients.build(), CheckOptions.defaults().ignoringDoubts().withModel(Models.named(model)));
    }

    @Test
    void addsWithoutAnAnswerCountOnceOrNotAtAll() {
        HistoryBuilder clients = History.builder().invoke(1, "add", null, 5L).info(1);
        clients.invoke(2, "add", null, 1L).ok(2).invoke(2, "read", null).ok(2, 6L);
        assertInstanceOf(Verdict.Linearizable.class, check(clients, "counter"));
        clients.invoke(2, "read", null).ok(2, 11L);
        assertInstanceOf(Verdict.Violated.class, check(clients, "counter"));
    }

    @Test
    void aLockIsHeldByOneAtATime() {
        HistoryBuilder clients = History.builder().invoke(1, "acquire", null).ok(1);
        clients.invoke(2, "acquire", null).ok(2);
        Verdict.Violated violated = assertInstanceOf(Verdict.Violated.class, check(clients, "mutex"));
        assertEquals(2, violated.counterexample().operations().size());
    }

    /** As Java's sets do. */
    @Test
    void anAddThatTellsWhetherTheElementWasNewIsBelieved() {
        assertTrue(explains("set", "add", "x", true, "add", "x", false, "read", NOTHING, List.of("x")));
        assertFalse(explains("set", "add", "x", true, "add", "x", true, "read", NOTHING, List.of("x")));
        assertFalse(explains("set", "add", "x", false, "read", NOTHING, List.of("x")));
        assertTrue(explains("set", "add", true, true, "add", true, true, "read", NOTHING, List.of(true)));
    }

    @Test
    void whatAnAppendReturnsIsNotPassedOver() {
        assertThrows(IllegalArgumentException.class, () -> explains("kv-append", "append", "a", 1L));
    }

    @Test
    void aTransactionIsWhatWasAskedFor() {
        List<?> write = List.of(List.of("write", "x", 1L));
        assertTrue(explains("multi-register", "txn", write, NOTHING, "txn", reads(null, null), reads(1L, null)));
        assertFalse(explains("multi-register", "txn", write, NOTHING, "txn", reads(null, null), reads(null, null)));
        for (Object answer : Arrays.asList(List.of(), List.of(List.of("write", "x", 2L)), reads(1L, null))) {
            assertThrows(IllegalArgumentException.class, () -> explains("multi-register", "txn", write, answer));
        }
        assertThrows(
                IllegalArgumentException.class, () -> explains("multi-register", "txn", reads(null, null), NOTHING));
    }

    @Test
    void aRegisterMayBeginWithAValue() {
        CheckOptions zero = CheckOptions.defaults()
                .ignoringDoubts()
                .withModel(Models.beginningWith(0L, Models.named("cas-register")));
        HistoryBuilder clients = History.builder().invoke(0, "read", null).ok(0, 0L);
        clients.invokeCas(0, null, 0L, 3L).ok(0).invoke(0, "read", null).ok(0, 3L);
        assertInstanceOf(Verdict.Linearizable.class, Linearizability.check(clients.build(), zero));
        assertInstanceOf(
                Verdict.Violated.class,
                Linearizability.check(clients.build(), CheckOptions.defaults().ignoringDoubts()));
        // Nobody ever names what was there at first.
        History nothing = History.builder().invoke(0, "read", null).ok(0, null).build();
        assertInstanceOf(Verdict.Violated.class, Linearizability.check(nothing, zero));
        assertThrows(IllegalArgumentException.class, () -> Models.beginningWith(0L, Models.named("set")));
    }

    @Test
    void aQueueGivesWhatCameFirst() {
        assertTrue(explains(
                "queue", "enqueue", 1L, NOTHING, "enqueue", 2L, NOTHING, "dequeue", NOTHING, 1L, "dequeue", NOTHING,
                2L));
        assertFalse(explains("queue", "enqueue", 1L, NOTHING, "enqueue", 2L, NOTHING, "dequeue", NOTHING, 2L));
        assertFalse(explains("queue", "enqueue", 1L, NOTHING, "dequeue", NOTHING, 1L, "dequeue", NOTHING, 1L));
        assertTrue(explains("queue", "dequeue", NOTHING, NOTHING, "enqueue", 1L, NOTHING, "dequeue", NOTHING, 1L));
        assertFalse(explains("queue", "enqueue", 1L, NOTHING, "dequeue", NOTHING, NOTHING));
    }

    @Test
    void aSetHoldsEachElementOnce() {
        assertTrue(explains(
                "set", "add", 1L, NOTHING, "add", 2L, NOTHING, "add", 1L, NOTHING, "read", NOTHING, List.of(2L, 1L)));
        assertFalse(explains("set", "add", 1L, NOTHING, "add", 2L, NOTHING, "read", NOTHING, List.of(1L)));
        assertFalse(explains("set", "add", 1L, NOTHING, "read", NOTHING, List.of(1L, 2L)));
        assertTrue(explains("set", "read", NOTHING, List.of()));
    }

    @Test
    void aCounterCountsUpAndDown() {
        assertTrue(explains(
                "counter", "add", 5L, NOTHING, "inc", NOTHING, NOTHING, "dec", NOTHING, NOTHING, "read", NOTHING, 5L));
        assertFalse(explains("counter", "inc", NOTHING, NOTHING, "read", NOTHING, 0L));
        assertFalse(explains("counter", "dec", NOTHING, NOTHING, "read", NOTHING, 1L));
    }

    /** As {@code tryLock} and {@code offer} say it. */
    @Test
    void whoIsToldThatItWasNotDoneHasDoneNothing() {
        assertTrue(explains("mutex", "acquire", NOTHING, true, "acquire", NOTHING, false, "release", NOTHING, NOTHING));
        assertFalse(explains("mutex", "acquire", NOTHING, true, "acquire", NOTHING, true));
        assertTrue(explains("queue", "enqueue", 1L, false, "dequeue", NOTHING, NOTHING));
        assertTrue(explains("queue", "enqueue", false, false, "dequeue", NOTHING, false));
    }

    @Test
    void anIncOfAnotherAmountIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> explains("counter", "inc", 5L, 5L, "read", NOTHING, 5L));
        assertTrue(explains("counter", "dec", -1L, -1L, "dec", 1L, 1L, "read", NOTHING, -2L));
    }

    @Test
    void aNumberThatAnIncReturnsIsNotPassedOver() {
        assertThrows(IllegalArgumentException.class, () -> explains("counter", "inc", NOTHING, 1L, "inc", NOTHING, 1L));
        assertTrue(explains("counter", "inc", 1L, 1L, "read", NOTHING, 1L));
        assertThrows(IllegalArgumentException.class, () -> explains("counter", "add", 5L, 8L, "add", 3L, 8L));
        assertTrue(explains("counter", "add", 5L, 5L, "read", NOTHING, 5L));
    }

    /** Left out as one of the nemesis, it would be missing from what the lock went through. */
    @Test
    void aClientWithANameIsNoNemesis() {
        History history = History.builder()
                .invoke(1, "acquire", null)
                .ok(1)
                .event("other", "invoke", "acquire", null)
                .event("other", "ok", "acquire", null)
                .build();
        CheckOptions options = CheckOptions.defaults().ignoringDoubts().withModel(Models.named("mutex"));
        assertThrows(IllegalArgumentException.class, () -> Linearizability.check(history, options));
    }

    @Test
    void whatIsAppendedStandsBehind() {
        assertTrue(explains(
                "kv-append",
                "write",
                "a",
                NOTHING,
                "append",
                "b",
                NOTHING,
                "read",
                NOTHING,
                "ab",
                "write",
                "c",
                NOTHING,
                "read",
                NOTHING,
                "c"));
        assertFalse(explains("kv-append", "write", "a", NOTHING, "append", "b", NOTHING, "read", NOTHING, "ba"));
    }

    @Test
    void aMutexIsHeldByOne() {
        assertTrue(explains(
                "mutex", "acquire", NOTHING, NOTHING, "release", NOTHING, NOTHING, "acquire", NOTHING, NOTHING));
        assertFalse(explains("mutex", "acquire", NOTHING, NOTHING, "acquire", NOTHING, NOTHING));
        assertFalse(explains("mutex", "release", NOTHING, NOTHING));
    }

    @Test
    void transactionsSeeAllRegistersAtOneMoment() {
        List<?> both = List.of(List.of("write", "x", 1L), List.of("w", "y", 2L));
        assertTrue(explains("multi-register", "txn", both, both, "txn", reads(null, null), reads(1L, 2L)));
        assertFalse(explains("multi-register", "txn", both, both, "txn", reads(null, null), reads(1L, null)));
        assertFalse(explains("multi-register", "txn", both, both, "txn", reads(null, null), reads(2L, 2L)));
        List<?> removed = List.of(Arrays.asList("write", "x", null));
        assertTrue(explains(
                "multi-register",
                "txn",
                both,
                both,
                "txn",
                removed,
                removed,
                "txn",
                reads(null, null),
                reads(null, 2L)));
    }

    private static List<?> reads(@Nullable Long x, @Nullable Long y) {
        return List.of(Arrays.asList("read", "x", x), Arrays.asList("r", "y", y));
    }
}
