package dev.minos.kv.store.state;

import dev.minos.kv.store.Event;
import dev.minos.kv.store.StoreException;
import dev.minos.kv.store.consul.Deletions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The latest changes, for watchers. Part of the replicated state and of every snapshot, so that a watcher can go on at
 * any replica; the oldest changes are forgotten by rules that depend on the log alone. The applying thread appends, any
 * thread reads.
 */
public final class EventLog {
    private static final byte[] STATE = {Spaces.META, 'e'};
    /** Of one answer, but for its last change. */
    private static final long MOST_BYTES = 1 << 20;

    /** In place of an event's kind: the keys with a prefix were deleted, too many for an event each. */
    private static final byte PREFIX_DELETED = 0x7f;

    private final RocksDB db;
    private final RecentPrefixes recent;
    private final long maxEvents;
    private final long maxBytes;
    private long events;
    private long bytes;
    /** By the entry that is being applied. */
    private boolean changed;

    private volatile long forgottenUpTo = -1;

    /** No deletion that is forgotten has a higher index. */
    private volatile long forgottenDeletion = -1;

    /** No event has a higher index. */
    private volatile long newest;

    private int newestOrdinal;
    /** Null until it is first asked for, so that a node whose clients do not use Consul's API does not pay for it. */
    private volatile @Nullable Deletions deletions;

    private boolean areDeletionsLoaded;

    public EventLog(RocksDB db, long maxEvents, long maxBytes, long applied) throws RocksDBException {
        this.db = db;
        this.recent = new RecentPrefixes(applied);
        this.newest = applied;
        this.maxEvents = maxEvents;
        this.maxBytes = maxBytes;
        byte[] state = db.get(STATE);
        if (state != null) {
            ByteBuffer in = ByteBuffer.wrap(state);
            events = in.getLong();
            bytes = in.getLong();
            forgottenUpTo = in.getLong();
            // Builds up to 0.9.0 and a restore do not record it.
            forgottenDeletion = in.hasRemaining() ? in.getLong() : forgottenUpTo;
        }
    }

    /** Changes up to this log index cannot be watched any more. */
    public long forgottenUpTo() {
        return forgottenUpTo;
    }

    public long bytes() {
        return bytes;
    }

    void append(Event event, WriteBatch batch) throws RocksDBException {
        append(event, encode(event), batch);
    }

    private void append(Event event, byte[] record, WriteBatch batch) throws RocksDBException {
        changed = true;
        newest = event.cursor().index();
        newestOrdinal = event.cursor().ordinal();
        recent.changed(event.key());
        noteDeletion(event.cursor(), record);
        batch.put(key(event.cursor()), record);
        events++;
        bytes += record.length;
    }

    int nextOrdinal(long index) {
        return newest == index ? newestOrdinal + 1 : 0;
    }

    private void noteDeletion(Event.Cursor cursor, byte[] record) {
        Deletions known = deletions;
        if (known == null || record[0] == Event.Kind.PUT.ordinal()) {
            return;
        }
        if (record[0] == PREFIX_DELETED) {
            known.addUnknown(cursor.index());
        } else {
            known.add(decode(cursor, record).key(), cursor.index());
        }
    }

    /**
     * An index that is at least that of the last deletion of a key, or of any key with a prefix. It may be that of the
     * entry that is being applied. The first call reads the whole log.
     *
     * <p>Replicas remember deletions from different indexes on, so they agree only on an index that is at least
     * that of the last forgotten deletion of any key. A caller that has an earlier index needs no more than that one.
     *
     * @param seen the caller's index, above which only a possible deletion raises the result; with
     *     {@link Long#MAX_VALUE}, the result never decreases and is equal on all replicas
     * @param applying held while an entry is applied
     */
    public long lastDeletion(byte[] key, boolean isPrefix, long seen, Lock applying) {
        return Math.max(deletions(applying).last(key, isPrefix), Math.min(seen, forgottenDeletion));
    }

    private synchronized Deletions deletions(Lock applying) {
        if (!areDeletionsLoaded) {
            applying.lock();
            try {
                deletions = new Deletions();
            } finally {
                applying.unlock();
            }
            try {
                Spaces.scanFrom(db, key(new Event.Cursor(forgottenUpTo, 0)), (at, record) -> {
                    noteDeletion(cursor(at), record);
                    return true;
                });
            } catch (RocksDBException e) {
                throw new StoreException("reading changes failed", e);
            }
            // The floor is read last: what was forgotten meanwhile may be missing from the scan.
            Objects.requireNonNull(deletions).addUnknown(forgottenDeletion);
            areDeletionsLoaded = true;
        }
        return Objects.requireNonNull(deletions);
    }

    /** Whether this many changes, with keys of this size in all, fit into the log. */
    boolean holds(long count, long keyBytes) {
        return count <= maxEvents && keyBytes <= maxBytes;
    }

    /** In place of appending more deletions than fit: watchers of these keys must list them again. */
    void appendPrefixDeleted(long index, byte[] prefix, WriteBatch batch) throws RocksDBException {
        Event event = new Event(new Event.Cursor(index, 0), Event.Kind.DELETE, prefix, null);
        byte[] record = encode(event);
        record[0] = PREFIX_DELETED;
        append(event, record, batch);
    }

    /** After the changes of one log entry were appended. */
    void finish(WriteBatch batch) throws RocksDBException {
        if (!changed) {
            return;
        }
        recent.finish(newest);
        changed = false;
        if (events > maxEvents || bytes > maxBytes) {
            forgetOldest(batch);
        }
        batch.put(
                STATE,
                ByteBuffer.allocate(4 * Long.BYTES)
                        .putLong(events)
                        .putLong(bytes)
                        .putLong(forgottenUpTo)
                        .putLong(forgottenDeletion)
                        .array());
    }

    /** Forgets a tenth more than it must, so that it need not begin again at once; whole log entries only. */
    private void forgetOldest(WriteBatch batch) throws RocksDBException {
        long[] last = {forgottenUpTo};
        Spaces.scanFrom(db, key(new Event.Cursor(forgottenUpTo + 1, 0)), (at, record) -> {
            long index = cursor(at).index();
            if (index != last[0] && events <= maxEvents * 9 / 10 && bytes <= maxBytes * 9 / 10) {
                return false;
            }
            last[0] = index;
            if (record[0] != Event.Kind.PUT.ordinal()) {
                forgottenDeletion = index;
            }
            events--;
            bytes -= record.length;
            return true;
        });
        // RocksDB splits overlapping ranges into a quadratic number of fragments.
        batch.deleteRange(key(new Event.Cursor(forgottenUpTo + 1, 0)), key(new Event.Cursor(last[0] + 1, 0)));
        forgottenUpTo = last[0];
    }

    /** Moves a cursor past recent log entries that changed no key with this prefix. */
    public Event.Cursor skip(Event.Cursor cursor, byte[] prefix) {
        return recent.skip(cursor, prefix);
    }

    /**
     * Changes behind a cursor, in their order: at least one, if there is any, and no more than fit into memory well.
     *
     * @param watched the prefix that the caller filters by
     * @return null when changes behind the cursor that may have this prefix are not recorded
     */
    public @Nullable List<Event> after(Event.Cursor cursor, byte[] watched, int limit) {
        List<Event> found = new ArrayList<>();
        if (cursor.compareTo(Event.Cursor.endOf(newest)) >= 0) {
            return found;
        }
        boolean[] isAtGap = {false};
        scan(cursor, (event, isPrefix) -> {
            if (isPrefix && RecentPrefixes.overlap(event.key(), watched)) {
                isAtGap[0] = found.isEmpty();
                return false;
            }
            return found.add(event) && found.size() < limit;
        });
        // Asked last: what is forgotten meanwhile may be missing above.
        return isAtGap[0] || cursor.compareTo(Event.Cursor.endOf(forgottenUpTo)) < 0 ? null : found;
    }

    /** As {@link #after}, for all watchers at once. Forgotten changes appear as one change of the empty prefix. */
    public ChangedKeys keysAfter(Event.Cursor cursor, int limit) {
        List<ChangedKeys.Key> found = new ArrayList<>();
        if (cursor.compareTo(Event.Cursor.endOf(newest)) >= 0) {
            return new ChangedKeys(found, false);
        }
        boolean hasMore = scan(cursor, (event, isPrefix) -> {
            Event.Cursor at = event.cursor();
            Event.Cursor before = at.ordinal() == 0
                    ? Event.Cursor.endOf(at.index() - 1)
                    : new Event.Cursor(at.index(), at.ordinal() - 1);
            return found.add(new ChangedKeys.Key(before, at, event.key(), isPrefix)) && found.size() < limit;
        });
        Event.Cursor forgotten = Event.Cursor.endOf(forgottenUpTo);
        return cursor.compareTo(forgotten) < 0
                ? new ChangedKeys(List.of(new ChangedKeys.Key(cursor, forgotten, new byte[0], true)), true)
                : new ChangedKeys(found, hasMore);
    }

    /** The visitor also learns whether a change stands for a large prefix delete. Returns whether the scan stopped early. */
    private boolean scan(Event.Cursor cursor, BiPredicate<Event, Boolean> visitor) {
        long[] size = {0};
        boolean[] hasStopped = {false};
        try {
            Spaces.scanFrom(db, key(cursor), (at, record) -> {
                if (cursor(at).compareTo(cursor) > 0) {
                    size[0] += record.length;
                    hasStopped[0] = !visitor.test(decode(cursor(at), record), record[0] == PREFIX_DELETED)
                            || size[0] >= MOST_BYTES;
                }
                return !hasStopped[0];
            });
        } catch (RocksDBException e) {
            throw new StoreException("reading changes failed", e);
        }
        return hasStopped[0];
    }

    private static byte[] key(Event.Cursor cursor) {
        return Spaces.numbered(
                Spaces.EVENT,
                Math.max(0, cursor.index()),
                ByteBuffer.allocate(Integer.BYTES).putInt(cursor.ordinal()).array());
    }

    private static Event.Cursor cursor(byte[] key) {
        ByteBuffer in = ByteBuffer.wrap(key, 1, key.length - 1);
        return new Event.Cursor(in.getLong(), in.getInt());
    }

    private static byte[] encode(Event event) {
        byte[] value = event.value() == null ? new byte[0] : event.value();
        return ByteBuffer.allocate(1 + Integer.BYTES + event.key().length + value.length)
                .put((byte) event.kind().ordinal())
                .putInt(event.key().length)
                .put(event.key())
                .put(value)
                .array();
    }

    private static Event decode(Event.Cursor cursor, byte[] record) {
        ByteBuffer in = ByteBuffer.wrap(record);
        byte code = in.get();
        Event.Kind kind = code == PREFIX_DELETED ? Event.Kind.DELETE : Event.Kind.values()[code];
        byte[] key = new byte[in.getInt()];
        in.get(key);
        byte[] value = new byte[in.remaining()];
        in.get(value);
        return new Event(cursor, kind, key, kind == Event.Kind.PUT ? value : null);
    }
}
