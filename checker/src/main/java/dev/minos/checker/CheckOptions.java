package dev.minos.checker;

import dev.minos.checker.internal.normal.FailedCas;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options of a check.
 *
 * @param model what the operations should do
 * @param engine how to decide
 * @param failedCas how a failed cas is interpreted
 * @param timeout time for the whole check; keys not decided by then are unknown
 * @param memoryBytes what the search may use for its tables, all keys together
 * @param threads how many keys to decide at a time
 * @param gracePeriod how long the check continues once a key is violated; null to decide every key within the timeout
 * @param ignoredDoubts the doubts that leave a verdict as it is
 */
public record CheckOptions(
        Model<?> model,
        Engine engine,
        FailedCas failedCas,
        Duration timeout,
        long memoryBytes,
        int threads,
        @Nullable Duration gracePeriod,
        Set<Doubt.Kind> ignoredDoubts) {
    /**
     * The limit of the timeout and the grace period. No check takes longer, and a long holds only about three times as
     * many nanoseconds.
     */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    public CheckOptions {
        timeout = timeout.compareTo(LONGEST) > 0 ? LONGEST : timeout;
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout must be positive, but is " + timeout);
        }
        if (memoryBytes <= 0 || threads <= 0) {
            throw new IllegalArgumentException("memory and threads must be positive");
        }
        if (gracePeriod != null && gracePeriod.isNegative()) {
            throw new IllegalArgumentException("the grace period must not be negative, but is " + gracePeriod);
        }
        gracePeriod = gracePeriod != null && gracePeriod.compareTo(LONGEST) > 0 ? LONGEST : gracePeriod;
        ignoredDoubts = Set.copyOf(ignoredDoubts);
    }

    /**
     * Returns a copy with a grace period: once a key is violated, the other keys get only this much more time, and
     * minimisation is cut short too. Keys that remain are unknown, with {@link Limit#GRACE_PERIOD}. A null period, the
     * default, checks exhaustively.
     *
     * @throws IllegalArgumentException if the period is negative
     */
    public CheckOptions withGracePeriod(@Nullable Duration other) {
        return new CheckOptions(model, engine, failedCas, timeout, memoryBytes, threads, other, ignoredDoubts);
    }

    /** Returns the default options: the kv model, the cheapest engine, one minute, half of the heap and all cores. */
    public static CheckOptions defaults() {
        Runtime machine = Runtime.getRuntime();
        return new CheckOptions(
                Models.KV,
                Engine.AUTO,
                FailedCas.MISMATCH,
                Duration.ofMinutes(1),
                machine.maxMemory() / 2,
                machine.availableProcessors(),
                null,
                Set.of());
    }

    /** Returns a copy with another model: one of {@link Models}, or your own. */
    public CheckOptions withModel(Model<?> other) {
        return new CheckOptions(other, engine, failedCas, timeout, memoryBytes, threads, gracePeriod, ignoredDoubts);
    }

    /**
     * Returns a copy in which these doubts leave a verdict as it is, because the history is known to mean what was
     * read.
     */
    public CheckOptions ignoring(Doubt.Kind... doubts) {
        Set<Doubt.Kind> more = new HashSet<>(ignoredDoubts);
        more.addAll(List.of(doubts));
        return new CheckOptions(model, engine, failedCas, timeout, memoryBytes, threads, gracePeriod, more);
    }

    /** Returns a copy that ignores every doubt. */
    public CheckOptions ignoringDoubts() {
        return ignoring(Doubt.Kind.values());
    }

    /** Returns a copy with another engine. */
    public CheckOptions withEngine(Engine other) {
        return new CheckOptions(model, other, failedCas, timeout, memoryBytes, threads, gracePeriod, ignoredDoubts);
    }

    /** Returns a copy with another interpretation of a failed cas. */
    public CheckOptions withFailedCas(FailedCas other) {
        return new CheckOptions(model, engine, other, timeout, memoryBytes, threads, gracePeriod, ignoredDoubts);
    }

    /**
     * Returns a copy with another timeout.
     *
     * @throws IllegalArgumentException if the timeout is zero or negative
     */
    public CheckOptions withTimeout(Duration other) {
        return new CheckOptions(model, engine, failedCas, other, memoryBytes, threads, gracePeriod, ignoredDoubts);
    }

    /**
     * Returns a copy with another memory limit for the search tables, in bytes.
     *
     * @throws IllegalArgumentException unless the limit is positive
     */
    public CheckOptions withMemoryBytes(long other) {
        return new CheckOptions(model, engine, failedCas, timeout, other, threads, gracePeriod, ignoredDoubts);
    }

    /**
     * Returns a copy with another number of keys decided in parallel.
     *
     * @throws IllegalArgumentException unless the number is positive
     */
    public CheckOptions withThreads(int other) {
        return new CheckOptions(model, engine, failedCas, timeout, memoryBytes, other, gracePeriod, ignoredDoubts);
    }
}
