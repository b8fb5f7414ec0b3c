package dev.minos.kv.raft.read;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Tells a leader that no other can have been elected (Ongaro's dissertation, §6.4.1). That is so while this node and the followers
 * with a running {@link VotePromise} are a quorum: every election needs the vote of one of them, and this node steps down before
 * it votes. A promise counts from when the request was sent, which is before the follower made it.
 *
 * <p>A successor to whom this node hands over need not wait for the promises. The request to campaign may arrive at any later
 * time, so the lease returns only when a further entry is committed, which that candidate lacks. Any thread.
 */
public final class ReadLease {
    private final long longestNanos;
    private final LongSupplier nanoTime;
    private final Map<RaftPeerId, Long> endNanos = new ConcurrentHashMap<>();
    private final AtomicLong handedOverIndex = new AtomicLong(Long.MIN_VALUE);

    /** @param longest limits the lease, whatever the followers promise */
    public ReadLease(Duration longest, LongSupplier nanoTime) {
        this.longestNanos = TimeUnit.NANOSECONDS.convert(longest);
        this.nanoTime = nanoTime;
    }

    /** The part of a promise on which a leader relies. The rest allows for clocks that run at different rates. */
    public static long usableNanos(long promisedNanos) {
        return promisedNanos - promisedNanos / 10;
    }

    /** @param reply accepts this node as the leader */
    public void acknowledged(RaftPeerId follower, long sentNanos, AppendEntriesReplyProto reply) {
        long end = sentNanos + Math.min(longestNanos, usableNanos(VotePromise.statedNanos(reply)));
        endNanos.merge(follower, end, Timeline::later);
    }

    /** Call it before a follower is asked to campaign with a log that ends at this index. */
    public void handOver(long lastIndex) {
        handedOverIndex.accumulateAndGet(lastIndex, Math::max);
    }

    /**
     * Meaningful only if this node still leads after the call.
     *
     * @param completesQuorum whether these followers and this node are a quorum of the current members
     */
    public boolean isHeld(long commitIndex, Predicate<Set<RaftPeerId>> completesQuorum) {
        long now = nanoTime.getAsLong();
        Set<RaftPeerId> bound = new HashSet<>();
        endNanos.forEach((follower, end) -> {
            if (now - end < 0) {
                bound.add(follower);
            }
        });
        return commitIndex > handedOverIndex.get() && completesQuorum.test(bound);
    }
}
