package dev.minos.kv.store.state;

import java.nio.ByteBuffer;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When a leader proposed a log entry.
 *
 * @param millis on the clock of the log, which all deadlines in the store refer to
 * @param wallAheadMillis how far the leader's wall clock was ahead of that, to within a second
 */
public record LogTime(long millis, long wallAheadMillis) {
    public static final int BYTES = 2 * Long.BYTES;

    /** Of the last entry that was applied. */
    @SuppressWarnings("MutablePublicArray") // RocksDB takes only arrays.
    public static final byte[] KEY = {Spaces.META, 't'};

    /** A deadline as clients see it. */
    public Instant onWallClock(long deadlineMillis) {
        return Instant.ofEpochMilli(deadlineMillis + wallAheadMillis);
    }

    public byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putLong(millis)
                .putLong(wallAheadMillis)
                .array();
    }

    /** From the last {@link #BYTES}; null if there are fewer. */
    public static @Nullable LogTime decode(byte @Nullable [] bytes) {
        if (bytes == null || bytes.length < BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes, bytes.length - BYTES, BYTES);
        return new LogTime(in.getLong(), in.getLong());
    }
}
