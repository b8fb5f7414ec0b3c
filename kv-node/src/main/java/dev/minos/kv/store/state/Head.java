package dev.minos.kv.store.state;

import dev.minos.kv.store.Attributes;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Entry;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** What a key holds, except for the bytes of its value. */
public record Head(
        long version,
        long expiresMillis,
        long lease,
        int valueBytes,
        @Nullable Attributes attributes) {
    static Head of(Entry entry) {
        return new Head(
                entry.version(), entry.expiresMillis(), entry.lease(), entry.value().length, entry.attributes());
    }

    static Head decode(byte[] record) {
        ByteBuffer in = ByteBuffer.wrap(record);
        Head header = Records.header(in);
        return new Head(header.version, header.expiresMillis, header.lease, in.getInt(), header.attributes);
    }

    byte[] encode() {
        return Records.header(this, Integer.BYTES).putInt(valueBytes).array();
    }

    /** Whether the key has a time to live, a lease or a lock. */
    boolean expires() {
        return expiresMillis != Change.NEVER || lease != Change.NO_LEASE || lockLease() != Change.NO_LEASE;
    }

    long lockLease() {
        return Attributes.lockLease(attributes);
    }

    Entry withoutValue() {
        return new Entry(new byte[0], version, expiresMillis, lease, attributes).withoutValue();
    }
}
