package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.internal.normal.FailedCas;
import dev.minos.checker.measure.Consistency;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.internal.column.EdnText;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Initial values, nil reads, vacuity, and the value that an explanation says the register held. */
class ModelSettingsTest {
    @Test
    void anInitialValueIsAWriteBeforeEverythingAndANilReadOfAnyValueIsNoRead() {
        Random random = new Random(4);
        int violated = 0;
        for (int trial = 0; trial < 1_000; trial++) {
            long seed = random.nextLong();
            long a = random.nextInt(4);
            long b = random.nextInt(4);
            NilRead nilRead = NilRead.values()[trial % 2];
            HistoryBuilder written = History.builder()
                    .invoke(9, "write", 0L, a)
                    .ok(9)
                    .invoke(9, "write", 1L, b)
                    .ok(9);
            History reference = random(written, seed, nilRead == NilRead.ANY);
            History history = random(History.builder(), seed, false);
            Model<?> model = Models.withNilRead(
                    nilRead, Models.beginningByKey(Map.of("0", a), Models.beginningWith(b, Models.KV)));
            String truth = check(reference, Models.KV).word();
            for (Engine engine : List.of(Engine.AUTO, Engine.SEARCH, Engine.ALL)) {
                assertEquals(
                        truth,
                        Linearizability.check(history, options(model).withEngine(engine))
                                .word(),
                        "seed " + seed);
            }
            int violatedKeys =
                    Consistency.measure(history, options(model)).modes().get(0).violatedKeys();
            assertEquals(truth.equals("violated"), violatedKeys > 0, "seed " + seed);
            violated += violatedKeys > 0 ? 1 : 0;
        }
        assertTrue(violated > 100 && violated < 950, "violated: " + violated);
    }

    private static History random(HistoryBuilder history, long seed, boolean nilReadsFail) {
        Random random = new Random(seed);
        for (int pair = 0; pair < 2; pair++) {
            long key = random.nextInt(2);
            Long read = random.nextInt(3) == 0 ? null : (Long) (long) random.nextInt(3);
            history.invoke(1, "write", key, (long) random.nextInt(3))
                    .invoke(2, "read", key)
                    .ok(1);
            HistoryBuilder unused = read == null && nilReadsFail ? history.fail(2) : history.ok(2, read);
        }
        return history.build();
    }

    @Test
    void everyModelTakesAnInitialValueForAllKeysOrByKey() {
        assertBeginsAs("counter", 5L, "read", 5L);
        assertBeginsAs("counter-bounds", 5L, "read", 5L);
        assertBeginsAs("set", List.of(1, 2), "read", List.of(2L, 1L));
        assertBeginsAs("set-final", List.of(1, 2), "read", List.of(2L, 1L));
        assertBeginsAs("queue", List.of(7, 8), "dequeue", 7L);
        assertBeginsAs("kv-append", "ab", "read", "ab");
        assertBeginsAs("mutex", true, "release", null);
        assertBeginsAs("register", "v", "read", "v");
    }

    private static void assertBeginsAs(String name, Object initial, String f, @Nullable Object result) {
        History history =
                History.builder().invoke(1, f, new EdnText(":k")).ok(1, result).build();
        Model<?> model = Models.named(name);
        assertEquals("violated", check(history, model).word(), name);
        assertEquals(
                "linearizable",
                check(history, Models.beginningWith(initial, model)).word(),
                name);
        assertEquals(
                "linearizable",
                check(history, Models.beginningByKey(Map.of("k", initial), model))
                        .word(),
                name);
        assertEquals(
                "violated",
                check(history, Models.beginningByKey(Map.of("j", initial), model))
                        .word(),
                name);
    }

    @Test
    void aValueThatIsNoStateIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> Models.beginningWith("x", Models.named("counter")));
        assertThrows(
                IllegalArgumentException.class, () -> Models.beginningByKey(Map.of("a", 2), Models.named("mutex")));
    }

    @Test
    void aRegisterOfAMultiRegisterThatIsSetToNilDoesNotGoBackToItsInitialValue() {
        Model<?> model = Models.beginningWith(0L, Models.named("multi-register"));
        assertEquals("linearizable", check(clearedAndRead(null), model).word());
        assertEquals("violated", check(clearedAndRead(0L), model).word());
    }

    private static History clearedAndRead(@Nullable Object value) {
        return History.builder()
                .invoke(1, "txn", null, txn("w", null))
                .ok(1)
                .invoke(1, "txn", null, txn("r", null))
                .ok(1, txn("r", value))
                .build();
    }

    private static List<?> txn(String f, @Nullable Object value) {
        return List.of(Arrays.asList(f, "x", value));
    }

    @Test
    void aNilReadInATransactionFollowsTheOption() {
        History history = History.builder()
                .invoke(1, "txn", null, txn("w", 1L))
                .ok(1)
                .invoke(1, "txn", null, txn("r", null))
                .ok(1, txn("r", null))
                .build();
        Model<?> absent = Models.named("multi-register");
        Model<?> any = Models.withNilRead(NilRead.ANY, absent);
        assertEquals("violated", check(history, absent).word());
        assertEquals("linearizable", check(history, any).word());
        assertFalse(Linearizability.isVacuous(history, options(absent)));
        assertTrue(Linearizability.isVacuous(history, options(any)));
    }

    @Test
    void blindWritesAloneAreVacuousInEveryModel() {
        Map<String, String> blind = Map.of(
                "kv",
                "write",
                "kv-append",
                "append",
                "counter",
                "add",
                "counter-bounds",
                "add",
                "set",
                "add",
                "set-final",
                "add",
                "queue",
                "enqueue");
        blind.forEach((name, f) -> {
            String read = name.equals("queue") ? "drain" : "read";
            HistoryBuilder history = History.builder()
                    .invoke(1, f, null, 1L)
                    .ok(1)
                    .invoke(1, read, null)
                    .fail(1);
            CheckOptions options = options(Models.named(name));
            assertTrue(Linearizability.isVacuous(history.snapshot(), options), name);
            assertFalse(
                    Linearizability.isVacuous(
                            history.invoke(1, read, null).ok(1).build(), options),
                    name);
        });
        History writes =
                History.builder().invoke(1, "txn", null, txn("w", 1L)).ok(1).build();
        assertTrue(Linearizability.isVacuous(writes, options(Models.named("multi-register"))));
        History refused = History.builder().invokeCas(1, null, 1L, 2L).refuse(1).build();
        assertFalse(Linearizability.isVacuous(refused, options(Models.KV)));
        assertTrue(Linearizability.isVacuous(refused, options(Models.KV).withFailedCas(FailedCas.IGNORE)));
    }

    @Test
    void anExplanationNamesEveryValueThatTheRegisterCanHaveHeld() {
        History history = History.builder()
                .invoke(1, "write", 4L, "old")
                .ok(1)
                .invoke(1, "write", 4L, "new")
                .ok(1)
                .invoke(2, "write", 4L, "maybe")
                .info(2)
                .invokeCas(1, 4L, "other", "next")
                .ok(1)
                .build();
        assertEquals(
                "The compare-and-set of key 4 by process 1 (expected \"other\", new \"next\") succeeded although nobody"
                        + " had ever written \"other\"; the register held \"new\" or \"maybe\"",
                sentence(history, Models.KV));
        History absent = History.builder().invoke(1, "read", "x").ok(1).build();
        assertEquals(
                "The read of key x by process 1 returned nothing; the register held its initial value 7",
                sentence(absent, Models.beginningWith(7, Models.KV)));
    }

    private static String sentence(History history, Model<?> model) {
        return assertInstanceOf(Verdict.Violated.class, check(history, model))
                .counterexample()
                .sentence();
    }

    private static Verdict check(History history, Model<?> model) {
        return Linearizability.check(history, options(model));
    }

    private static CheckOptions options(Model<?> model) {
        return CheckOptions.defaults().ignoringDoubts().withModel(model).withThreads(1);
    }
}
