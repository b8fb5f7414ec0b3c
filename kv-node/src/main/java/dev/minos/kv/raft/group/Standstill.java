package dev.minos.kv.raft.group;

import java.time.Duration;

/**
 * Detects an index that stands still while work waits for it. It counts observations instead of reading a clock, so time
 * in which the observer itself was paused or starved does not count. One thread.
 */
final class Standstill {
    private final long limit;
    private long index;
    private long observations;

    /** @param period the least time between two observations */
    Standstill(Duration limit, Duration period) {
        this.limit = Math.max(1, limit.dividedBy(period));
    }

    /** Returns whether the standstill has lasted longer than the limit. */
    boolean observe(long current, boolean isAwaited) {
        observations = isAwaited && current == index ? observations + 1 : 0;
        index = current;
        return observations > limit;
    }
}
