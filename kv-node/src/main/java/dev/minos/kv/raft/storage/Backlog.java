package dev.minos.kv.raft.storage;

import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The size of the entries that a follower has appended but not applied, to within a MiB. No snapshot can replace them, and
 * Ratis limits them only on the leader. Any thread.
 */
public final class Backlog {
    private static final long MOST_BYTES = 64 << 20;
    private static final long STEP_BYTES = 1 << 20;

    /** The sizes of runs of entries, by the last index of each. */
    private final NavigableMap<Long, Long> steps = new TreeMap<>();

    private long bytes;

    public synchronized void appended(long index, int size) {
        bytes += size;
        if (bytes >= STEP_BYTES) {
            steps.put(index, bytes);
            bytes = 0;
        }
    }

    /** Never while all committed entries are applied: the rest may need a further entry to commit (Raft §5.4.2). */
    public synchronized boolean isFull(long applied, long committed) {
        steps.headMap(applied, true).clear();
        return applied < committed
                && steps.values().stream().mapToLong(Long::longValue).sum() >= MOST_BYTES;
    }
}
