package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Engine;
import dev.minos.checker.KeyResult;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * One call of the checker.
 *
 * @param startNanos the {@link System#nanoTime} from which the timeout counts
 * @param keysDone receives the number of keys whose result is final, each time it grows
 */
public record CheckRun(CheckOptions options, long startNanos, IntConsumer keysDone) {
    CheckRun withEngine(Engine engine) {
        return new CheckRun(options.withEngine(engine), startNanos, keysDone);
    }

    /** The result of a check of linearizability that has decided these keys. */
    public CheckResult result(List<KeyResult> keys) {
        return CheckResult.of(Verdicts.of(keys, System.nanoTime() - startNanos, "linearizable"));
    }

    long deadlineNanos() {
        return startNanos + options.timeout().toNanos();
    }
}
