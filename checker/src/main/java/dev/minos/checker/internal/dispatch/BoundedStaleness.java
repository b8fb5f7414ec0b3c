package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Models;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.doubt.Doubts;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Checks that no read returned a value that had been overwritten more than a given time before the read began. Precisely,
 * the history must be linearizable once every read is invoked that much earlier: Δ-atomicity (Golab, Li and Shah, PODC
 * 2011). A compare-and-set that changed nothing counts as a read. Writes get no allowance.
 */
public final class BoundedStaleness {
    private BoundedStaleness() {}

    /**
     * Holds all reads to the bound; {@link History#withReadsOf} selects those of one mode. The result is unknown if the
     * history lacks timestamps. Its {@link CheckResult#verdict} is that of the history with the earlier reads, and its
     * counterexamples show the recorded times.
     *
     * @throws IllegalArgumentException if the bound is negative, the model is not one of registers, or the engine is
     *     Knossos
     */
    public static CheckResult check(History history, Duration bound, CheckOptions options) {
        if (bound.isNegative()) {
            throw new IllegalArgumentException("a staleness bound cannot be negative: " + bound);
        }
        if (!Models.register(options.model())) {
            throw new IllegalArgumentException("a staleness bound applies only to registers, not to the model "
                    + options.model().name());
        }
        if (options.engine().needsKnossos()) {
            throw new IllegalArgumentException("the engine knossos cannot check a staleness bound");
        }
        for (int op = 0; op < history.size(); op++) {
            if (history.invokedNanos(op) < 0
                    || (history.outcome(op) != Outcome.INFO && history.completedNanos(op) < 0)) {
                String why = "a staleness bound needs timestamps, and the operation at index " + history.index(op)
                        + " lacks one, or its unit; state that with --time-unit, or in a header such as start_ms";
                return CheckResult.of(new Verdict.Unknown(why, List.of(), 0));
            }
        }
        long start = System.nanoTime();
        return Doubts.applied(
                decide(history, bound, options),
                Duration.ofNanos(System.nanoTime() - start),
                history,
                options,
                Doubts.Guarantee.WEAKER,
                (other, limits) -> decide(other, bound, limits));
    }

    private static CheckResult decide(History history, Duration bound, CheckOptions options) {
        long start = System.nanoTime();
        long boundNanos = TimeUnit.NANOSECONDS.convert(bound);
        List<KeyResult> keys = RegisterCheck.check(history, new CheckRun(options, start, done -> {}), boundNanos);
        return CheckResult.of(Verdicts.of(keys, System.nanoTime() - start, "within the bound"));
    }
}
