package dev.minos.kv.store.state;

import dev.minos.kv.store.Attributes;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Condition;
import dev.minos.kv.store.Entry;
import dev.minos.kv.store.Event;
import dev.minos.kv.store.LeaseState;
import dev.minos.kv.store.Result.Rejected.Reason;
import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.txn.State;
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
public final class Keys implements State {
    /** Part of the log's meaning: it must not change. */
    private static final int EXPIRED_AT_ONCE = 1000;
    /** More keys go as one range. Fewer do not, because many range deletions slow down reads. */
    private static final int DELETED_SINGLY = 1000;
    /** Writing events for more takes too long for one log entry. */
    private static final int MAX_EVENT_KEY_BYTES = 16 << 20;

    /**
     * Releasing a lock rewrites its key, so a locked key counts once more towards its session's limit for each of these in
     * its value. Part of the log's meaning: it must not change.
     */
    private static final int LOCKED_BYTES = 4 << 10;

    private final RocksDB db;
    private final Function<byte[], @Nullable Entry> stored;
    private final EventLog events;
    private final Leases leases;
    private final Quota quota;
    private final Expiries expiries;
    private final Heads heads;
    private @Nullable Survey survey;

    public Keys(RocksDB db, Function<byte[], @Nullable Entry> stored, EventLog events, Leases leases, Quota quota) {
        this.db = db;
        this.stored = stored;
        this.events = events;
        this.leases = leases;
        this.quota = quota;
        this.heads = new Heads(db);
        this.expiries = new Expiries(db, Spaces.EXPIRY);
    }

    /** As before the entry that is being applied. */
    @Override
    public @Nullable Entry get(byte[] key) {
        return stored.apply(key);
    }

    @Nullable
    Head head(byte[] key) {
        return heads.get(key);
    }

    @Override
    public int valueBytes(byte[] key) {
        Head head = head(key);
        return head == null ? -1 : head.valueBytes();
    }

    @Override
    public @Nullable Attributes attributes(byte[] key) {
        Head head = head(key);
        return head == null ? null : head.attributes();
    }

    /** Loads the stored value only to compare it with one of the same length, so the request bounds the work. */
    @Override
    public boolean holds(byte[] key, Condition condition) {
        Head head = head(key);
        if (head == null) {
            return condition.holds(null);
        }
        boolean needsValue = condition instanceof Condition.ValueIs is && is.value().length == head.valueBytes();
        return condition.holds(needsValue ? get(key) : head.withoutValue());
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
            Head before = head(change.key());
            growth += growth(change, before);
            if (change.lease() != Change.NO_LEASE && leases.current(change.lease()) == null) {
                return Reason.LEASE_NOT_FOUND;
            }
            attached.merge(change.lease(), 1, Integer::sum);
            attached.merge(before == null ? Change.NO_LEASE : before.lease(), -1, Integer::sum);
            byte[] value = change.value();
            if (value != null) {
                attached.merge(
                        Attributes.lockLease(attributesAfter(change, before, 0)), weight(value.length), Integer::sum);
            }
            if (before != null) {
                attached.merge(before.lockLease(), -weight(before.valueBytes()), Integer::sum);
            }
        }
        attached.remove(Change.NO_LEASE);
        for (Map.Entry<Long, Integer> more : attached.entrySet()) {
            if (Objects.requireNonNull(leases.current(more.getKey())).keys() + more.getValue() > LeaseState.MAX_KEYS) {
                return Reason.LEASE_FULL;
            }
        }
        return quota.allows(growth) ? null : Reason.QUOTA_EXCEEDED;
    }

    /** Whether a lease or a session may gain weight. */
    private static boolean attachesKeys(List<Change> changes) {
        for (Change change : changes) {
            byte[] value = change.value();
            if (change.lease() != Change.NO_LEASE
                    || change.attributes() != null
                    || (value != null && weight(value.length) > 1)) {
                return true;
            }
        }
        return false;
    }

    private static int weight(int lockedValueBytes) {
        return 1 + lockedValueBytes / LOCKED_BYTES;
    }

    /** Those of a key after a put at a log index. */
    private static @Nullable Attributes attributesAfter(Change put, @Nullable Head before, long index) {
        Attributes given = put.attributes();
        if (given == null) {
            return before == null ? null : before.attributes();
        }
        if (given.createIndex() != 0) {
            return given;
        }
        return (before == null ? new Attributes(index, 0, 0, null) : Attributes.of(before.withoutValue()))
                .withFlags(given.flags());
    }

    private static long growth(Change change, @Nullable Head before) {
        byte[] value = change.value();
        return (value == null ? 0L : change.key().length + value.length)
                - (before == null ? 0 : change.key().length + before.valueBytes());
    }

    /** Makes the changes of one command, of different keys. */
    void changeAll(Event.Cursor first, List<Change> changes, WriteBatch batch) throws RocksDBException {
        int ordinal = first.ordinal();
        for (Change change : changes) {
            change(new Event.Cursor(first.index(), ordinal++), change, head(change.key()), Event.Kind.DELETE, batch);
        }
    }

    /** @param gone what watchers are told when the key goes */
    void change(Event.Cursor cursor, Change change, @Nullable Head before, Event.Kind gone, WriteBatch batch)
            throws RocksDBException {
        byte[] key = change.key();
        if (before != null) {
            release(key, before, batch);
        }
        byte[] value = change.value();
        if (value != null) {
            Attributes attributes = attributesAfter(change, before, cursor.index());
            Entry entry = new Entry(value, cursor.index(), change.expiresMillis(), change.lease(), attributes);
            heads.put(key, entry, batch);
            if (survey != null) {
                survey.added(key, Head.of(entry));
            }
            quota.add(growth(change, null));
            if (change.expiresMillis() != Change.NEVER) {
                expiries.add(change.expiresMillis(), key, batch);
            } else if (change.lease() != Change.NO_LEASE) {
                leases.attach(change.lease(), key, 1, batch);
            }
            if (Attributes.lockLease(attributes) != Change.NO_LEASE) {
                leases.attach(Attributes.lockLease(attributes), key, weight(value.length), batch);
            }
            events.append(new Event(cursor, Event.Kind.PUT, key, value), batch);
        } else if (before != null) {
            heads.delete(key, batch);
            events.append(new Event(cursor, gone, key, null), batch);
        }
    }

    /** Takes an entry that is about to be replaced or removed out of the indexes and the quota. */
    private void release(byte[] key, Head head, WriteBatch batch) throws RocksDBException {
        quota.add(-((long) key.length + head.valueBytes()));
        unschedule(key, head, batch);
        if (survey != null) {
            survey.removed(key, head);
        }
    }

    private void unschedule(byte[] key, Head head, WriteBatch batch) throws RocksDBException {
        if (head.expiresMillis() != Change.NEVER) {
            expiries.remove(head.expiresMillis(), key, batch);
        } else if (head.lease() != Change.NO_LEASE) {
            leases.detach(head.lease(), key, 1, batch);
        }
        if (head.lockLease() != Change.NO_LEASE) {
            leases.detach(head.lockLease(), key, weight(head.valueBytes()), batch);
        }
    }

    /** Replaces any earlier survey. Any thread, between two log entries. */
    public Survey beginSurvey(byte[] prefix) {
        survey = new Survey(prefix, heads);
        return survey;
    }

    /** Any thread, between two log entries. */
    public void endSurvey() {
        survey = null;
    }

    /**
     * Removes the keys with a prefix and returns their number. More keys than the event log holds get no event each, so
     * that the batch does not grow with them; their watchers then learn that they have missed changes.
     */
    long deletePrefix(long index, byte[] prefix, WriteBatch batch) throws RocksDBException {
        Survey surveyed = survey != null && survey.isCompleteFor(prefix) ? survey : null;
        if (surveyed != null) {
            endSurvey();
            if (!fitsEventLog(surveyed.keys(), surveyed.keyBytes())) {
                return deleteSurveyed(index, prefix, surveyed, batch);
            }
        }
        boolean withEvents = surveyed != null || fitsEventLog(prefix);
        long[] count = {0};
        heads.scan(prefix, (key, head) -> {
            release(key, head, batch);
            if (withEvents) {
                events.append(new Event(new Event.Cursor(index, (int) count[0]), Event.Kind.DELETE, key, null), batch);
            }
            if (++count[0] <= DELETED_SINGLY) {
                heads.delete(key, batch);
            }
            return true;
        });
        if (count[0] > DELETED_SINGLY) {
            heads.deletePrefix(prefix, batch);
        }
        if (!withEvents) {
            events.appendPrefixDeleted(index, prefix, batch);
        }
        return count[0];
    }

    private long deleteSurveyed(long index, byte[] prefix, Survey surveyed, WriteBatch batch) throws RocksDBException {
        quota.add(-surveyed.keyBytes() - surveyed.valueBytes());
        for (Survey.Expiring expiring : surveyed.expiring()) {
            unschedule(expiring.key(), expiring.head(), batch);
        }
        heads.deletePrefix(prefix, batch);
        events.appendPrefixDeleted(index, prefix, batch);
        return surveyed.keys();
    }

    private boolean fitsEventLog(byte[] prefix) throws RocksDBException {
        long[] count = {0};
        long[] bytes = {0};
        heads.scan(prefix, (key, head) -> {
            count[0]++;
            bytes[0] += key.length;
            return fitsEventLog(count[0], bytes[0]);
        });
        return fitsEventLog(count[0], bytes[0]);
    }

    /** Keys count as they are stored, with the byte of their space. */
    private boolean fitsEventLog(long keys, long keyBytes) {
        return keyBytes <= MAX_EVENT_KEY_BYTES && events.holds(keys, keyBytes + keys);
    }

    /** Removes a lease with its keys, and returns where the next event stands. */
    Event.Cursor endLease(Event.Cursor first, LeaseState lease, Event.Kind gone, WriteBatch batch)
            throws RocksDBException {
        byte[] range = Spaces.numbered(Spaces.LEASE_KEY, lease.id());
        int[] ordinal = {first.ordinal()};
        Spaces.scan(db, range, (at, empty) -> {
            byte[] key = Arrays.copyOfRange(at, range.length, at.length);
            change(new Event.Cursor(first.index(), ordinal[0]++), Change.delete(key), head(key), gone, batch);
            return true;
        });
        leases.remove(lease, batch);
        return new Event.Cursor(first.index(), ordinal[0]);
    }

    /** Leaves the sessions to {@link Locks}. Returns whether a key was removed. */
    boolean expire(long index, long nowMillis, WriteBatch batch) throws RocksDBException {
        int ordinal = 0;
        for (byte[] key : expiries.due(nowMillis, EXPIRED_AT_ONCE)) {
            change(new Event.Cursor(index, ordinal++), Change.delete(key), head(key), Event.Kind.EXPIRE, batch);
        }
        Event.Cursor next = new Event.Cursor(index, ordinal);
        for (LeaseState lease : leases.due(nowMillis, EXPIRED_AT_ONCE)) {
            if (!LockSession.isSessionLease(lease.id())) {
                next = endLease(next, lease, Event.Kind.EXPIRE, batch);
            }
            if (next.ordinal() - ordinal >= EXPIRED_AT_ONCE) {
                break;
            }
        }
        return next.ordinal() > 0;
    }

    public long nextExpiryMillis() throws RocksDBException {
        return earlier(expiries.next(), leases.nextExpiryMillis());
    }

    /** Of two deadlines, each of which may be {@link Change#NEVER}. */
    public static long earlier(long one, long other) {
        return one == Change.NEVER || (other != Change.NEVER && other < one) ? other : one;
    }

    /** Returns the first ordinal that no change of this log entry has. */
    int nextOrdinal(long index) {
        return events.nextOrdinal(index);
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
