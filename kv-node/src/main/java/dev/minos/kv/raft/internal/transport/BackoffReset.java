package dev.minos.kv.raft.internal.transport;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.server.leader.FollowerInfo.ErrorState;

/**
 * Ends the backoff of a follower that responds again. Ratis counts its refusals on top of the failed connections of its
 * downtime, and so would sleep the longest retry interval at each step of finding the end of its log. A follower that keeps
 * refusing, as while it installs a snapshot, is backed off from again. Any thread.
 */
final class BackoffReset {
    /** Longer than the longest retry interval. */
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ErrorState errors;
    private final LongSupplier nanos;
    private long repliedNanos;

    BackoffReset(ErrorState errors, LongSupplier nanos) {
        this.errors = errors;
        this.nanos = nanos;
        this.repliedNanos = nanos.getAsLong() - SILENCE_NANOS;
    }

    synchronized void replied() {
        long now = nanos.getAsLong();
        if (now - repliedNanos >= SILENCE_NANOS) {
            errors.updateErrorCount(false);
        }
        repliedNanos = now;
    }
}
