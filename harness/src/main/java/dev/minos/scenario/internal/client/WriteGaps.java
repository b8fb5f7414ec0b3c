package dev.minos.scenario.internal.client;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Measures the times without an acknowledged write while a run's faults go on. Safe for use by many threads. */
public final class WriteGaps {
    private final LongSupplier nanos;
    private boolean hasFault;
    private long sinceNanos;
    private long longestNanos;

    public WriteGaps(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The store owes service anew from here, because a fault may have taken its majority away for a moment. */
    public synchronized void faultStruck() {
        hasFault = true;
        sinceNanos = nanos.getAsLong();
    }

    public synchronized void acknowledged() {
        longestNanos = Math.max(longestNanos, current().toNanos());
        sinceNanos = nanos.getAsLong();
    }

    /** Returns the time since the latest write or fault; zero before the first fault. */
    public synchronized Duration current() {
        return Duration.ofNanos(hasFault ? nanos.getAsLong() - sinceNanos : 0);
    }

    /** Returns the longest such time that a write has ended. */
    public synchronized Duration longest() {
        return Duration.ofNanos(longestNanos);
    }
}
