package dev.minos.system.described.internal.jdbc;

import java.time.Duration;

/**
 * Slows the writes at a node that leaves them all unanswered. A primary that waits for a standby keeps the session of
 * each such write after its client has gone, and would soon have no connection left for the standby. Cancelling the
 * write is no remedy, because PostgreSQL then shows it before it is replicated. Thread-safe.
 */
final class UnansweredWrites {
    static final int LIMIT = 20;
    private static final long LONGEST_GAP_NANOS = Duration.ofSeconds(5).toNanos();

    private int count;
    private long limitedNanos;
    private long admittedNanos;

    /**
     * Whether a write may be sent now. Beyond the limit, the gap between two writes is a quarter of the time since then,
     * so their number grows slowly and a recovery is still seen soon.
     */
    synchronized boolean admit(long nanos) {
        if (count < LIMIT) {
            limitedNanos = nanos;
        } else if (nanos - admittedNanos < Math.min(LONGEST_GAP_NANOS, (nanos - limitedNanos) / 4)) {
            return false;
        }
        admittedNanos = nanos;
        return true;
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
