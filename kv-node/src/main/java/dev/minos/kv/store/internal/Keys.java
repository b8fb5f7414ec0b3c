package dev.minos.kv.store.internal;

import dev.minos.kv.store.Change;
import dev.minos.kv.store.Entry;
import dev.minos.kv.store.Event;
import dev.minos.kv.store.LeaseState;
import dev.minos.kv.store.Result.Rejected.Reason;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Changes keys, and keeps everything that depends on them in step: deadlines, leases, the quota and the events for
 * watchers. The applying thread alone, except for {@link #nextExpiryMillis}.
 */
public final class Keys {
    /** Part of the log's meaning: it must not change. */
    private static final int EXPIRED_AT_ONCE = 1000;

    private final RocksDB db;
    private final Function<byte[], @Nullable Entry> stored;
    private final EventLog events;
    private final Leases leases;
    private final Quota quota;
    private final Expiries expiries;

    public Keys(RocksDB db, Function<byte[], @Nullable Entry> stored, EventLog events, Leases leases, Quota quota) {
        this.db = db;
        this.stored = stored;
        this.events = events;
        this.leases = leases;
        this.quota = quota;
        this.expiries = new Expiries(db, Spaces.EXPIRY);
    }

    /** As before the entry that is being applied. */
    @Nullable
    Entry get(byte[] key) {
        return stored.apply(key);
    }

    /** Why these changes, of different keys, cannot be made together; null when they can. */
    @Nullable
    Reason obstacle(List<Change> changes) throws RocksDBException {
        if (!quota.isSet() && !attachesKeys(changes)) {
            return null;
        }
        long growth = 0;
        Map<Long, Integer> attached = new HashMap<>();
        for (Change change : changes) {
            Entry before = get(change.key());
            growth += growth(change, before);
            if (change.lease() != Change.NO_LEASE && leases.current(change.lease()) == null) {
                return Reason.LEASE_NOT_FOUND;
            }
            attached.merge(change.lease(), 1, Integer::sum);
            attached.merge(before == null ? Change.NO_LEASE : before.lease(), -1, Integer::sum);
        }
        attached.remove(Change.NO_LEASE);
        for (Map.Entry<Long, Integer> more : attached.entrySet()) {
            if (Objects.requireNonNull(leases.current(more.getKey())).keys() + more.getValue() > LeaseState.MAX_KEYS) {
                return Reason.LEASE_FULL;
            }
        }
        return quota.allows(growth) ? null : Reason.QUOTA_EXCEEDED;
    }

    private static boolean attachesKeys(List<Change> changes) {
        for (Change change : changes) {
            if (change.lease() != Change.NO_LEASE) {
                return true;
            }
        }
        return false;
    }

    private static long growth(Change change, @Nullable Entry before) {
        byte[] value = change.value();
        return (value == null ? 0L : change.key().length + value.length)
                - (before == null ? 0 : change.key().length + before.value().length);
    }

    /** @param gone what watchers are told when the key goes */
    void change(Event.Cursor cursor, Change change, @Nullable Entry before, Event.Kind gone, WriteBatch batch)
            throws RocksDBException {
        byte[] key = change.key();
        if (before != null) {
            release(key, before, batch);
        }
        byte[] value = change.value();
        if (value != null) {
            batch.put(
                    Spaces.data(key),
                    Records.encode(new Entry(value, cursor.index(), change.expiresMillis(), change.lease())));
            quota.add(growth(change, null));
            if (change.expiresMillis() != Change.NEVER) {
                expiries.add(change.expiresMillis(), key, batch);
            } else if (change.lease() != Change.NO_LEASE) {
                leases.attach(change.lease(), key, batch);
            }
            events.append(new Event(cursor, Event.Kind.PUT, key, value), batch);
        } else if (before != null) {
            batch.delete(Spaces.data(key));
            events.append(new Event(cursor, gone, key, null), batch);
        }
    }

    /** Takes an entry that is about to be replaced or removed out of the indexes and the quota. */
    private void release(byte[] key, Entry entry, WriteBatch batch) throws RocksDBException {
        quota.add(-((long) key.length + entry.value().length));
        if (entry.expiresMillis() != Change.NEVER) {
            expiries.remove(entry.expiresMillis(), key, batch);
        } else if (entry.lease() != Change.NO_LEASE) {
            leases.detach(entry.lease(), key, batch);
        }
    }

    /**
     * Removes the keys with a prefix and returns their number. More keys than the event log holds go as one range and
     * without events, so that the batch does not grow with them; watchers then learn that they have missed changes.
     */
    long deletePrefix(long index, byte[] prefix, WriteBatch batch) throws RocksDBException {
        byte[] range = Spaces.data(prefix);
        boolean withEvents = fitsEventLog(range);
        long[] count = {0};
        Spaces.scan(db, range, (at, record) -> {
            byte[] key = Arrays.copyOfRange(at, 1, at.length);
            Entry entry = Records.entry(record);
            if (withEvents) {
                change(new Event.Cursor(index, (int) count[0]), Change.delete(key), entry, Event.Kind.DELETE, batch);
            } else {
                release(key, entry, batch);
            }
            count[0]++;
            return true;
        });
        if (!withEvents) {
            batch.deleteRange(range, Spaces.after(range));
            events.forgetUpTo(index, batch);
        }
        return count[0];
    }

    private boolean fitsEventLog(byte[] range) throws RocksDBException {
        long[] count = {0};
        long[] bytes = {0};
        Spaces.scan(db, range, (key, record) -> {
            count[0]++;
            bytes[0] += key.length;
            return events.holds(count[0], bytes[0]);
        });
        return events.holds(count[0], bytes[0]);
    }

    /** Removes a lease with its keys, and returns where the next event stands. */
    Event.Cursor endLease(Event.Cursor first, LeaseState lease, Event.Kind gone, WriteBatch batch)
            throws RocksDBException {
        byte[] range = Spaces.numbered(Spaces.LEASE_KEY, lease.id());
        int[] ordinal = {first.ordinal()};
        Spaces.scan(db, range, (at, empty) -> {
            byte[] key = Arrays.copyOfRange(at, range.length, at.length);
            change(new Event.Cursor(first.index(), ordinal[0]++), Change.delete(key), get(key), gone, batch);
            return true;
        });
        leases.remove(lease, batch);
        return new Event.Cursor(first.index(), ordinal[0]);
    }

    void expire(long index, long nowMillis, WriteBatch batch) throws RocksDBException {
        int ordinal = 0;
        for (byte[] key : expiries.due(nowMillis, EXPIRED_AT_ONCE)) {
            change(new Event.Cursor(index, ordinal++), Change.delete(key), get(key), Event.Kind.EXPIRE, batch);
        }
        Event.Cursor next = new Event.Cursor(index, ordinal);
        for (LeaseState lease : leases.due(nowMillis, EXPIRED_AT_ONCE)) {
            next = endLease(next, lease, Event.Kind.EXPIRE, batch);
            if (next.ordinal() - ordinal >= EXPIRED_AT_ONCE) {
                break;
            }
        }
    }

    public long nextExpiryMillis() throws RocksDBException {
        long key = expiries.next();
        long lease = leases.nextExpiryMillis();
        return key == Change.NEVER || (lease != Change.NEVER && lease < key) ? lease : key;
    }

    /** After the commands of one log entry. */
    void finish(WriteBatch batch) throws RocksDBException {
        events.finish(batch);
        leases.finish(batch);
        quota.finish(batch);
    }

    /** After the entry's batch has been written. */
    public void written() throws RocksDBException {
        expiries.written();
        leases.written();
    }
}
