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

    /**
     * Returns the id of a lease, which is never used twice and names its Raft group.
     *
     * @param number the log index of the grant, or one more than the previous lease's number if that is higher
     */
    public static long id(long number, int group, int groups) {
        return number * groups + group;
    }
}
