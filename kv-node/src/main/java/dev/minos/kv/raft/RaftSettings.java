package dev.minos.kv.raft;

import dev.minos.kv.raft.read.ReadLease;
import dev.minos.kv.security.Tls;
import dev.minos.kv.store.StoreLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * How a node takes part in Raft.
 *
 * @param groups the number of Raft groups; permanent, and the same on all nodes
 * @param cacheBytes the memory that the stores take outside of the heap, all together
 * @param electionMin a follower that heard nothing for a time between these two campaigns
 * @param snapshotEvery log entries between two snapshots
 * @param segmentBytes the size of a log file; only whole files are dropped after a snapshot
 * @param clock the wall clock, by which clients see and give deadlines
 * @param interference test hooks between the node and Raft
 * @param tls both ends of every connection present a certificate; null for plain text
 * @param writeTimeout after this a write that is still pending is reported as indeterminate
 * @param leaderLease how long a leader answers default reads without hearing from a quorum; from {@code electionMin} on,
 *     they can be stale
 */
public record RaftSettings(
        Path directory,
        int groups,
        long cacheBytes,
        Duration electionMin,
        Duration electionMax,
        long snapshotEvery,
        int segmentBytes,
        Duration writeTimeout,
        ConsistentReads consistentReads,
        StoreLimits storeLimits,
        InstantSource clock,
        Interference interference,
        @Nullable Tls tls,
        Duration leaderLease) {
    /** Below this a busy disk alone would depose leaders. */
    public static final Duration LEAST_ELECTION = Duration.ofMillis(50);

    public RaftSettings {
        if (electionMin.compareTo(LEAST_ELECTION) < 0 || electionMax.compareTo(electionMin) < 0) {
            throw new IllegalArgumentException("election timeout " + electionMin + ".." + electionMax
                    + ": MIN must be at least 50ms, and MAX at least MIN");
        }
        if (leaderLease.isNegative()) {
            throw new IllegalArgumentException("leader lease " + leaderLease + ": must not be negative");
        }
    }

    /** The default lease, within which no other leader can be elected. */
    public static Duration safeLeaderLease(Duration electionMin) {
        return Duration.ofNanos(ReadLease.usableNanos(electionMin.toNanos()));
    }

    /** Whether the leader answers default reads alone although another may have been elected. */
    public boolean allowsStaleReads() {
        return leaderLease.compareTo(electionMin) >= 0;
    }

    /**
     * How long a node acts as the leader without hearing from a quorum. A follower can take two election timeouts to miss its
     * leader, so with less, the leader would give up before a failover.
     */
    public Duration quorumTimeout() {
        return allowsStaleReads() ? leaderLease : electionMax.multipliedBy(3);
    }
}
