package dev.minos.checker.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Validity;
import dev.minos.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every level against {@link Definitions}. {@code -Dminos.txn.samples} sets the number of random histories. */
class DefinitionsTest {
    @ParameterizedTest
    @EnumSource
    void everyHistoryOfTwoTransactions(TransactionModel model) {
        Odometer choices = new Odometer();
        int count = 0;
        do {
            compare(model, TinyHistory.of(model == TransactionModel.LIST_APPEND, 2, 2, choices));
            count++;
        } while (choices.advance());
        assertTrue(count > 5_000, "only " + count);
    }

    @ParameterizedTest
    @EnumSource
    void randomHistoriesOfUpToFive(TransactionModel model) {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = Integer.getInteger("minos.txn.samples", 200); i > 0; i--) {
            compare(model, TinyHistory.of(model == TransactionModel.LIST_APPEND, 3 + i % 3, 3, random::nextInt));
        }
    }

    private static void compare(TransactionModel model, TinyHistory tiny) {
        History history = tiny.history();
        Set<IsolationLevel> holding = Definitions.holding(tiny);
        IsolationResult found = Isolation.check(history, model, IsolationLevel.decided(), Duration.ofMinutes(1));
        boolean disputed = found.anomalyTypes().contains("incompatible-order");
        for (IsolationLevel level : IsolationLevel.decided()) {
            if (!(disputed && level.name().endsWith("UNCOMMITTED") && found.validity(level) == Validity.UNKNOWN)) {
                Validity expected = holding.contains(level) ? Validity.VALID : Validity.INVALID;
                assertEquals(expected, found.validity(level), () -> level + " of " + tiny);
            }
        }
        for (IsolationLevel level : found.weakestRefuted()) {
            IsolationResult alone = Isolation.check(history, model, List.of(level), Duration.ofMinutes(1));
            assertEquals(Validity.INVALID, alone.result().validity(), () -> level + " of " + tiny);
        }
    }

    /** Goes through all series of choices. */
    private static final class Odometer implements IntUnaryOperator {
        private final List<int[]> digits = new ArrayList<>();
        private int at;

        @Override
        public int applyAsInt(int bound) {
            if (at == digits.size()) {
                digits.add(new int[] {0, bound});
            }
            return digits.get(at++)[0];
        }

        boolean advance() {
            at = 0;
            while (!digits.isEmpty()) {
                int[] last = digits.get(digits.size() - 1);
                if (++last[0] < last[1]) {
                    return true;
                }
                digits.remove(digits.size() - 1);
            }
            return false;
        }
    }
}
