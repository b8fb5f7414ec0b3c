package dev.minos.kv.store;

import static dev.minos.kv.store.state.Spaces.APPLIED;

import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Request;
import dev.minos.kv.store.state.ChangedKeys;
import dev.minos.kv.store.state.Commands;
import dev.minos.kv.store.state.Costs;
import dev.minos.kv.store.state.EventLog;
import dev.minos.kv.store.state.Garbage;
import dev.minos.kv.store.state.Heads;
import dev.minos.kv.store.state.Keys;
import dev.minos.kv.store.state.Leases;
import dev.minos.kv.store.state.LockDelays;
import dev.minos.kv.store.state.Locks;
import dev.minos.kv.store.state.LogTime;
import dev.minos.kv.store.state.Quota;
import dev.minos.kv.store.state.Receipts;
import dev.minos.kv.store.state.Records;
import dev.minos.kv.store.state.Sessions;
import dev.minos.kv.store.state.Spaces;
import dev.minos.kv.store.state.Survey;
import dev.minos.kv.store.state.View;
import dev.minos.kv.store.txn.OperationResult;
import dev.minos.kv.support.Daemons;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The keys of one Raft group on disk. One thread applies commands, and any thread may read. The caller of
 * {@link #close} must ensure that no read is in progress.
 *
 * <p>RocksDB's write-ahead log is off, because the Raft log serves as one. After a crash, the store is at some earlier
 * position of the log. That position is written in the same batch as the data, so exactly the entries after it are
 * applied again. A compare-and-set that was applied twice would return a different result.
 *
 * <p>An iterator that cannot read the disk ends as if there were nothing more, so its status is checked after each
 * loop: a replica that took an error for the end would diverge from the others.
 */
public final class Store implements AutoCloseable {
    /**
     * The size of the applied record: term, index and the bytes that count towards a quota. Builds that do not maintain
     * that count and the {@link Heads} write only the first two, as does a restore.
     */
    private static final int APPLIED_BYTES = 3 * Long.BYTES;

    private final Options options;
    private final WriteOptions withoutLog;
    private final RocksDB db;
    private final EventLog events;
    private final Leases leases;
    private final Quota quota;
    private final Receipts receipts;
    private final Keys keys;
    private final Locks locks;
    private final Sessions sessions;
    private final Commands commands;
    private final Heads heads;
    private final Costs costs;
    private final Garbage garbage;
    private final StoreTables tables;
    private final LockDelays lockDelays = new LockDelays(System::nanoTime);
    /** This lock is held while an entry is applied. */
    private final Lock applying = new ReentrantLock(true);

    private volatile Position applied;
    private volatile @Nullable LogTime time;
    private volatile Usage usage;

    private Store(Options options, RocksDB db, StoreLimits limits) throws RocksDBException {
        this.options = options;
        this.db = db;
        this.withoutLog = new WriteOptions().setDisableWAL(true);
        byte[] stored = db.get(APPLIED);
        this.applied = position(stored);
        this.time = LogTime.decode(db.get(LogTime.KEY));
        this.heads = new Heads(db);
        this.events = new EventLog(db, limits.events(), limits.eventBytes(), applied.index());
        if (stored == null || stored.length == APPLIED_BYTES) {
            this.quota =
                    new Quota(db, stored == null ? 0 : ByteBuffer.wrap(stored).getLong(2 * Long.BYTES));
        } else {
            this.quota = new Quota(db, heads.rebuild(withoutLog));
            db.put(withoutLog, APPLIED, encode(applied, quota.counted()));
        }
        this.leases = new Leases(db, quota);
        this.costs = new Costs(heads, leases);
        this.receipts = new Receipts(db);
        this.keys = new Keys(db, this::get, events, leases, quota);
        this.locks = new Locks(db, keys, leases, quota, lockDelays);
        this.sessions = new Sessions(db, limits.sessions(), this::time);
        this.commands = new Commands(db, keys, sessions, leases, quota, receipts, locks);
        this.garbage = new Garbage(db, task -> Daemons.start("minos-compaction", task));
        this.usage = new Usage(stateBytes(), 0);
        this.tables = new StoreTables(db, withoutLog, garbage, this::usage);
    }

    /** Opens the store in a directory, which is created if it is missing. */
    public static Store open(Path directory, StoreLimits limits, StoreMemory memory) throws IOException {
        Files.createDirectories(directory);
        Options options = StoreTables.options(memory);
        RocksDB db = null;
        try {
            db = RocksDB.open(options, directory.toString());
            return new Store(options, db, limits);
        } catch (RocksDBException e) {
            if (db != null) {
                // An open database keeps the directory locked, even after a snapshot has replaced the damaged files.
                db.close();
            }
            options.close();
            throw new IOException("the store in " + directory + " cannot be opened: " + e.getMessage(), e);
        }
    }

    /** Returns the last position whose effect the store holds. */
    public Position applied() {
        return applied;
    }

    /** Returns the time of the last command, or null if it had none. */
    public @Nullable LogTime time() {
        return time;
    }

    public @Nullable Entry get(byte[] key) {
        try {
            byte[] record = db.get(Spaces.data(key));
            return record == null ? null : Records.entry(record);
        } catch (RocksDBException e) {
            throw new StoreException("reading a key failed", e);
        }
    }

    /**
     * Returns the size of a key's record, which is a little more than its value, without loading it. Returns 0 for an
     * absent key.
     */
    public int recordBytes(byte[] key) {
        return heads.recordBytes(key);
    }

    /** Returns the value that {@link Command.SetMeta} recorded under this name, or null. */
    public byte @Nullable [] meta(String name) {
        try {
            return db.get(Spaces.cluster(name));
        } catch (RocksDBException e) {
            throw new StoreException("reading " + name + " failed", e);
        }
    }

    /** Returns a lease, or null if it has expired, was revoked or never existed. */
    public @Nullable LeaseState lease(long id) {
        try {
            return leases.stored(id);
        } catch (RocksDBException e) {
            throw new StoreException("reading a lease failed", e);
        }
    }

    /** See {@link Leases#numberAhead}. */
    public long leaseNumberAhead() {
        try {
            return leases.numberAhead();
        } catch (RocksDBException e) {
            throw new StoreException("reading a lease failed", e);
        }
    }

    /**
     * Returns the keys of a lease that pass a filter, in their order, up to the one with which they reach
     * {@code maxBytes}.
     */
    public List<byte[]> keysOfLease(long id, Predicate<byte[]> filter, long maxBytes) {
        try {
            return leases.keys(id, filter, maxBytes);
        } catch (RocksDBException e) {
            throw new StoreException("reading the keys of a lease failed", e);
        }
    }

    /**
     * Returns the stored results of the transaction at a log index, which it did not return itself. Returns null once
     * they are dropped.
     */
    public @Nullable List<OperationResult> results(long index) {
        return receipt(Receipts.key(index));
    }

    /**
     * Returns the stored results of a transaction that may have shared its log entry, or null once they are dropped.
     */
    public @Nullable List<OperationResult> results(long index, Command.Txn txn) {
        List<OperationResult> alone = results(index);
        return alone != null ? alone : receipt(Receipts.key(index, txn));
    }

    private @Nullable List<OperationResult> receipt(byte[] key) {
        try {
            return receipts.results(key);
        } catch (RocksDBException e) {
            throw new StoreException("reading the results of a transaction failed", e);
        }
    }

    /**
     * Returns the result of a retry that must not enter the log, where it might be applied again. Returns null for any
     * other command.
     */
    public @Nullable Result recall(Command command) {
        try {
            return commands.beforeLog(applied.index(), command);
        } catch (RocksDBException e) {
            throw new StoreException("reading a client's writes failed", e);
        }
    }

    /** See {@link LockDelays#screen}. */
    public LockDelays.Screened screenLocks(Request.Transact transaction) {
        return view(view -> lockDelays.screen(transaction, view));
    }

    /** Returns false for a new client while the store remembers the maximum number of clients. */
    public boolean hasRoomFor(Session session) {
        try {
            return sessions.hasRoomFor(session.client());
        } catch (RocksDBException e) {
            throw new StoreException("reading a client's writes failed", e);
        }
    }

    /** Returns the limit on the total size of keys, values and leases, or 0 if there is none. */
    public long quotaBytes() {
        return quota.limit();
    }

    /** Returns the bytes that count towards the quota. Without a quota nothing is counted, and it returns 0. */
    public long usedBytes() {
        return quota.used();
    }

    /** Returns how long writes have waited for compactions since the store was opened. */
    public long compactionWaitNanos() {
        return garbage.waitedNanos();
    }

    /**
     * Returns the keys with a prefix, after a key, from one snapshot.
     *
     * @param after the key after which the page begins; null for the first page
     * @param maxBytes the page ends before its values become larger than this, but has one key at least
     */
    public Page page(byte[] prefix, byte @Nullable [] after, int limit, long maxBytes) {
        return view(view -> view.page(prefix, after, limit, maxBytes));
    }

    /** Reads one state of the store. The view is only valid within the call. */
    public <T> T view(Function<View, T> reader) {
        try (View view = new View(db)) {
            return reader.apply(view);
        }
    }

    /**
     * Reads one state of the store, and passes the reader an index that is at least that of the last deletion of a key,
     * or of any key with a prefix, in that state. See {@link EventLog#lastDeletion} for {@code seen}.
     */
    public <T> T view(byte[] key, boolean isPrefix, long seen, BiFunction<View, Long, T> reader) {
        return View.read(db, () -> events.lastDeletion(key, isPrefix, seen, applying), applying, reader);
    }

    /** Returns the changes after a cursor, in order, or null if some of them have been compacted. */
    public @Nullable List<Event> eventsAfter(Event.Cursor cursor, int limit) {
        return eventsAfter(cursor, new byte[0], limit);
    }

    /**
     * Returns the changes after a cursor for a caller that keeps only the keys with a prefix, or null if some have been
     * compacted. A large prefix delete, whose single changes are not recorded, gives null only if it overlaps that
     * prefix; otherwise it appears as the deletion of its own prefix.
     */
    public @Nullable List<Event> eventsAfter(Event.Cursor cursor, byte[] watched, int limit) {
        return events.after(cursor, watched, limit);
    }

    /** Returns the keys of the changes after a cursor, in order. */
    public ChangedKeys changedKeys(Event.Cursor cursor, int limit) {
        return events.keysAfter(cursor, limit);
    }

    /** Moves a cursor past recent log entries that changed no key with this prefix, without reading from the disk. */
    public Event.Cursor skipUnrelated(Event.Cursor cursor, byte[] watched) {
        return events.skip(cursor, watched);
    }

    /** Returns the log index up to which changes can no longer be watched. */
    public long forgottenUpTo() {
        return events.forgottenUpTo();
    }

    /** Returns when the next key, lease, lock delay or client id expires, or {@link Change#NEVER} if none does. */
    public long nextExpiryMillis() {
        try {
            return Keys.earlier(
                    Keys.earlier(keys.nextExpiryMillis(), locks.nextExpiryMillis()), sessions.nextExpiryMillis());
        } catch (RocksDBException e) {
            throw new StoreException("finding the next key to expire failed", e);
        }
    }

    /** Returns up to {@code limit} leases that are past their deadline, the earliest first. */
    public List<LeaseState> overdueLeases(long nowMillis, int limit) {
        try {
            return leases.due(nowMillis, limit);
        } catch (RocksDBException e) {
            throw new StoreException("finding overdue leases failed", e);
        }
    }

    /** Returns up to {@code limit} leases that end soonest, without those of Consul's sessions. */
    public List<LeaseState> leases(int limit) {
        try {
            return leases.due(Long.MAX_VALUE, limit, id -> !LockSession.isSessionLease(id));
        } catch (RocksDBException e) {
            throw new StoreException("listing the leases failed", e);
        }
    }

    /** Returns whether a lease was extended by {@link Command.Grace} and has not been renewed since. */
    public boolean hadGrace(LeaseState lease) {
        try {
            return leases.hadGrace(lease);
        } catch (RocksDBException e) {
            throw new StoreException("reading a lease failed", e);
        }
    }

    /** Estimates the work of a command if it were applied now: one per key and per KiB, {@code limit} at most. */
    public int cost(Command command, int limit) {
        try {
            return costs.of(command, limit);
        } catch (RocksDBException e) {
            throw new StoreException("estimating the work of a command failed", e);
        }
    }

    /**
     * Visits the keys of a prefix delete on the calling thread, while entries are applied, so that applying the delete
     * takes little time. Only one thread may call it at a time, and a later call replaces the preparation.
     *
     * @return false if too many of the keys have a time to live or a lease to remove them in one log entry
     */
    public boolean prepare(Command.DeletePrefix delete) {
        Survey survey;
        applying.lock();
        try {
            survey = keys.beginSurvey(delete.prefix());
        } finally {
            applying.unlock();
        }
        boolean isComplete = false;
        try {
            isComplete = survey.run();
            return isComplete;
        } catch (RocksDBException e) {
            throw new StoreException("preparing a prefix delete failed", e);
        } finally {
            if (!isComplete) {
                dropPreparation();
            }
        }
    }

    /** Frees the memory of {@link #prepare} if its delete was not applied. */
    public void dropPreparation() {
        applying.lock();
        try {
            keys.endSurvey();
        } finally {
            applying.unlock();
        }
    }

    /** Applies the command of the log entry at this position. Positions must increase from call to call. */
    public Result apply(Position position, Command command) {
        return apply(position, new CommandCodec.Timed(command, null));
    }

    /** Applies the command of a log entry and records the entry's time, on which no result depends. */
    public Result apply(Position position, CommandCodec.Timed entry) {
        if (position.index() <= applied.index()) {
            throw new IllegalArgumentException(position + " is already applied, the store is at " + applied);
        }
        try (WriteBatch batch = new WriteBatch()) {
            record(entry.time(), batch);
            Result result = write(position, entry.command(), batch);
            long state = stateBytes();
            usage = new Usage(state, usage.garbageBytes() + usage.stateBytes() + batch.getDataSize() - state);
            if (quota.limit() > 0) {
                // This can wait for a compaction, so it must not hold the lock, which some reads need.
                garbage.written(
                        batch.getDataSize(), Math.max(quota.limit(), quota.used()) + events.bytes() + receipts.bytes());
            }
            return result;
        } catch (RocksDBException e) {
            throw new StoreException("applying " + position + " failed", e);
        }
    }

    private void record(@Nullable LogTime next, WriteBatch batch) throws RocksDBException {
        if (next != null) {
            batch.put(LogTime.KEY, next.encode());
        } else if (time != null) {
            batch.delete(LogTime.KEY);
        }
        time = next;
    }

    private Result write(Position position, Command command, WriteBatch batch) throws RocksDBException {
        applying.lock();
        try {
            Result result = commands.apply(position.index(), command, batch);
            batch.put(APPLIED, encode(position, quota.counted()));
            db.write(withoutLog, batch);
            applied = position;
            keys.written();
            locks.written();
            sessions.written();
            return result;
        } finally {
            applying.unlock();
        }
    }

    private long stateBytes() {
        return quota.counted() + events.bytes() + receipts.bytes();
    }

    /** Returns the store's usage. Any thread may call it, even after {@link #close}. */
    public Usage usage() {
        return usage;
    }

    public StoreTables tables() {
        return tables;
    }

    /** Returns the database, for {@link StoreDump}. */
    RocksDB db() {
        return db;
    }

    /** Makes a copy of the whole store (hard links where it can) in a directory that does not exist yet. */
    public void checkpoint(Position position, Path directory) throws IOException {
        StoreDump.requireRoomForCheckpoint(db);
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            // Entries that change no key (elections, members) move the position too.
            db.put(withoutLog, APPLIED, encode(position, quota.counted()));
            applied = position;
            checkpoint.createCheckpoint(directory.toString());
        } catch (RocksDBException e) {
            throw new IOException("a snapshot into " + directory + " failed: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        garbage.close();
        db.close();
        withoutLog.close();
        options.close();
    }

    private static byte[] encode(Position position, long countedBytes) {
        return ByteBuffer.allocate(APPLIED_BYTES)
                .putLong(position.term())
                .putLong(position.index())
                .putLong(countedBytes)
                .array();
    }

    private static Position position(byte @Nullable [] bytes) {
        if (bytes == null) {
            return Position.START;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Position(in.getLong(), in.getLong());
    }
}
