package dev.minos.kv.raft.group;

import dev.minos.kv.store.state.LogTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The clock by which a group sets and ends deadlines. It never runs faster than the monotonic clock while a deadline
 * depends on it. Thread-safe.
 *
 * <p>Each log entry carries its leader's reading. A replica that applies the entry continues from that reading with its
 * own monotonic clock. The entry is at least that old, so a later leader is never ahead of the one that set a deadline,
 * whatever their wall clocks say. The price is that time which no node has measured, as while all are down, does not
 * count.
 *
 * <p>Builds up to 0.7.0 use the wall clock instead, and their entries carry no time. To stay close to them, this clock
 * takes the wall clock's time after such an entry, and when it inherits no deadline.
 */
public final class LogClock {
    /** A smaller drift from the wall clock is ignored, so that clients see the same deadline across elections. */
    private static final long WALL_TOLERANCE_MILLIS = 1000;

    private final InstantSource wall;
    private final LongSupplier nanoTime;
    private final BooleanSupplier hasDeadlines;
    private volatile LogTime base;
    private long baseNanos;
    private volatile long followedNanos;
    private boolean isInherited;

    public LogClock(InstantSource wall, LongSupplier nanoTime, BooleanSupplier hasDeadlines) {
        this.wall = wall;
        this.nanoTime = nanoTime;
        this.hasDeadlines = hasDeadlines;
        this.base = new LogTime(wall.millis(), 0);
        this.baseNanos = nanoTime.getAsLong();
        this.followedNanos = baseNanos;
    }

    /** Continues from the time of a store that was opened, or of an applied entry that another process proposed. */
    public synchronized void follow(@Nullable LogTime time) {
        set(time);
        followedNanos = baseNanos;
        isInherited = true;
    }

    private void set(@Nullable LogTime time) {
        base = time != null ? time : new LogTime(wall.millis(), 0);
        baseNanos = nanoTime.getAsLong();
    }

    /**
     * Returns whether a reading taken since this moment may belong to an earlier leader's clock. Such a reading must
     * not enter the log.
     */
    public boolean hasFollowedSince(long nanos) {
        return followedNanos - nanos > 0;
    }

    public synchronized long millis() {
        // Check for deadlines here and not for each entry, because the check reads the store.
        if (isInherited && !hasDeadlines.getAsBoolean()) {
            set(null);
        }
        isInherited = false;
        return base.millis() + TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - baseNanos);
    }

    /** Returns the time for a leader's next entry, with its offset from the wall clock. */
    public synchronized LogTime now() {
        long millis = millis();
        long ahead = wall.millis() - millis;
        if (Math.abs(ahead - base.wallAheadMillis()) > WALL_TOLERANCE_MILLIS) {
            base = new LogTime(base.millis(), ahead);
        }
        return new LogTime(millis, base.wallAheadMillis());
    }

    /** Converts a deadline to the leader's wall clock. It does not block. */
    public Instant onWallClock(long deadlineMillis) {
        return base.onWallClock(deadlineMillis);
    }
}
