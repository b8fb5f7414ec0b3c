package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Engine;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * Checks a history again under other assumptions, for a doubt or a hint. All trials share one deadline. Instances are for one
 * thread.
 */
public final class Trials {
    /** The least time for the trials of a violation. */
    public static final Duration LEAST = Duration.ofSeconds(5);

    /** The trials of a violation may take so many times as long as its check. */
    private static final int FACTOR = 3;

    static final CheckResult UNFIT = CheckResult.unknown("the reading does not fit the model");

    private final CheckOptions options;
    private final long deadlineNanos;

    public Trials(CheckOptions options, Duration allowance) {
        this.options = options.withEngine(Engine.AUTO);
        deadlineNanos = System.nanoTime()
                + Collections.min(List.of(allowance, options.timeout())).toNanos();
    }

    /** Returns the time for the trials of a violation that took so long to find. */
    public static Duration allowance(Duration least, Duration checking) {
        return Collections.max(List.of(least, checking.multipliedBy(FACTOR)));
    }

    public boolean isOver() {
        return deadlineNanos - System.nanoTime() <= 0;
    }

    /** Returns the options for one trial, with the time that is left. */
    public CheckOptions limits() {
        return options.withTimeout(Duration.ofNanos(Math.max(1_000_000, deadlineNanos - System.nanoTime())));
    }

    /** Runs one trial. An assumption that does not fit the model gives an unknown result, since the file is not to blame. */
    public CheckResult run(Function<CheckOptions, CheckResult> check) {
        try {
            return isOver() ? CheckResult.unknown("the time ran out") : check.apply(limits());
        } catch (IllegalArgumentException unfit) {
            return UNFIT;
        } catch (OutOfMemoryError e) {
            return CheckResult.unknown(e.toString());
        }
    }
}
