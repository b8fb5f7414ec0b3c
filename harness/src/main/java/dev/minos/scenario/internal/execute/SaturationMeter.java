package dev.minos.scenario.internal.execute;

import com.sun.management.OperatingSystemMXBean;
import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.internal.execute.client.Pace;
import dev.minos.scenario.internal.record.Saturation;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures the machine's load until it is closed, and reports it to the clients' pace. Utilization comes from the
 * kernel's counters. The scheduling delay is how late a sleeping thread wakes up: the threads of clients and nodes wait
 * for messages most of the time, and suffer the same delay with each one. The class is thread-safe.
 */
final class SaturationMeter implements AutoCloseable {
    private static final long SLEEP_NANOS = Duration.ofMillis(20).toNanos();

    /** Several periods of a CPU quota, and enough clock ticks to count. */
    private static final long ADJUST_NANOS = Duration.ofMillis(300).toNanos();

    private final Pace pace;
    private final LongSupplier writes;
    private final CpuTimes before = CpuTimes.now();
    private volatile boolean closed;
    private long delayNanos;
    private long wakeUps;

    private SaturationMeter(Pace pace, LongSupplier writes) {
        this.pace = pace;
        this.writes = writes;
    }

    /** @param writes counts the acknowledged writes */
    static SaturationMeter start(Pace pace, LongSupplier writes) {
        SaturationMeter meter = new SaturationMeter(pace, writes);
        Threads.start("saturation", meter::sleepAndWake);
        if (pace.canVary()) {
            Threads.start("pace", meter::adjustPace);
        }
        return meter;
    }

    private void adjustPace() {
        // The JDK measures against a container's CPU quota, but then overlooks the programs outside the container.
        OperatingSystemMXBean container = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        container.getCpuLoad(); // Each call measures from the previous one.
        CpuTimes last = CpuTimes.now();
        while (!closed) {
            long written = writes.getAsLong();
            LockSupport.parkNanos(ADJUST_NANOS);
            CpuTimes now = CpuTimes.now();
            pace.adjust(Math.max(now.utilizationSince(last), container.getCpuLoad()), writes.getAsLong() - written);
            last = now;
        }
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

    /** Returns the load so far, or null if it could not be measured. */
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
