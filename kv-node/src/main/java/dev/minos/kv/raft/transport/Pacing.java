package dev.minos.kv.raft.transport;

import dev.minos.kv.raft.read.ReadIndex;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Batches the entries for a follower that the majority does not need: it gets one request, and syncs once, per interval.
 * This only lets the follower's appender sleep, and never for longer than the interval; Ratis still commits an entry when a
 * majority has synced it. As in {@link ReadIndex}, a write that meets a failed follower waits for the others.
 *
 * <p>The appender's thread calls {@link #sent} and {@link #pauseMillis}; any thread calls {@link #isPaused}.
 */
final class Pacing {
    static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final BooleanSupplier mayWait;
    private final LongSupplier nanos;
    private long nextSendNanos;
    private volatile long wakesNanos;

    /** @param mayWait whether nothing needs the follower at the moment */
    Pacing(BooleanSupplier mayWait, LongSupplier nanos) {
        this.mayWait = mayWait;
        this.nanos = nanos;
        this.nextSendNanos = nanos.getAsLong();
        this.wakesNanos = nextSendNanos;
    }

    /**
     * Whether the voters before this follower, by name, have what it has and form a majority with the leader. They are also
     * the first to campaign when the leader dies ({@code FastFailover}), so they must have the newest entries.
     */
    static boolean isSpare(
            RaftPeerId follower, RaftPeerId leader, Collection<RaftPeer> voters, ToLongFunction<RaftPeerId> matched) {
        long own = matched.applyAsLong(follower);
        int others = 0;
        for (RaftPeer voter : voters) {
            RaftPeerId id = voter.getId();
            if (id.equals(leader)
                    || (id.toString().compareTo(follower.toString()) < 0 && matched.applyAsLong(id) >= own)) {
                others++;
            }
        }
        return 2 * others > voters.size();
    }

    /** Entries were sent. */
    void sent() {
        nextSendNanos = nanos.getAsLong() + INTERVAL_NANOS;
    }

    /** How long the appender is to sleep whether or not there are new entries; 0 if it is not paced. */
    long pauseMillis() {
        long now = nanos.getAsLong();
        boolean pauses = nextSendNanos - now > 0 && mayWait.getAsBoolean();
        wakesNanos = pauses ? nextSendNanos : now;
        return pauses ? TimeUnit.NANOSECONDS.toMillis(nextSendNanos - now) + 1 : 0;
    }

    /** Whether the appender need not be woken for new entries. If so, it wakes by itself when the interval ends. */
    boolean isPaused() {
        return wakesNanos - nanos.getAsLong() > 0 && mayWait.getAsBoolean();
    }
}
