package dev.minos.kv.store.state;

import dev.minos.kv.store.Change;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Which keys or leases expire when, in the order of their time. The applying thread changes it, any thread asks what is next.
 *
 * <p>A lease that is renewed leaves a deleted entry at the front, and RocksDB walks through all of these at each look until
 * it compacts them. So looks begin where the first entry can be.
 */
final class Expiries {
    private static final int REMOVED_BEFORE_A_LOOK = 1000;

    private final RocksDB db;
    private final byte space;
    /** No entry is before this. Only the applying thread changes it. */
    private volatile long earliestMillis;

    private int removed;

    Expiries(RocksDB db, byte space) {
        this.space = space;
        this.db = db;
    }

    void add(long expiresMillis, byte[] key, WriteBatch batch) throws RocksDBException {
        if (expiresMillis < earliestMillis) {
            earliestMillis = expiresMillis;
        }
        batch.put(Spaces.numbered(space, expiresMillis, key), new byte[0]);
    }

    void remove(long expiresMillis, byte[] key, WriteBatch batch) throws RocksDBException {
        removed++;
        batch.delete(Spaces.numbered(space, expiresMillis, key));
    }

    /** After a batch has been written. */
    void written() throws RocksDBException {
        if (removed >= REMOVED_BEFORE_A_LOOK) {
            removed = 0;
            long first = next();
            earliestMillis = first == Change.NEVER ? Long.MAX_VALUE : first;
        }
    }

    /** When the next key expires, {@link Change#NEVER} when none does. */
    long next() throws RocksDBException {
        long[] first = {Change.NEVER};
        fromTheEarliest((entry, empty) -> {
            first[0] = millis(entry);
            return false;
        });
        return first[0];
    }

    /** Keys whose time has come, those that expired first before the others. */
    List<byte[]> due(long nowMillis, int most) throws RocksDBException {
        return due(nowMillis, most, key -> true);
    }

    List<byte[]> due(long nowMillis, int most, Predicate<byte[]> filter) throws RocksDBException {
        List<byte[]> keys = new ArrayList<>();
        fromTheEarliest((entry, empty) -> {
            if (millis(entry) > nowMillis) {
                return false;
            }
            byte[] key = Arrays.copyOfRange(entry, 1 + Long.BYTES, entry.length);
            if (filter.test(key)) {
                keys.add(key);
            }
            return keys.size() < most;
        });
        return keys;
    }

    private void fromTheEarliest(Spaces.Visitor visitor) throws RocksDBException {
        Spaces.scanFrom(db, Spaces.numbered(space, earliestMillis), visitor);
    }

    private static long millis(byte[] entry) {
        return ByteBuffer.wrap(entry).getLong(1);
    }
}
