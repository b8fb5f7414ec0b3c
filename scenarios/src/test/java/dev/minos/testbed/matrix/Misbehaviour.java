package dev.minos.testbed.matrix;

/** What a {@link MatrixStore} does at the nodes and keys of its cell. */
enum Misbehaviour {
    NONE,
    /** Correct: some writes fail, and some are indeterminate, with or without an effect. */
    DROPS_MESSAGES,
    /** Correct: in modes that may lag, the first final read of each key finds nothing. */
    CATCHES_UP,
    /**
     * Correct: a key is locked until the clients have stopped. Then only one node takes its writes, which first abort or
     * fail, and then take effect without a response.
     */
    UNLOCKS_LATE,
    /** The keys are gone when the clients have stopped. */
    FORGETS,
    /** They have an early value again. */
    ROLLS_BACK,
    /** They are gone only in the node-local mode, which no client uses. */
    EMPTIES_REPLICA,
    NEVER_READS_AGAIN,
    NEVER_WRITES_AGAIN,
    /** From the middle of the run on, the keys can be read but not changed. Those of the final writes can. */
    LOCKS_USED_KEYS,
    /** For a while no write succeeds, but reads do. */
    STALLS,
    /** While the clients run, some reads return a value that was never written. */
    INVENTS,
    /** Only the first final read of each key does. */
    INVENTS_IN_A_FINAL_READ,
    /** The same in the node-local mode. */
    INVENTS_AT_A_REPLICA,
    /** While the clients run, a key that one has read is absent in its next read. */
    GOES_BACK;

    boolean isCorrect() {
        return this == NONE || this == DROPS_MESSAGES || this == CATCHES_UP || this == UNLOCKS_LATE;
    }
}
