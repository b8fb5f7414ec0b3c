package dev.minos.fault.internal.support;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Polls a condition until a deadline, less often as the wait grows: a poll may be a request to a node that is still
 * starting, and would slow it down.
 */
public final class Waiting {
    private static final long MIN_PERIOD_NANOS = 2_000_000;
    private static final long MAX_PERIOD_NANOS = 50_000_000;

    private Waiting() {}

    /** Returns whether the condition came true in time. An interrupt ends the wait early, and its flag stays set. */
    public static boolean until(BooleanSupplier condition, Duration patience) {
        return until(condition, patience, MAX_PERIOD_NANOS);
    }

    /**
     * Waits as {@link #until} does, but polls every few milliseconds throughout. Use it for a cheap condition whose
     * moment matters.
     */
    public static boolean closelyUntil(BooleanSupplier condition, Duration patience) {
        return until(condition, patience, MIN_PERIOD_NANOS);
    }

    private static boolean until(BooleanSupplier condition, Duration patience, long maxPeriodNanos) {
        long start = System.nanoTime();
        long deadline = start + patience.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                return condition.getAsBoolean();
            }
            long tenthOfTheWait = (System.nanoTime() - start) / 10;
            LockSupport.parkNanos(Math.max(MIN_PERIOD_NANOS, Math.min(maxPeriodNanos, tenthOfTheWait)));
        }
        return true;
    }
}
