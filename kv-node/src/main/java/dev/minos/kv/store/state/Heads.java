package dev.minos.kv.store.state;

import dev.minos.kv.store.Entry;
import dev.minos.kv.store.StoreException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The records of the keys, and an index of their {@link Head}s. RocksDB loads a record whole, so without the index,
 * comparing, replacing or removing a key would cost as much as its old value is long.
 *
 * <p>The index is derived from the records and is no part of the format: builds that do not know it ignore it, backups
 * omit it, and the store rebuilds it when it opens such data. The applying thread changes it, any thread reads.
 */
public record Heads(RocksDB db) {
    @Nullable
    Head get(byte[] key) {
        try {
            byte[] record = db.get(indexKey(key));
            return record == null ? null : Head.decode(record);
        } catch (RocksDBException e) {
            throw new StoreException("reading a key failed", e);
        }
    }

    /** The size of a key's record; 0 for an absent key. */
    public int recordBytes(byte[] key) {
        Head head = get(key);
        return head == null ? 0 : Records.ENTRY_HEADER_BYTES + head.valueBytes();
    }

    void put(byte[] key, Entry entry, WriteBatch batch) throws RocksDBException {
        batch.put(Spaces.data(key), Records.encode(entry));
        batch.put(indexKey(key), Head.of(entry).encode());
    }

    void delete(byte[] key, WriteBatch batch) throws RocksDBException {
        batch.delete(Spaces.data(key));
        batch.delete(indexKey(key));
    }

    void deletePrefix(byte[] prefix, WriteBatch batch) throws RocksDBException {
        batch.deleteRange(Spaces.data(prefix), Spaces.after(Spaces.data(prefix)));
        batch.deleteRange(indexKey(prefix), Spaces.after(indexKey(prefix)));
    }

    /** Is shown keys with their heads; false ends the scan. */
    interface Visitor {
        boolean visit(byte[] key, Head head) throws RocksDBException;
    }

    Spaces.Range open(byte[] prefix) {
        return new Spaces.Range(db, indexKey(prefix));
    }

    void scan(byte[] prefix, Visitor visitor) throws RocksDBException {
        try (Spaces.Range range = open(prefix)) {
            scan(range, visitor);
        }
    }

    static void scan(Spaces.Range range, Visitor visitor) throws RocksDBException {
        range.scan((at, record) -> visitor.visit(Arrays.copyOfRange(at, 1, at.length), Head.decode(record)));
    }

    /** Builds the index from the records, and returns the bytes that count towards a quota. */
    public long rebuild(WriteOptions options) throws RocksDBException {
        byte[] space = {Spaces.HEAD};
        db.deleteRange(options, space, Spaces.after(space));
        long[] bytes = {0};
        Spaces.scan(db, new byte[] {Spaces.DATA}, (at, record) -> {
            Head head = Head.of(Records.entry(record));
            bytes[0] += at.length - 1 + head.valueBytes();
            at[0] = Spaces.HEAD;
            db.put(options, at, head.encode());
            return true;
        });
        Spaces.scan(db, new byte[] {Spaces.LEASE}, (at, record) -> {
            bytes[0] += Quota.LEASE_BYTES;
            return true;
        });
        return bytes[0];
    }

    private static byte[] indexKey(byte[] key) {
        byte[] at = Spaces.data(key);
        at[0] = Spaces.HEAD;
        return at;
    }
}
