package dev.minos.scenario.internal.record;

import java.util.Locale;

/**
 * How busy the testbed's machine was while the clients ran. On a saturated machine a request spends much of its time
 * waiting for a processor, so the latencies describe the machine and not the store. Verdicts are not affected.
 *
 * @param cpuUtilization from 0 to 1, over the processors that the testbed may use; includes other programs and steal
 *     time
 * @param schedulingDelayMillis the mean time from when a thread should wake up until it runs
 */
public record Saturation(double cpuUtilization, double schedulingDelayMillis) {
    /** In the simplest queueing model a job waits nine times its service time at this utilization. */
    private static final double SATURATED_UTILIZATION = 0.9;
    /** A replicated write wakes about ten threads in turn. Also detects CPU quotas, which utilization does not show. */
    private static final double SATURATED_DELAY_MILLIS = 2;

    public boolean saturated() {
        return cpuUtilization >= SATURATED_UTILIZATION || schedulingDelayMillis >= SATURATED_DELAY_MILLIS;
    }

    /** Such as {@code CPU 97%, scheduling delay 3.1 ms}. */
    public String text() {
        return String.format(
                Locale.ROOT, "CPU %.0f%%, scheduling delay %.1f ms", 100 * cpuUtilization, schedulingDelayMillis);
    }
}
