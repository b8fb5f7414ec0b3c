package dev.minos.kv.raft.read;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * The time for which a node acts as the leader without hearing from a quorum. It runs from the latest moment such that a quorum has
 * acknowledged requests sent at or after it. No leader of a higher term existed at that moment, for the reason given in
 * {@link ReadIndex}, so whatever this node has missed is younger than the lease.
 *
 * <p>Unlike the {@link ReadLease}, it delays no election and assumes nothing about the followers' timers. It
 * therefore holds across leadership transfers, and acknowledgements from this node's earlier terms count too. Any thread.
 */
public final class LeaderLease {
    private final long lengthNanos;
    private final Acknowledgements acknowledgements;
    private final Predicate<Set<RaftPeerId>> completesQuorum;
    private final LongSupplier nanoTime;
    /** Any value that was ever computed is safe, so threads may overwrite each other's. */
    private volatile long endNanos;

    private volatile @Nullable Long startNanos;

    /** @param completesQuorum whether these followers and this node are a quorum of the current members */
    public LeaderLease(
            Duration length,
            Acknowledgements acknowledgements,
            Predicate<Set<RaftPeerId>> completesQuorum,
            LongSupplier nanoTime) {
        // Decades at most, so that differences of clock readings cannot overflow.
        this.lengthNanos = Math.min(TimeUnit.NANOSECONDS.convert(length), Long.MAX_VALUE / 4);
        this.acknowledgements = acknowledgements;
        this.completesQuorum = completesQuorum;
        this.nanoTime = nanoTime;
        this.endNanos = nanoTime.getAsLong();
    }

    /** Reads the clock itself, so the first call after a pause is right. Meaningful only on a leader. */
    public boolean isHeld() {
        long now = nanoTime.getAsLong();
        return now - endNanos < 0 || renew(now);
    }

    private boolean renew(long now) {
        List<Map.Entry<RaftPeerId, Long>> newestFirst = acknowledgements.since(now - lengthNanos);
        Set<RaftPeerId> followers = new HashSet<>();
        long start = now;
        for (int i = 0; !completesQuorum.test(followers); i++) {
            if (i == newestFirst.size()) {
                return false;
            }
            followers.add(newestFirst.get(i).getKey());
            start = newestFirst.get(i).getValue();
        }
        startNanos = start;
        endNanos = start + lengthNanos;
        return true;
    }

    /** Returns when the last lease began, or null if this node has had none. */
    public @Nullable Long startNanos() {
        return startNanos;
    }

    /** The followers that have acknowledged a request which is younger than the lease. */
    public List<RaftPeerId> supporters() {
        return acknowledgements.since(nanoTime.getAsLong() - lengthNanos).stream()
                .map(Map.Entry::getKey)
                .toList();
    }
}
