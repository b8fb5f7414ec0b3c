package dev.minos.kv.store.internal;

import java.nio.ByteBuffer;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The storage quota and what is used of it. Both are replicated state and count logical bytes, not files, so every replica
 * rejects the same writes. Nothing is counted while no quota is set. The applying thread changes it, any thread reads.
 */
public final class Quota {
    /** What a lease counts as. */
    static final int LEASE_BYTES = 64;

    private static final byte[] STATE = {Spaces.META, 'q'};

    private final RocksDB db;
    private volatile long limit;
    private volatile long used;
    /** Used, with the changes of the entry that is being applied. */
    private long pending;

    private boolean changed;

    public Quota(RocksDB db) throws RocksDBException {
        this.db = db;
        byte[] state = db.get(STATE);
        if (state != null) {
            ByteBuffer in = ByteBuffer.wrap(state);
            limit = in.getLong();
            used = in.getLong();
            pending = used;
        }
    }

    public long limit() {
        return limit;
    }

    public long used() {
        return used;
    }

    boolean isSet() {
        return limit != 0;
    }

    /** A write that frees space or needs none is allowed even above the quota. */
    boolean allows(long growth) {
        return !isSet() || growth <= 0 || pending + growth <= limit;
    }

    void add(long bytes) {
        if (isSet()) {
            pending += bytes;
            changed = true;
        }
    }

    /** Setting a quota where there was none reads the whole store once. */
    void set(long bytes) throws RocksDBException {
        if (bytes == 0) {
            pending = 0;
        } else if (!isSet()) {
            pending = measure();
        }
        limit = bytes;
        changed = true;
    }

    private long measure() throws RocksDBException {
        long[] bytes = {0};
        Spaces.scan(db, Spaces.data(new byte[0]), (key, record) -> {
            bytes[0] += key.length - 1 + Records.entry(record).value().length;
            return true;
        });
        Spaces.scan(db, new byte[] {Spaces.LEASE}, (key, record) -> {
            bytes[0] += LEASE_BYTES;
            return true;
        });
        return bytes[0];
    }

    /** After the commands of one log entry. */
    void finish(WriteBatch batch) throws RocksDBException {
        if (changed) {
            changed = false;
            used = pending;
            batch.put(
                    STATE,
                    ByteBuffer.allocate(2 * Long.BYTES)
                            .putLong(limit)
                            .putLong(used)
                            .array());
        }
    }
}
