package dev.minos.checker.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.dispatch.BoundedStaleness;
import dev.minos.checker.measure.internal.metric.Staleness;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import java.time.Duration;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class BoundedStalenessProperties {
    private static Validity check(History history, long boundNanos) {
        return BoundedStaleness.check(
                        history,
                        Duration.ofNanos(boundNanos),
                        CheckOptions.defaults().ignoringDoubts())
                .validity();
    }

    /** The histories have indeterminate writes, deletes, compare-and-sets and repeated values. */
    @Property(tries = 1000)
    void theVerdictIsThatOfTryingEveryOrder(@ForAll long seed) {
        Random random = new Random(seed);
        History history =
                RandomHistory.of(random, RandomHistory.Shape.any(random, 12).withLies(0.4));
        for (long bound : new long[] {0, random.nextInt(60), random.nextInt(300), Long.MAX_VALUE}) {
            boolean holds = Oracle.explained(
                    Oracle.operations(history),
                    (a, b) ->
                            onlyReads(b) ? b.invokedNanos() - a.completedNanos() > bound : a.completed() < b.invoked());
            assertEquals(
                    holds ? Validity.VALID : Validity.INVALID,
                    check(history, bound),
                    () -> bound + " ns: " + Oracle.operations(history));
        }
    }

    private static boolean onlyReads(Operation op) {
        return op.f().equals("read")
                || (op.f().equals("cas") && (op.refused() || Objects.equals(op.expected(), op.argument())));
    }

    /** Reports show the two side by side. */
    @Property(tries = 500)
    void noBoundBelowTheMeasuredStalenessHolds(@ForAll long seed) {
        Random random = new Random(seed);
        History history =
                RandomHistory.of(random, RandomHistory.Shape.any(random, 25).withLies(0.2));
        long measured = Staleness.of(history).in(null).maxNanos();
        assertTrue(
                measured <= 0 || check(history, measured - 1) == Validity.INVALID,
                () -> measured + " ns: " + Oracle.operations(history));
    }

    @Example
    void theCounterexampleNamesATimeAlsoIfTheOldValueWasNeverAcknowledged() {
        History history = History.builder()
                .at(1)
                .invoke(1, "write", "x", "a")
                .at(2)
                .invokeCas(2, "x", "a", "b")
                .at(3)
                .ok(2)
                .at(53)
                .invoke(2, "read", "x")
                .at(54)
                .ok(2, "a")
                .build();
        String sentence = BoundedStaleness.check(
                        history, Duration.ofNanos(10), CheckOptions.defaults().ignoringDoubts())
                .anomalies()
                .get(0)
                .description();
        assertTrue(sentence.endsWith("\"b\" had been written 50 ns before it began"), sentence);
    }

    @Example
    void anExplanationWithoutATimeGetsTheAgeOfItsLastRead() {
        HistoryBuilder clients = History.builder();
        clients.at(1).invoke(1, "write", "x", "a").at(2).invoke(2, "write", "x", "b");
        clients.at(3).ok(1).at(4).ok(2);
        clients.at(50).invoke(1, "read", "x").at(51).invoke(2, "read", "x");
        clients.at(52).ok(1, "a").at(53).ok(2, "b");
        String sentence = BoundedStaleness.check(
                        clients.build(),
                        Duration.ofNanos(10),
                        CheckOptions.defaults().ignoringDoubts())
                .anomalies()
                .get(0)
                .description();
        assertTrue(sentence.endsWith("(read #5 began 47 ns after #1 had completed)"), sentence);
    }

    @Example
    void writesWithEqualTimestampsKeepTheirOrder() {
        History history = History.builder()
                .at(5)
                .invoke(1, "write", "x", "a")
                .at(5)
                .ok(1)
                .at(5)
                .invoke(1, "write", "x", "b")
                .at(5)
                .ok(1)
                .at(15)
                .invoke(2, "read", "x")
                .at(15)
                .ok(2, "a")
                .build();
        assertEquals(Validity.VALID, check(history, 10));
        assertEquals(Validity.INVALID, check(history, 9));
    }
}
