package dev.minos.kv.store.state;

import java.nio.ByteBuffer;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The storage quota and what is used of it. Both are replicated state and count logical bytes, not files, so every replica
 * rejects the same writes. Bytes are counted without a quota too, so that setting one scans nothing. The applying
 * thread changes it, any thread reads.
 */
public final class Quota {
    /** What a lease counts as. */
    static final int LEASE_BYTES = 64;

    private static final byte[] STATE = {Spaces.META, 'q'};

    private volatile long limit;
    private volatile long used;
    /** Used, with the changes of the entry that is being applied. */
    private long pending;

    private boolean changed;

    /** @param counted what {@link #counted} returned for the stored state */
    public Quota(RocksDB db, long counted) throws RocksDBException {
        pending = counted;
        byte[] state = db.get(STATE);
        if (state != null) {
            ByteBuffer in = ByteBuffer.wrap(state);
            limit = in.getLong();
            used = in.getLong();
        }
    }

    public long limit() {
        return limit;
    }

    public long used() {
        return used;
    }

    /** The bytes in use after the entry that is being applied, with or without a quota. */
    public long counted() {
        return pending;
    }

    boolean isSet() {
        return limit != 0;
    }

    /** A write that frees space or needs none is allowed even above the quota. */
    boolean allows(long growth) {
        return !isSet() || growth <= 0 || pending + growth <= limit;
    }

    void add(long bytes) {
        pending += bytes;
        changed |= isSet();
    }

    void set(long bytes) {
        limit = bytes;
        changed = true;
    }

    /** After the commands of one log entry. */
    void finish(WriteBatch batch) throws RocksDBException {
        if (changed) {
            changed = false;
            used = isSet() ? pending : 0;
            batch.put(
                    STATE,
                    ByteBuffer.allocate(2 * Long.BYTES)
                            .putLong(limit)
                            .putLong(used)
                            .array());
        }
    }
}
