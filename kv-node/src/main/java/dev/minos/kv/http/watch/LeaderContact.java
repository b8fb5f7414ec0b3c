package dev.minos.kv.http.watch;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Whether this node has been without a leader for so long that it misses changes which other nodes apply. Any thread. */
public final class LeaderContact {
    static final Duration GRACE = Duration.ofSeconds(3);

    private final BooleanSupplier hasLeader;
    private final LongSupplier nanoTime;
    private volatile long lastSeenNanos;

    public LeaderContact(BooleanSupplier hasLeader, LongSupplier nanoTime) {
        this.hasLeader = hasLeader;
        this.nanoTime = nanoTime;
        // A node that has just started may have been without a leader for any time.
        this.lastSeenNanos = nanoTime.getAsLong() - GRACE.toNanos() - 1;
    }

    /** Looks at the present state, so contact is back as soon as a leader is. Call it several times within {@link #GRACE}. */
    public boolean isLost() {
        long now = nanoTime.getAsLong();
        if (hasLeader.getAsBoolean()) {
            lastSeenNanos = now;
            return false;
        }
        return now - lastSeenNanos > GRACE.toNanos();
    }
}
