package dev.minos.kv.http.internal.consul;

import dev.minos.kv.raft.KvGroup;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How long ago this node heard from the leader of a group, by which clients bound the age of a stale read. Ratis reports
 * that only while it knows a leader. Any thread.
 */
final class LastContact {
    /** The most that clients in Go can parse as a duration. */
    private static final long NEVER_MILLIS = TimeUnit.NANOSECONDS.toMillis(Long.MAX_VALUE);

    private final KvGroup group;
    private volatile @Nullable Long heardNanos;

    LastContact(KvGroup group) {
        this.group = group;
    }

    /** Call it regularly: once the leader is lost, the time counts from the last contact that a call saw. */
    long millis() {
        long now = System.nanoTime();
        Long heard = heardNanos;
        if (group.leads()) {
            heard = now;
        } else {
            var role = group.division().getInfo().getRoleInfoProto();
            var leader = role.getFollowerInfo().getLeaderInfo();
            if (leader.hasId()) {
                heard = now - TimeUnit.MILLISECONDS.toNanos(leader.getLastRpcElapsedTimeMs());
            }
        }
        heardNanos = heard;
        // Heartbeats still reach a node whose disk hangs, but do not make its state any newer.
        long lag = group.isStalled() ? group.lag().toNanos() : 0;
        return heard == null ? NEVER_MILLIS : TimeUnit.NANOSECONDS.toMillis(Math.max(lag, now - heard));
    }
}
