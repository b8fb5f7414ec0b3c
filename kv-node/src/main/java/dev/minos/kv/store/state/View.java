package dev.minos.kv.store.state;

import dev.minos.kv.store.Entry;
import dev.minos.kv.store.Page;
import dev.minos.kv.store.StoreException;
import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Source;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/** The store at one moment. One thread at a time; each caller that opens or retains it must close it. */
public final class View implements Source, AutoCloseable {
    private final RocksDB db;
    private final Snapshot moment;
    private final ReadOptions options;
    private final AtomicInteger users = new AtomicInteger(1);

    public View(RocksDB db) {
        this.db = db;
        this.moment = db.getSnapshot();
        this.options = new ReadOptions().setSnapshot(moment);
    }

    /**
     * Shows a reader a view together with the index of a deletion that the view includes.
     *
     * @param lastDeletion may return the index of the entry that is being applied
     * @param applying held while an entry is applied
     */
    public static <T> T read(RocksDB db, LongSupplier lastDeletion, Lock applying, BiFunction<View, Long, T> reader) {
        try (View view = new View(db)) {
            long deleted = lastDeletion.getAsLong();
            if (deleted <= view.applied()) {
                return reader.apply(view, deleted);
            }
        }
        // A deletion is being applied: a client that got its index without its effect would not wait for it.
        View between;
        long deleted;
        applying.lock();
        try {
            deleted = lastDeletion.getAsLong();
            between = new View(db);
        } finally {
            applying.unlock();
        }
        try (between) {
            return reader.apply(between, deleted);
        }
    }

    /** Keeps the view open for later scans. They fail once the store is closed, and must not run while it closes. */
    public View retain() {
        users.incrementAndGet();
        return this;
    }

    /** The log index whose state this is. Before the first write it is 0, since that entry is Ratis' own. */
    private long applied() {
        byte[] position = record(Spaces.APPLIED);
        return position == null ? 0 : Math.max(0, ByteBuffer.wrap(position).getLong(Long.BYTES));
    }

    @Override
    public @Nullable Entry get(byte[] key) {
        byte[] record = record(Spaces.data(key));
        return record == null ? null : Records.entry(record);
    }

    public @Nullable Head head(byte[] key) {
        byte[] record = record(Spaces.prefixed(Spaces.HEAD, key));
        return record == null ? null : Head.decode(record);
    }

    @Override
    public @Nullable Entry peek(byte[] key, int valueBytes) {
        Head head = head(key);
        return head == null ? null : head.valueBytes() == valueBytes ? get(key) : head.withoutValue();
    }

    /** Visits the keys with a prefix in their order, until the visitor returns false. */
    public void heads(byte[] prefix, BiPredicate<byte[], Head> visitor) {
        heads(prefix, prefix, visitor);
    }

    public void heads(byte[] prefix, byte[] start, BiPredicate<byte[], Head> visitor) {
        scan(Spaces.HEAD, prefix, start, (key, record) -> visitor.test(key, Head.decode(record)));
    }

    public void entries(byte[] prefix, byte[] start, BiPredicate<byte[], Entry> visitor) {
        scan(Spaces.DATA, prefix, start, (key, record) -> visitor.test(key, Records.entry(record)));
    }

    /** As {@code Store.page}. */
    public Page page(byte[] prefix, byte @Nullable [] after, int limit, long maxBytes) {
        List<Page.Item> items = new ArrayList<>();
        long[] bytes = {0};
        boolean[] more = {false};
        byte[] start = after == null || Arrays.compareUnsigned(after, prefix) < 0 ? prefix : after;
        scan(Spaces.DATA, prefix, start, (key, record) -> {
            if (Arrays.equals(key, after)) {
                return true;
            }
            bytes[0] += 1 + key.length + record.length;
            more[0] = items.size() == limit || (bytes[0] > maxBytes && !items.isEmpty());
            return !more[0] && items.add(new Page.Item(key, Records.entry(record)));
        });
        return new Page(items, more[0], applied());
    }

    @Override
    public List<byte[]> keys(byte[] prefix, int limit) {
        List<byte[]> keys = new ArrayList<>();
        heads(prefix, (key, head) -> keys.add(key) && keys.size() < limit);
        return keys;
    }

    /** Returns the first key of a lease that has none of the prefixes. It reads only one key of each prefix. */
    public Optional<byte[]> keyOfLeaseOutside(long lease, List<byte[]> prefixes) {
        byte[] all = Spaces.numbered(Spaces.LEASE_KEY, lease);
        try (Spaces.Range range = new Spaces.Range(db, all, moment)) {
            byte[] at = range.firstFrom(all);
            while (at != null) {
                byte[] key = Arrays.copyOfRange(at, all.length, at.length);
                Optional<byte[]> covering = prefixes.stream()
                        .filter(prefix -> Spaces.startsWith(key, prefix))
                        .findFirst();
                if (covering.isEmpty()) {
                    return Optional.of(key);
                }
                at = range.firstFrom(Spaces.after(Spaces.numbered(Spaces.LEASE_KEY, lease, covering.get())));
            }
            return Optional.empty();
        } catch (RocksDBException e) {
            throw new StoreException("reading the keys of a lease failed", e);
        }
    }

    @Override
    public @Nullable LockSession session(UUID id) {
        byte[] record = record(Spaces.numbered(Spaces.LOCK_SESSION, LockSession.lease(id)));
        LockSession session = record == null ? null : ConsulFields.session(record);
        return session != null && session.id().equals(id) ? session : null;
    }

    /** Visits all sessions, in an order that all replicas share. */
    public void sessions(Consumer<LockSession> visitor) {
        scan(Spaces.LOCK_SESSION, new byte[0], new byte[0], (lease, record) -> {
            visitor.accept(ConsulFields.session(record));
            return true;
        });
    }

    /** Whether there are more sessions than this. It visits no more than it needs. */
    public boolean hasMoreSessionsThan(int number) {
        int[] sessions = {0};
        scan(Spaces.LOCK_SESSION, new byte[0], new byte[0], (lease, record) -> ++sessions[0] <= number);
        return sessions[0] > number;
    }

    /** The log index at which a session last began or ended; 0 if none has. */
    public long sessionIndex() {
        return number(Locks.INDEX);
    }

    @Override
    public long delayedUntilMillis(byte[] key) {
        return number(Spaces.prefixed(Spaces.LOCK_DELAY, key));
    }

    private long number(byte[] at) {
        byte[] record = record(at);
        return record == null ? 0 : ByteBuffer.wrap(record).getLong();
    }

    private byte @Nullable [] record(byte[] at) {
        try {
            return db.get(options, at);
        } catch (RocksDBException e) {
            throw new StoreException("reading a key failed", e);
        }
    }

    private void scan(byte space, byte[] prefix, byte[] start, Spaces.Visitor visitor) {
        if (users.get() == 0 || !db.isOwningHandle()) {
            throw new IllegalStateException("the snapshot of the store is closed");
        }
        try (Spaces.Range range = new Spaces.Range(db, Spaces.prefixed(space, prefix), moment)) {
            range.scanFrom(
                    Spaces.prefixed(space, start),
                    (at, record) -> visitor.visit(Arrays.copyOfRange(at, 1, at.length), record));
        } catch (RocksDBException e) {
            throw new StoreException("a range scan failed", e);
        }
    }

    @Override
    public void close() {
        if (users.decrementAndGet() == 0) {
            options.close();
            if (db.isOwningHandle()) {
                db.releaseSnapshot(moment);
            }
        }
    }
}
