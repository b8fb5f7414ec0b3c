package dev.minos.kv.store;

/**
 * A lease as the store holds it.
 *
 * @param expiresMillis by the clock of the log, which may differ from the wall clock
 * @param keys how many keys are attached
 * @param owner the name of the token that was granted it; empty where there are no tokens
 */
public record LeaseState(long id, long ttlMillis, long expiresMillis, int keys, String owner) {
    /** One log entry removes all keys of a lease. Part of the log's meaning: it must not change. */
    public static final int MAX_KEYS = 10_000;

    /** The id of the lease that is granted at a log index: never used twice, and it names its Raft group. */
    public static long id(long index, int group, int groups) {
        return index * groups + group;
    }
}
