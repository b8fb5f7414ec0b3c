package dev.minos.kv.cluster;

import java.time.Duration;

/**
 * A join in progress, as the leader of one group sees it.
 *
 * @param match the last log index known to be on the new node's disk; -1 for none
 * @param idle since the new node last received a part of the log or of a snapshot
 */
public record JoinStatus(String id, String raft, Phase phase, long match, Duration elapsed, Duration idle) {
    /** The steps of a join. */
    public enum Phase {
        CONTACTING,
        CATCHING_UP,
        /** The new configuration is in the log: the join can no longer be cancelled. */
        COMMITTING,
        ABORTING
    }
}
