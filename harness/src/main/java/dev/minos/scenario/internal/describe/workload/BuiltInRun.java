package dev.minos.scenario.internal.describe.workload;

import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.RunPolicy;
import java.time.Duration;

/** What the harness offers its built-in workloads beyond the public {@link WorkloadRun}. */
public interface BuiltInRun extends WorkloadRun {
    RunPolicy policy();

    /** Returns when a fault last began or ended; negative if none has. */
    long disturbedNanos();

    /** Returns whether a wait that began at this {@link System#nanoTime} has lasted its time, apart from any overload. */
    boolean isOver(long sinceNanos, Duration patience);
}
