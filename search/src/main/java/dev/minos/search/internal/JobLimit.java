package dev.minos.search.internal;

import dev.minos.scenario.Saturation;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * How many jobs may run. One is added while episodes leave processors idle, and taken away while threads have to wait
 * for them, since late threads miss the moments that faults aim at. Safe for use by many threads.
 */
final class JobLimit {
    private static final double ROOMY_UTILIZATION = 0.8;
    private static final double ROOMY_DELAY_MILLIS = 1;
    private static final double CROWDED_DELAY_MILLIS = 4;

    /** Linux prefers a thread that has slept, so the delay may stay small while the nodes starve. */
    private static final double CROWDED_UTILIZATION = 0.97;

    /** The load of a start is not measured, so its {@linkplain Start#cost cost} must be small. */
    private static final Duration CHEAP_START = Duration.ofSeconds(3);

    private final int least;
    private int most;
    private int allowed;
    /** How many episodes in a row had room; if negative, how many had none. */
    private int streak;

    JobLimit(int least, int most) {
        this.least = least;
        this.most = most;
        this.allowed = least;
    }

    /** From an episode whose clients kept a rate. Returns the number of jobs from now on. */
    synchronized int learn(Saturation load, Duration startCost) {
        if (load.schedulingDelayMillis() >= CROWDED_DELAY_MILLIS || load.cpuUtilization() >= CROWDED_UTILIZATION) {
            streak = Math.min(0, streak) - 1;
        } else if (startCost.compareTo(CHEAP_START) < 0
                && load.cpuUtilization() <= ROOMY_UTILIZATION
                && load.schedulingDelayMillis() <= ROOMY_DELAY_MILLIS) {
            streak = Math.max(0, streak) + 1;
        } else {
            streak = 0;
        }
        // As many episodes as there are jobs, since the first ones may have begun before the last change.
        if (Math.abs(streak) >= allowed) {
            allowed = Math.max(least, Math.min(most, allowed + Integer.signum(streak)));
            streak = 0;
            notifyAll();
        }
        return allowed;
    }

    /** No job is added any more, and those that were added end. Returns whether there were any. */
    synchronized boolean giveUp() {
        boolean hadMore = most > least;
        most = least;
        allowed = least;
        return hadMore;
    }

    /** @param job counted from 0 */
    synchronized boolean admits(int job) {
        return job < allowed;
    }

    /** Waits until the job may run, or the search is over. */
    synchronized void await(int job, BooleanSupplier isOver) throws InterruptedException {
        while (job >= allowed && !isOver.getAsBoolean()) {
            wait(50);
        }
    }
}
