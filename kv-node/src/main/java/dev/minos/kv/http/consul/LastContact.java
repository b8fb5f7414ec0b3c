package dev.minos.kv.http.consul;

import dev.minos.kv.raft.KvGroup;
import java.time.Duration;

/** How long ago this node heard from the leader of a group, by which clients bound the age of a stale read. */
final class LastContact {
    /** The most that clients in Go can parse as a duration. */
    private static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);

    private LastContact() {}

    static long millis(KvGroup group) {
        // Heartbeats still reach a node whose disk hangs, but do not make its state any newer.
        long lag = group.isStalled() ? group.lag().toMillis() : 0;
        return Math.max(lag, group.sinceLeaderContact().orElse(NEVER).toMillis());
    }
}
