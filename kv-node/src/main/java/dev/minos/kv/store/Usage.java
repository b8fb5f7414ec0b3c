package dev.minos.kv.store;

/**
 * A store's size by its counters, before compression.
 *
 * @param stateBytes its keys, values, leases, watch history and results
 * @param garbageBytes what it had when it was opened and has written since, less the state
 */
public record Usage(long stateBytes, long garbageBytes) {
    /** About how much was added or removed since then. */
    public long changedBytesSince(Usage earlier) {
        return Math.abs(stateBytes - earlier.stateBytes) + Math.abs(garbageBytes - earlier.garbageBytes);
    }
}
