package dev.minos.scenario.internal.describe.workload;

import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.RunPolicy;
import java.time.Duration;

/** The extension of {@link WorkloadRun} that only built-in workloads use. */
public interface BuiltInRun extends WorkloadRun {
    RunPolicy policy();

    /** Returns the time at which a fault last began or ended, or a negative number if none has. */
    long disturbedNanos();

    /**
     * Returns whether a wait that began at this {@link System#nanoTime} has used up its patience. Time lost to an
     * overloaded machine does not count.
     */
    boolean isOver(long sinceNanos, Duration patience);
}
