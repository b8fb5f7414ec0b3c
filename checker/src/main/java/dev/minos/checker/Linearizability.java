package dev.minos.checker;

import dev.minos.checker.internal.Engines;
import dev.minos.checker.internal.ModelEngines;
import dev.minos.checker.internal.dispatch.CheckRun;
import dev.minos.checker.internal.dispatch.ClientOrderCheck;
import dev.minos.checker.internal.dispatch.KeyDecider.Effort;
import dev.minos.checker.internal.doubt.Doubts;
import dev.minos.checker.internal.doubt.Doubts.Guarantee;
import dev.minos.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * Checks whether a history is linearizable.
 *
 * <pre>{@code
 * Verdict verdict = Linearizability.check(history, CheckOptions.defaults());
 * if (verdict instanceof Verdict.Violated violated) {
 *     System.out.println(violated.counterexample().sentence());
 * }
 * }</pre>
 *
 * By locality (Herlihy and Wing 1990 §3) a history is linearizable if each key's part is, so keys are decided
 * independently, on all cores. A crash, a lack of memory or the deadline within one key makes that key unknown and
 * affects no other. A verdict is unknown too if there is evidence for another reading that reverses it: see {@link Doubt}.
 */
public final class Linearizability {
    /** The engines that decide any model. */
    private static final Set<Engine> SEARCHES = Set.of(Engine.AUTO, Engine.SEARCH, Engine.ALL);

    private Linearizability() {}

    /**
     * Decides {@code history}.
     *
     * @throws IllegalArgumentException if the model has no such operations, or the engine does not take the model
     */
    public static Verdict check(History history, CheckOptions options) {
        return check(history, options, keys -> {});
    }

    /**
     * Decides {@code history} and reports progress.
     *
     * @param keysDone receives 1, 2, 3 and so on, up to {@code history.byKey().size()}, as the keys get their results.
     *     It is called on the checker's threads, one call at a time, and must not throw. Knossos' time is not covered.
     * @throws IllegalArgumentException if the model has no such operations, or the engine does not take the model
     */
    public static Verdict check(History history, CheckOptions options, IntConsumer keysDone) {
        return Objects.requireNonNull(result(history, options, keysDone).verdict());
    }

    /**
     * Decides {@code history} and returns a result that has the verdict, the anomalies and the
     * {@linkplain CheckResult#doubt doubt}.
     */
    public static CheckResult result(History history, CheckOptions options, IntConsumer keysDone) {
        long start = System.nanoTime();
        return Doubts.applied(
                decide(history, options, keysDone),
                Duration.ofNanos(System.nanoTime() - start),
                history,
                options,
                Models.invariant(options.model()) ? Guarantee.WEAKER : Guarantee.LINEARIZABILITY,
                new Trial());
    }

    private static final class Trial implements Doubts.Check {
        @Override
        public CheckResult apply(History history, CheckOptions options) {
            return decide(history, options, keys -> {});
        }

        @Override
        public CheckResult withClientOrders(History history, CheckOptions options, Verdict pass, boolean isBrief) {
            return ClientOrderCheck.check(history, options, pass, isBrief ? Effort.LITTLE : Effort.ALL);
        }
    }

    private static CheckResult decide(History history, CheckOptions options, IntConsumer keysDone) {
        long start = System.nanoTime();
        // Comparing engines needs the result of every key.
        boolean compares = options.engine().needsKnossos() || options.engine() == Engine.ALL;
        CheckRun run = new CheckRun(compares ? options.withGracePeriod(null) : options, start, keysDone);
        requireFittingEngine(options);
        return engines(options).check(history, run);
    }

    private static Engines engines(CheckOptions options) {
        return ModelEngines.of(options.model());
    }

    private static void requireFittingEngine(CheckOptions options) {
        if (!Models.register(options.model()) && !SEARCHES.contains(options.engine())) {
            throw new IllegalArgumentException("the engine " + options.engine().label()
                    + " decides registers only, not " + options.model().name() + "; use search or auto");
        }
    }

    /**
     * Returns warnings for {@link CheckResult#withWarning} about what the model allows but may surprise, such as a read
     * of a set that holds an element twice.
     */
    public static List<String> warnings(History history, CheckOptions options) {
        return engines(options).warnings(history);
    }

    /**
     * Returns whether no response depends on the state of the object, for instance because every read failed. Such a
     * history is linearizable whatever the store did.
     *
     * @throws IllegalArgumentException if an operation is malformed for the model
     */
    public static boolean isVacuous(History history, CheckOptions options) {
        return engines(options).isVacuous(history, options);
    }
}
