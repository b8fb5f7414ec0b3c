package dev.minos.kv.store.state;

import dev.minos.kv.store.Attributes;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Entry;
import dev.minos.kv.store.LeaseState;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;

/** Entries and leases as the store holds them. Part of the data directory's format. */
public final class Records {
    static final int ENTRY_HEADER_BYTES = 2 * Long.BYTES;
    private static final int ATTRIBUTE_BYTES = 5 * Long.BYTES;
    private static final UUID NO_SESSION = new UUID(0, 0);

    private Records() {}

    /** Records and log entries hold expiry and lease in one number: a time, or a negated lease id. */
    static long lifetime(long expiresMillis, long lease) {
        return lease == Change.NO_LEASE ? expiresMillis : -lease;
    }

    static long expiresMillis(long lifetime) {
        return Math.max(0, lifetime);
    }

    static long leaseId(long lifetime) {
        return Math.max(0, -lifetime);
    }

    /** The header, then the value. */
    static byte[] encode(Entry entry) {
        return header(Head.of(entry), entry.value().length).put(entry.value()).array();
    }

    /**
     * Version, {@link #lifetime} and, if the version is stored as its complement, attributes. A key without attributes
     * thus has the record of format 1.
     *
     * @param room for what follows
     */
    static ByteBuffer header(Head head, int room) {
        Attributes attributes = head.attributes();
        ByteBuffer out = ByteBuffer.allocate(ENTRY_HEADER_BYTES + (attributes == null ? 0 : ATTRIBUTE_BYTES) + room)
                .putLong(attributes == null ? head.version() : ~head.version())
                .putLong(lifetime(head.expiresMillis(), head.lease()));
        return attributes == null ? out : out.put(encode(attributes));
    }

    /** Reads a header; the head's value is as long as the rest. */
    static Head header(ByteBuffer in) {
        long version = in.getLong();
        long lifetime = in.getLong();
        Attributes attributes = version < 0 ? attributes(in) : null;
        return new Head(
                version < 0 ? ~version : version,
                expiresMillis(lifetime),
                leaseId(lifetime),
                in.remaining(),
                attributes);
    }

    public static Entry entry(byte[] record) {
        ByteBuffer in = ByteBuffer.wrap(record);
        Head head = header(in);
        byte[] value = Arrays.copyOfRange(record, in.position(), record.length);
        return new Entry(value, head.version(), head.expiresMillis(), head.lease(), head.attributes());
    }

    static byte[] encode(Attributes attributes) {
        UUID session = Objects.requireNonNullElse(attributes.session(), NO_SESSION);
        return ByteBuffer.allocate(ATTRIBUTE_BYTES)
                .putLong(attributes.createIndex())
                .putLong(attributes.flags())
                .putLong(attributes.lockIndex())
                .putLong(session.getMostSignificantBits())
                .putLong(session.getLeastSignificantBits())
                .array();
    }

    static Attributes attributes(ByteBuffer in) {
        long createIndex = in.getLong();
        long flags = in.getLong();
        long lockIndex = in.getLong();
        UUID session = new UUID(in.getLong(), in.getLong());
        return new Attributes(createIndex, flags, lockIndex, session.equals(NO_SESSION) ? null : session);
    }

    static byte[] encode(LeaseState lease) {
        byte[] owner = lease.owner().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES + owner.length)
                .putLong(lease.ttlMillis())
                .putLong(lease.expiresMillis())
                .putInt(lease.keys())
                .put(owner)
                .array();
    }

    static LeaseState lease(long id, byte[] record) {
        ByteBuffer in = ByteBuffer.wrap(record);
        return new LeaseState(
                id,
                in.getLong(),
                in.getLong(),
                in.getInt(),
                StandardCharsets.UTF_8.decode(in).toString());
    }
}
