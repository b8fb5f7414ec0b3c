package dev.minos.checker.internal.budget;

/** The earlier deadline that all keys of a check get once one of them is violated. Any thread. */
public final class Cutoff {
    /** A minimisation may take this many times as long as its decision did, beyond the grace period. */
    private static final int MINIMIZING_FACTOR = 10;

    private final long graceNanos;
    private volatile boolean started;
    private volatile long deadline;

    public Cutoff(long graceNanos) {
        this.graceNanos = graceNanos;
    }

    synchronized void start(long now) {
        if (!started) {
            deadline = now + graceNanos;
            started = true;
        }
    }

    boolean hasPassed(long now) {
        return started && now - deadline > 0;
    }

    long minimizingNanos(long decidingNanos) {
        return graceNanos + MINIMIZING_FACTOR * decidingNanos;
    }
}
