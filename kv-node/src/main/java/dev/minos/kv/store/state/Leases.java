package dev.minos.kv.store.state;

import dev.minos.kv.store.LeaseState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Leases, their keys and their deadlines. The applying thread changes them; any thread reads what is stored. */
public final class Leases {
    private static final byte[] NUMBER_AHEAD = {Spaces.META, 'n'};

    private final RocksDB db;
    private final Quota quota;
    private final Expiries deadlines;
    /** Changed by the entry that is being applied, whose batch cannot be read back. */
    private final Map<Long, LeaseState> changed = new HashMap<>();

    /** Of the latest grant. A restart forgets it unless it is ahead of the log, where it still matters. */
    private long number;

    public Leases(RocksDB db, Quota quota) throws RocksDBException {
        this.db = db;
        this.number = numberAhead();
        this.quota = quota;
        this.deadlines = new Expiries(db, Spaces.LEASE_EXPIRY);
    }

    public @Nullable LeaseState stored(long id) throws RocksDBException {
        byte[] record = db.get(Spaces.numbered(Spaces.LEASE, id));
        return record == null ? null : Records.lease(id, record);
    }

    /** With the changes of the entry that is being applied. */
    @Nullable
    LeaseState current(long id) throws RocksDBException {
        LeaseState lease = changed.get(id);
        return lease != null ? lease : stored(id);
    }

    public List<byte[]> keys(long id, Predicate<byte[]> filter, long maxBytes) throws RocksDBException {
        byte[] prefix = Spaces.numbered(Spaces.LEASE_KEY, id);
        List<byte[]> keys = new ArrayList<>();
        long[] bytes = {0};
        Spaces.scan(db, prefix, (at, empty) -> {
            byte[] key = Arrays.copyOfRange(at, prefix.length, at.length);
            if (filter.test(key)) {
                keys.add(key);
                bytes[0] += key.length;
            }
            return bytes[0] < maxBytes;
        });
        return keys;
    }

    /** Returns the number of a lease that is granted at this log index. See {@link LeaseState#id}. */
    long nextNumber(long index, WriteBatch batch) throws RocksDBException {
        number = Math.max(index, number + 1);
        if (number > index) {
            batch.put(
                    NUMBER_AHEAD,
                    ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        }
        return number;
    }

    /** Returns the latest number of a lease that was higher than the log index of its grant, or 0. */
    public long numberAhead() throws RocksDBException {
        byte[] stored = db.get(NUMBER_AHEAD);
        return stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
    }

    void grant(LeaseState lease, WriteBatch batch) throws RocksDBException {
        changed.put(lease.id(), lease);
        deadlines.add(lease.expiresMillis(), name(lease), batch);
        quota.add(Quota.LEASE_BYTES);
    }

    /** Never shortens a lease: its holder relies on the earlier extension, and the new leader's clock may be behind. */
    void keepAlive(LeaseState lease, long nowMillis, WriteBatch batch) throws RocksDBException {
        long expires = Math.max(lease.expiresMillis(), nowMillis + lease.ttlMillis());
        deadlines.remove(lease.expiresMillis(), name(lease), batch);
        deadlines.add(expires, name(lease), batch);
        changed.put(lease.id(), with(lease, expires, lease.keys()));
    }

    /** Extends a lease as a keep-alive does, and notes the deadline that it owes to this. */
    void giveGrace(LeaseState lease, long nowMillis, WriteBatch batch) throws RocksDBException {
        keepAlive(lease, nowMillis, batch);
        batch.put(
                Spaces.numbered(Spaces.LEASE_GRACE, lease.id()),
                ByteBuffer.allocate(Long.BYTES)
                        .putLong(nowMillis + lease.ttlMillis())
                        .array());
    }

    /** Whether a lease was given a grace period and has not been renewed since. */
    public boolean hadGrace(LeaseState lease) throws RocksDBException {
        byte[] deadline = db.get(Spaces.numbered(Spaces.LEASE_GRACE, lease.id()));
        return deadline != null && ByteBuffer.wrap(deadline).getLong() >= lease.expiresMillis();
    }

    /** @param weight what the key counts as towards {@link LeaseState#MAX_KEYS} */
    void attach(long id, byte[] key, int weight, WriteBatch batch) throws RocksDBException {
        batch.put(Spaces.numbered(Spaces.LEASE_KEY, id, key), new byte[0]);
        count(id, weight);
    }

    void detach(long id, byte[] key, int weight, WriteBatch batch) throws RocksDBException {
        batch.delete(Spaces.numbered(Spaces.LEASE_KEY, id, key));
        count(id, -weight);
    }

    private void count(long id, int more) throws RocksDBException {
        LeaseState lease = Objects.requireNonNull(current(id), "the lease of a key");
        changed.put(id, with(lease, lease.expiresMillis(), lease.keys() + more));
    }

    /** After its keys have been removed. */
    void remove(LeaseState lease, WriteBatch batch) throws RocksDBException {
        changed.remove(lease.id());
        batch.delete(Spaces.numbered(Spaces.LEASE, lease.id()));
        batch.delete(Spaces.numbered(Spaces.LEASE_GRACE, lease.id()));
        deadlines.remove(lease.expiresMillis(), name(lease), batch);
        quota.add(-Quota.LEASE_BYTES);
    }

    /** Leases whose time is over, the earliest first. */
    public List<LeaseState> due(long nowMillis, int most) throws RocksDBException {
        return due(nowMillis, most, id -> true);
    }

    /** Returns the leases that are past their deadline and whose id passes a filter, the earliest first. */
    public List<LeaseState> due(long nowMillis, int most, LongPredicate filter) throws RocksDBException {
        List<LeaseState> due = new ArrayList<>();
        for (byte[] name : deadlines.due(
                nowMillis, most, id -> filter.test(ByteBuffer.wrap(id).getLong()))) {
            LeaseState lease = stored(ByteBuffer.wrap(name).getLong());
            // Another thread than the applying one may find that it has just ended.
            if (lease != null) {
                due.add(lease);
            }
        }
        return due;
    }

    /** When the next lease expires, {@code Change.NEVER} when there is none. */
    long nextExpiryMillis() throws RocksDBException {
        return deadlines.next();
    }

    /** After the commands of one log entry. */
    void finish(WriteBatch batch) throws RocksDBException {
        for (LeaseState lease : changed.values()) {
            batch.put(Spaces.numbered(Spaces.LEASE, lease.id()), Records.encode(lease));
        }
        changed.clear();
    }

    /** After the entry's batch has been written. */
    void written() throws RocksDBException {
        deadlines.written();
    }

    private static byte[] name(LeaseState lease) {
        return ByteBuffer.allocate(Long.BYTES).putLong(lease.id()).array();
    }

    private static LeaseState with(LeaseState lease, long expiresMillis, int keys) {
        return new LeaseState(lease.id(), lease.ttlMillis(), expiresMillis, keys, lease.owner());
    }
}
