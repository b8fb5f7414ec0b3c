package dev.minos.kv.store;

import org.jspecify.annotations.Nullable;

/**
 * One key set to a value, or removed where the value is null.
 *
 * @param expiresMillis when the key expires, in milliseconds since 1970 by the clock of the leader that proposed the
 *     change; {@link #NEVER} if it does not expire
 * @param lease the lease that the key is attached to, or {@link #NO_LEASE}
 * @param attributes null to keep those that the key has
 */
@SuppressWarnings("ArrayRecordComponent")
public record Change(
        byte[] key,
        byte @Nullable [] value,
        long expiresMillis,
        long lease,
        @Nullable Attributes attributes) {
    public static final long NEVER = 0;
    public static final long NO_LEASE = 0;

    public Change {
        if (lease != NO_LEASE && (lease < 0 || expiresMillis != NEVER)) {
            throw new IllegalArgumentException("a key can have a time to live or a lease with a positive id, not both");
        }
    }

    public Change(byte[] key, byte @Nullable [] value, long expiresMillis, long lease) {
        this(key, value, expiresMillis, lease, null);
    }

    public Change(byte[] key, byte @Nullable [] value, long expiresMillis) {
        this(key, value, expiresMillis, NO_LEASE);
    }

    public static Change put(byte[] key, byte[] value) {
        return new Change(key, value, NEVER);
    }

    public static Change delete(byte[] key) {
        return new Change(key, null, NEVER);
    }

    /** Returns the oldest log format that can express this change. */
    int format() {
        if (attributes != null) {
            return 3;
        }
        return lease == NO_LEASE ? 1 : 2;
    }
}
