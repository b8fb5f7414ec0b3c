package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Counterexample.Kind;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Twenty busy clients, five values, one key, 20,000 operations, of which some that end without an answer: and a lie. */
final class RepeatedValuesTest {
    private static final int MIDDLE = Lies.OPERATIONS / 2;

    private static Counterexample violated(History history) {
        return assertInstanceOf(
                        Verdict.Violated.class,
                        Linearizability.check(history, CheckOptions.defaults().ignoringDoubts()))
                .counterexample();
    }

    @ParameterizedTest
    @ValueSource(ints = {200, MIDDLE, Lies.OPERATIONS - 200})
    void aStoreThatLostEverythingIsConvictedByTwoOperations(int from) {
        for (long seed = 1; seed <= 3; seed++) {
            Counterexample found = violated(Lies.LOST.history(seed, from));
            assertEquals(2, found.operations().size(), found::sentence);
            assertEquals(Kind.LOST_WRITE, found.kind());
        }
    }

    /** Writes and compare-and-sets of five values by one client at a time; one in a hundred is indeterminate. */
    private static HistoryBuilder updates() {
        HistoryBuilder history = History.builder().invoke(0, "write", "k", 0L).ok(0);
        Random random = new Random(1);
        long state = 0;
        for (int process = 1; process < 5_000; process++) {
            long next = (state + 1 + random.nextInt(4)) % 5;
            if (random.nextBoolean()) {
                history.invoke(process, "write", "k", next);
            } else {
                history.invokeCas(process, "k", state, next);
            }
            state = next;
            history = process % 100 == 1 ? history.info(process) : history.ok(process);
        }
        return history;
    }

    @Test
    void indeterminateCompareAndSetsDoNotKeepThePastInAProof() {
        Counterexample lost =
                violated(updates().invoke(0, "read", "k").ok(0, null).build());
        assertEquals(2, lost.operations().size(), lost::sentence);
        HistoryBuilder flipped = updates()
                .invoke(0, "write", "k", 7L)
                .ok(0)
                .invoke(0, "write", "k", 8L)
                .ok(0);
        flipped.invoke(2, "write", "k", 7L)
                .invoke(0, "read", "k")
                .ok(0, 7L)
                .invoke(0, "read", "k")
                .ok(0, 8L)
                .ok(2);
        Counterexample stale = violated(flipped.build());
        assertEquals(4, stale.operations().size(), stale::sentence);
    }

    @Test
    void aValueThatNobodyWroteIsConvictedByItself() {
        for (long seed = 1; seed <= 3; seed++) {
            Counterexample found = violated(Lies.NOWHERE.history(seed, MIDDLE));
            assertEquals(1, found.operations().size(), found::sentence);
            assertEquals(Kind.VALUE_FROM_NOWHERE, found.kind());
        }
    }

    /** Where every write was answered, a value from long ago is a lie if it was not written meanwhile. */
    @Test
    void staleReadsAreDecidedAndConvictThemselves() {
        assertTrue(violatedAndSmall(Lies.STALE, 12) >= 1);
    }

    /** Seeds 3 and 6 are violated only together with reads of long before, which need the few unanswered writes themselves. */
    @Test
    void staleReadsThatNeedMoreUnansweredWritesThanThereAreConvictThemselves() {
        assertTrue(violatedAndSmall(Lies.LONG_STALE, 6) >= 4);
    }

    private static int violatedAndSmall(Lies lies, int seeds) {
        int violated = 0;
        for (long seed = 1; seed <= seeds; seed++) {
            Verdict verdict = Linearizability.check(
                    lies.history(seed, MIDDLE), CheckOptions.defaults().ignoringDoubts());
            assertFalse(verdict instanceof Verdict.Unknown, () -> ((Verdict.Unknown) verdict).reason());
            if (verdict instanceof Verdict.Violated v) {
                violated++;
                assertTrue(v.counterexample().operations().size() <= 12, v.counterexample()::sentence);
            }
        }
        return violated;
    }

    @Test
    void withoutTimeItIsUnknownAndNoHang() {
        Verdict verdict = Linearizability.check(
                Lies.LONG_STALE.history(2, MIDDLE),
                CheckOptions.defaults().ignoringDoubts().withTimeout(Duration.ofNanos(1)));
        assertInstanceOf(Verdict.Unknown.class, verdict);
    }
}
