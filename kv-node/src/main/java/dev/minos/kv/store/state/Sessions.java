package dev.minos.kv.store.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.CommandCodec;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Session;
import dev.minos.kv.store.txn.Transaction;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * What became of which writes of which clients. Part of the replicated state: a retry is recognised by any later leader,
 * after any restart, and after a snapshot. The clients that were silent for longest leave the table when there are too
 * many, by log index, so every replica drops the same. The applying thread changes it.
 *
 * <p>The table's size is part of the log's meaning, and too small to cover a retry under load. So its records move on to the
 * {@link FormerClients}. No command's result depends on those, since builds up to 0.7.0 lack them: the leader consults them
 * {@link #beforeLog before the log}, and responds to such a retry without an entry.
 *
 * <p>A write that was refused is remembered, too. Were it decided anew, a late duplicate of it could happen after its
 * client had been told that it did not.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // One thread writes.
public final class Sessions {
    /** The limit of former clients, as a multiple of the table's size. */
    private static final int FORMER_TABLES = 25;

    private static final byte[] COUNT = {Spaces.META, 's'};

    private final RocksDB db;
    private final int max;
    private final FormerClients former;
    private final Supplier<@Nullable LogTime> time;
    private volatile long count;
    /** No client was last heard at an earlier log index; what was forgotten need not be walked through again. */
    private long oldest;
    /** Clients of the entry that is being applied. */
    private final Set<String> present = new HashSet<>();

    /** @param time of the entry that is being applied */
    public Sessions(RocksDB db, int max, Supplier<@Nullable LogTime> time) throws RocksDBException {
        this.former = new FormerClients(db);
        this.time = time;
        this.db = db;
        this.max = max;
        byte[] stored = db.get(COUNT);
        count = stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
    }

    /** What is known of this write already; null when it is to be executed. */
    @Nullable
    Result recall(long index, Session session, Command command) throws RocksDBException {
        return find(db.get(key(session.client())), index, session, command);
    }

    /**
     * What is known of a write that the table may have dropped by the time it is applied; null when it is to be proposed.
     * Any thread.
     */
    @Nullable
    Result beforeLog(long index, Session session, Command command) throws RocksDBException {
        // Half of the table is far more than the writes that can be under way.
        if (count <= max / 2) {
            return null;
        }
        // In the order in which a record moves.
        Result known = recall(index, session, command);
        return known != null ? known : find(former.get(session.client().getBytes(UTF_8)), index, session, command);
    }

    /** Whether this client is known, or another one can be remembered for long enough. Any thread. */
    public boolean hasRoomFor(String client) throws RocksDBException {
        return former.count() < (long) FORMER_TABLES * max
                || db.get(key(client)) != null
                || former.get(client.getBytes(UTF_8)) != null;
    }

    private static @Nullable Result find(byte @Nullable [] stored, long index, Session session, Command command) {
        ClientRecord known = ClientRecord.decode(stored);
        ClientRecord.Memory memory = known.get(session.sequence());
        if (memory != null) {
            return memory.isOf(checksum(command), session.lifetimes())
                    ? repeated(memory, command)
                    : new Result.BadSequence(index, Result.BadSequence.Problem.REUSED);
        }
        return known.hasForgotten(session.sequence())
                ? new Result.BadSequence(index, Result.BadSequence.Problem.TOO_OLD)
                : null;
    }

    private static Result repeated(ClientRecord.Memory memory, Command command) {
        return command instanceof Command.GrantLease && memory.outcome() == Outcome.CREATED
                ? new Result.Granted(memory.index(), memory.index() + memory.ahead(), true)
                : memory.outcome().repeatedAt(memory.index());
    }

    void remember(Session session, Command command, Result result, WriteBatch batch) throws RocksDBException {
        byte[] stored = db.get(key(session.client()));
        ClientRecord known = ClientRecord.decode(stored);
        if (stored != null) {
            batch.delete(age(known.latestIndex(), session.client()));
        } else {
            count++;
        }
        present.add(session.client());
        long ahead = result instanceof Result.Granted granted ? granted.number() - granted.index() : 0;
        known.put(
                session.sequence(),
                new ClientRecord.Memory(
                        result.index(), Outcome.of(result), checksum(command), session.lifetimes(), ahead));
        batch.put(key(session.client()), known.encode());
        batch.put(age(known.latestIndex(), session.client()), new byte[0]);
    }

    /** After the writes of one log entry were remembered. */
    void finish(WriteBatch batch) throws RocksDBException {
        if (!present.isEmpty()) {
            forgetOldest(batch);
            batch.put(COUNT, ByteBuffer.allocate(Long.BYTES).putLong(count).array());
            present.clear();
        }
    }

    private void forgetOldest(WriteBatch batch) throws RocksDBException {
        if (count <= max) {
            return;
        }
        try (RocksIterator silent = db.newIterator()) {
            silent.seek(Spaces.numbered(Spaces.SESSION_AGE, oldest, new byte[0]));
            for (; count > max && silent.isValid() && silent.key()[0] == Spaces.SESSION_AGE; silent.next()) {
                byte[] age = silent.key();
                oldest = ByteBuffer.wrap(age).getLong(1);
                byte[] client = Arrays.copyOfRange(age, 1 + Long.BYTES, age.length);
                if (!present.contains(new String(client, UTF_8))) {
                    retire(client, batch);
                    batch.delete(age);
                    batch.delete(Spaces.prefixed(Spaces.SESSION, client));
                    count--;
                }
            }
            silent.status();
        }
    }

    private void retire(byte[] client, WriteBatch batch) throws RocksDBException {
        LogTime now = time.get();
        if (now != null) {
            ClientRecord known = ClientRecord.decode(former.get(client));
            known.putAll(ClientRecord.decode(db.get(Spaces.prefixed(Spaces.SESSION, client))));
            former.put(client, known.encode(), now.millis(), batch);
        }
    }

    void expire(long nowMillis, WriteBatch batch) throws RocksDBException {
        former.expire(nowMillis, batch);
    }

    /** When the next former client is forgotten, {@link Change#NEVER} when there is none. Any thread. */
    public long nextExpiryMillis() throws RocksDBException {
        return former.deadlines.next();
    }

    /** After the entry's batch has been written. */
    public void written() throws RocksDBException {
        former.deadlines.written();
    }

    private static byte[] key(String client) {
        return Spaces.prefixed(Spaces.SESSION, client.getBytes(UTF_8));
    }

    private static byte[] age(long index, String client) {
        return Spaces.numbered(Spaces.SESSION_AGE, index, client.getBytes(UTF_8));
    }

    private static long checksum(Command command) {
        CRC32C sum = new CRC32C();
        sum.update(CommandCodec.encode(requested(command)));
        return sum.getValue();
    }

    /** What the client asked for, without what each attempt computes anew: times, and the proposer's limits. */
    private static Command requested(Command command) {
        if (command instanceof Command.Write write) {
            return new Command.Write(
                    write.changes().stream().map(Sessions::timeless).toList(), write.conditions(), null);
        }
        if (command instanceof Command.Txn txn) {
            Transaction asked = txn.transaction();
            return new Command.Txn(
                    new Transaction(asked.compares(), timeless(asked.success()), timeless(asked.failure())), 0, null);
        }
        return command instanceof Command.GrantLease grant
                ? new Command.GrantLease(grant.ttlMillis(), 0, "", 0, 0, null)
                : command;
    }

    private static List<Transaction.Operation> timeless(List<Transaction.Operation> operations) {
        return operations.stream()
                .map(operation -> new Transaction.Operation(operation.kind(), timeless(operation.change())))
                .toList();
    }

    private static Change timeless(Change change) {
        return new Change(change.key(), change.value(), Change.NEVER, change.lease(), change.attributes());
    }
}
