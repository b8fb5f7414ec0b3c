package dev.minos.checker.txn;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.doubt.Doubts;
import dev.minos.checker.txn.internal.decide.Decision;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.history.History;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks which isolation levels a history of transactions satisfies. Valid means proved. The class is thread-safe.
 *
 * <pre>{@code
 * IsolationResult found = Isolation.check(
 *         history, TransactionModel.LIST_APPEND, List.of(IsolationLevel.SERIALIZABLE), Duration.ofMinutes(1));
 * found.result().anomalies().forEach(anomaly -> System.out.println(anomaly.description()));
 * }</pre>
 */
public final class Isolation {
    private Isolation() {}

    /**
     * Checks the operations whose value is a list of steps, such as {@code [["append", 1, 2], ["r", 1, [2]]]}.
     *
     * @param levels the levels that must all hold. The others are decided too, with a small, fixed effort.
     * @param timeout the limit for searches; a level that one of them leaves open is unknown
     * @throws MalformedTransactionException if a step does not fit the model, or a value goes to a key twice
     */
    public static IsolationResult check(
            History history, TransactionModel model, List<IsolationLevel> levels, Duration timeout) {
        return check(history, model, levels, timeout, key -> null);
    }

    /**
     * Checks the transactions of a history whose keys do not start as nil.
     *
     * @param initial gives the initial value of each key, such as {@code key -> 0}; for a list, its first elements
     * @throws MalformedTransactionException also if the initial value of a register is both written and read
     * @throws IllegalArgumentException if the initial value of a list is neither a list nor null
     */
    public static IsolationResult check(
            History history,
            TransactionModel model,
            List<IsolationLevel> levels,
            Duration timeout,
            Function<@Nullable Object, @Nullable Object> initial) {
        if (levels.isEmpty()) {
            throw new IllegalArgumentException("at least one isolation level is needed");
        }
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout must be positive, but is " + timeout);
        }
        long start = System.nanoTime();
        try {
            Observations seen = Observations.of(history, model, initial, SearchBudget.of(timeout));
            Decision decision = Decision.of(seen, levels, timeout.minusNanos(System.nanoTime() - start));
            Duration checking = Duration.ofNanos(System.nanoTime() - start);
            return new IsolationResult(
                    seen,
                    levels,
                    decision,
                    (asRead, limits) -> Doubts.applied(
                            asRead,
                            checking,
                            history,
                            limits.withTimeout(timeout),
                            Doubts.Guarantee.ISOLATION,
                            (other, brief) -> check(other, model, levels, brief.timeout(), initial)
                                    .asRead(brief)));
        } catch (SearchBudget.Exceeded spent) {
            return new IsolationResult(levels, spent.reason());
        }
    }
}
