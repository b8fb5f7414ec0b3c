package dev.minos.kv.store;

import org.jspecify.annotations.Nullable;

/**
 * The value of a key.
 *
 * @param value the bytes as they were put; not copied, so callers must not modify them
 * @param version the log index of the key's last change
 * @param expiresMillis as in {@link Change}
 * @param lease as in {@link Change}
 * @param attributes null unless the key was given flags or written through Consul's API
 */
@SuppressWarnings("ArrayRecordComponent") // identity is never asked of an entry
public record Entry(
        byte[] value,
        long version,
        long expiresMillis,
        long lease,
        @Nullable Attributes attributes) {
    /** Compared by identity. */
    private static final byte[] OMITTED = new byte[0];

    public Entry(byte[] value, long version, long expiresMillis, long lease) {
        this(value, version, expiresMillis, lease, null);
    }

    /** Returns this entry without its value, to save memory. A caller that needs the value reads the key again. */
    public Entry withoutValue() {
        return new Entry(OMITTED, version, expiresMillis, lease, attributes);
    }

    /** False after {@link #withoutValue}. */
    public boolean hasValue() {
        return value != OMITTED;
    }
}
