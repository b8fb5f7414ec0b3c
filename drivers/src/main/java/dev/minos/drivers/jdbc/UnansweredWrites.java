package dev.minos.drivers.jdbc;

import java.time.Duration;

/**
 * Slows the writes at a node that leaves them all unanswered. A primary that waits for a standby keeps the session of
 * each such write after its client has gone, and would soon have no connection left for the standby. Cancelling the
 * write is no remedy, because PostgreSQL then shows it before it is replicated. Thread-safe.
 */
final class UnansweredWrites {
    static final int LIMIT = 20;
    static final Duration LONGEST_GAP = Duration.ofSeconds(5);

    private int count;
    private long limitedNanos;
    private long admittedNanos;
    private boolean isPending;

    synchronized boolean isLimiting() {
        return count >= LIMIT;
    }

    /**
     * Whether a write may be sent now. Beyond the limit, it waits until the last one has ended, or else for a quarter of
     * the time since the limit was reached. So the sessions grow slowly, and a recovery is seen at once.
     */
    synchronized boolean admit(long nanos) {
        if (!isLimiting()) {
            limitedNanos = nanos;
        } else if (isPending && nanos - admittedNanos < Math.min(LONGEST_GAP.toNanos(), (nanos - limitedNanos) / 4)) {
            return false;
        }
        admittedNanos = nanos;
        isPending = isLimiting();
        return true;
    }

    /** The write that was admitted at this time has a response, however late, or has lost or never had a connection. */
    synchronized void ended(long nanos) {
        isPending &= nanos != admittedNanos;
    }

    /** A write was sent and had no response. */
    synchronized void add() {
        count++;
    }

    /** A write succeeded. */
    synchronized void clear() {
        count = 0;
    }
}
