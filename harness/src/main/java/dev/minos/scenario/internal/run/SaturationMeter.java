package dev.minos.scenario.internal.run;

import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.Saturation;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Measures the machine's load from its start until it is closed. Utilization comes from the kernel's counters. The
 * scheduling delay is how late a sleeping thread wakes up: the threads of clients and nodes wait for messages most of
 * the time, and suffer the same delay with each one. Safe for use by many threads.
 */
final class SaturationMeter implements AutoCloseable {
    private static final long SLEEP_NANOS = Duration.ofMillis(20).toNanos();

    private final CpuTimes before = CpuTimes.now();
    private volatile boolean closed;
    private long delayNanos;
    private long wakeUps;

    private SaturationMeter() {}

    static SaturationMeter start() {
        SaturationMeter meter = new SaturationMeter();
        Threads.start("saturation", meter::sleepAndWake);
        return meter;
    }

    private void sleepAndWake() {
        while (!closed) {
            long due = System.nanoTime() + SLEEP_NANOS;
            LockSupport.parkNanos(SLEEP_NANOS);
            woke(System.nanoTime() - due);
        }
    }

    private synchronized void woke(long lateNanos) {
        if (lateNanos >= 0) {
            delayNanos += lateNanos;
            wakeUps++;
        }
    }

    /** The load so far; null if it could not be measured. */
    synchronized @Nullable Saturation read() {
        double utilization = CpuTimes.now().utilizationSince(before);
        return wakeUps == 0 || Double.isNaN(utilization)
                ? null
                : new Saturation(Math.round(utilization * 100) / 100.0, Math.round(delayNanos / 1e4 / wakeUps) / 100.0);
    }

    @Override
    public void close() {
        closed = true;
    }
}
