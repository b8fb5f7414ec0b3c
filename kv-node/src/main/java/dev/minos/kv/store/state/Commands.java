package dev.minos.kv.store.state;

import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.CommandVisitor;
import dev.minos.kv.store.Condition;
import dev.minos.kv.store.Event;
import dev.minos.kv.store.LeaseState;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Result.Rejected.Reason;
import dev.minos.kv.store.Session;
import dev.minos.kv.store.txn.Evaluation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Decides what the command of a log entry does, and puts its changes into one batch. The applying thread alone. */
public final class Commands {
    /** Values that a result may carry to the proposer; larger ones stay on disk until there is memory to send them. */
    private static final int INLINE_BYTES = 16 << 10;
    /** Values that the refused writes of one entry may carry together. */
    private static final int REFUSED_BYTES = 1 << 20;

    private final RocksDB db;
    private final Keys keys;
    private final Sessions sessions;
    private final Leases leases;
    private final Quota quota;
    private final Receipts receipts;
    private final Locks locks;
    /** The size of the values that refused writes of the entry being applied have met. */
    private long refusedBytes;
    /** Whether the entry being applied may have several transactions. */
    private boolean isShared;

    public Commands(
            RocksDB db, Keys keys, Sessions sessions, Leases leases, Quota quota, Receipts receipts, Locks locks) {
        this.locks = locks;
        this.db = db;
        this.keys = keys;
        this.sessions = sessions;
        this.leases = leases;
        this.quota = quota;
        this.receipts = receipts;
    }

    public Result apply(long index, Command command, WriteBatch batch) throws RocksDBException {
        refusedBytes = 0;
        isShared = command instanceof Command.Shared;
        Result result = once(new Event.Cursor(index, 0), command, batch);
        keys.finish(batch);
        sessions.finish(batch);
        receipts.finish(batch);
        return result;
    }

    private Result each(long index, List<? extends Command> commands, WriteBatch batch) throws RocksDBException {
        List<Result> results = new ArrayList<>();
        int ordinal = 0;
        for (Command command : commands) {
            results.add(once(new Event.Cursor(index, ordinal), command, batch));
            if (command instanceof Command.Write write) {
                ordinal += write.changes().size();
            } else if (command instanceof Command.Txn txn) {
                ordinal += txn.transaction().success().size()
                        + txn.transaction().failure().size();
            } else {
                ordinal = Math.max(ordinal, keys.nextOrdinal(index));
            }
        }
        return new Result.Each(index, results);
    }

    /** @param first where the command's first change stands */
    private Result once(Event.Cursor first, Command command, WriteBatch batch) throws RocksDBException {
        Session session = command.session();
        Result known = session == null ? null : sessions.recall(first.index(), session, command);
        if (known != null) {
            return completed(known);
        }
        Result result = command.accept(new Execution(first, batch));
        if (session != null) {
            sessions.remember(session, command, result, batch);
        }
        return result;
    }

    /** See {@link Sessions#beforeLog}. Any thread. */
    public @Nullable Result beforeLog(long index, Command command) throws RocksDBException {
        Session session = command.session();
        Result known = session == null ? null : sessions.beforeLog(index, session, command);
        return known == null ? null : completed(known);
    }

    private Result completed(Result known) throws RocksDBException {
        return known instanceof Result.Deleted
                ? new Result.Deleted(known.index(), receipts.count(known.index()), true)
                : known;
    }

    /** Applies one command, whose first change stands at {@code first}. */
    private final class Execution implements CommandVisitor<Result, RocksDBException> {
        private final Event.Cursor first;
        private final long index;
        private final WriteBatch batch;

        Execution(Event.Cursor first, WriteBatch batch) {
            this.first = first;
            this.index = first.index();
            this.batch = batch;
        }

        @Override
        public Result write(Command.Write write) throws RocksDBException {
            return Commands.this.write(first, write, batch);
        }

        @Override
        public Result together(Command.Together together) throws RocksDBException {
            return each(index, together.writes(), batch);
        }

        @Override
        public Result shared(Command.Shared shared) throws RocksDBException {
            return each(index, shared.commands(), batch);
        }

        @Override
        public Result txn(Command.Txn txn) throws RocksDBException {
            return transact(first, txn, batch);
        }

        @Override
        public Result deletePrefix(Command.DeletePrefix delete) throws RocksDBException {
            return Commands.this.deletePrefix(index, delete, batch);
        }

        @Override
        public Result grantLease(Command.GrantLease grant) throws RocksDBException {
            return grant(index, grant, batch);
        }

        @Override
        public Result keepAlive(Command.KeepAlive keepAlive) throws RocksDBException {
            return Commands.this.keepAlive(index, keepAlive, batch);
        }

        @Override
        public Result grace(Command.Grace grace) throws RocksDBException {
            return Commands.this.grace(index, grace, batch);
        }

        @Override
        public Result revokeLease(Command.RevokeLease revoke) throws RocksDBException {
            return revoke(first, revoke, batch);
        }

        @Override
        public Result consul(Command.Consul consul) throws RocksDBException {
            return locks.apply(first, consul.request(), batch);
        }

        @Override
        public Result setQuota(Command.SetQuota limit) throws RocksDBException {
            quota.set(limit.bytes());
            return new Result.Done(index, false, false);
        }

        @Override
        public Result expire(Command.Expire expire) throws RocksDBException {
            sessions.expire(expire.nowMillis(), batch);
            if (!keys.expire(index, expire.nowMillis(), batch)) {
                locks.expire(index, expire.nowMillis(), batch);
            }
            return new Result.Done(index, false, false);
        }

        @Override
        public Result setMeta(Command.SetMeta meta) throws RocksDBException {
            return Commands.this.setMeta(index, meta, batch);
        }

        @Override
        public Result barrier(Command.Barrier barrier) {
            return new Result.Done(index, false, false);
        }
    }

    private Result write(Event.Cursor first, Command.Write write, WriteBatch batch) throws RocksDBException {
        long index = first.index();
        byte[] key = write.changes().get(0).key();
        Head actual = keys.head(key);
        for (Condition condition : write.conditions()) {
            if (!keys.holds(key, condition)) {
                return refuse(index, key, actual);
            }
        }
        Reason obstacle = keys.obstacle(write.changes());
        if (obstacle != null) {
            return new Result.Rejected(index, obstacle, false);
        }
        int ordinal = first.ordinal();
        for (Change change : write.changes()) {
            Head before = ordinal == first.ordinal() ? actual : keys.head(change.key());
            keys.change(new Event.Cursor(index, ordinal++), change, before, Event.Kind.DELETE, batch);
        }
        return new Result.Done(index, actual != null, false);
    }

    /** Beyond {@link #REFUSED_BYTES}, the proposer reads the value itself. */
    private Result refuse(long index, byte[] key, @Nullable Head actual) {
        if (actual == null) {
            return new Result.Refused(index, null, false);
        }
        boolean isFirst = refusedBytes == 0;
        refusedBytes += actual.valueBytes();
        return new Result.Refused(
                index, isFirst || refusedBytes <= REFUSED_BYTES ? keys.get(key) : actual.withoutValue(), false);
    }

    private Result transact(Event.Cursor first, Command.Txn txn, WriteBatch batch) throws RocksDBException {
        long index = first.index();
        Evaluation evaluation = new Evaluation(txn.transaction(), keys, index, txn.maxValueBytes());
        List<Change> changes = evaluation.rejection() != null ? List.of() : evaluation.changes();
        Reason obstacle = evaluation.rejection() != null ? evaluation.rejection() : keys.obstacle(changes);
        if (obstacle != null) {
            return new Result.Rejected(index, obstacle, false);
        }
        keys.changeAll(first, changes, batch);
        boolean inline = evaluation.readBytes() <= INLINE_BYTES;
        if (!inline || txn.session() != null) {
            receipts.keepResults(
                    isShared ? Receipts.key(index, txn) : Receipts.key(index), evaluation.results(), batch);
        }
        return new Result.Transacted(index, evaluation.succeeded(), inline ? evaluation.results() : null, false);
    }

    private Result deletePrefix(long index, Command.DeletePrefix delete, WriteBatch batch) throws RocksDBException {
        long count = keys.deletePrefix(index, delete.prefix(), batch);
        if (delete.session() != null) {
            receipts.keepCount(index, count, batch);
        }
        return new Result.Deleted(index, count, false);
    }

    private Result grant(long index, Command.GrantLease grant, WriteBatch batch) throws RocksDBException {
        if (!quota.allows(Quota.LEASE_BYTES)) {
            return new Result.Rejected(index, Reason.QUOTA_EXCEEDED, false);
        }
        long number = leases.nextNumber(index, batch);
        long id = LeaseState.id(number, grant.group(), grant.groups());
        leases.grant(
                new LeaseState(id, grant.ttlMillis(), grant.nowMillis() + grant.ttlMillis(), 0, grant.owner()), batch);
        return new Result.Granted(index, number, false);
    }

    private Result keepAlive(long index, Command.KeepAlive keepAlive, WriteBatch batch) throws RocksDBException {
        LeaseState lease = leases.current(keepAlive.lease());
        if (lease == null) {
            return new Result.Rejected(index, Reason.LEASE_NOT_FOUND, false);
        }
        leases.keepAlive(lease, keepAlive.nowMillis(), batch);
        return new Result.KeptAlive(index, lease.ttlMillis());
    }

    private Result grace(long index, Command.Grace grace, WriteBatch batch) throws RocksDBException {
        LeaseState lease = leases.current(grace.lease());
        if (lease != null) {
            leases.giveGrace(lease, grace.fromMillis(), batch);
        }
        return new Result.Done(index, lease != null, false);
    }

    private Result revoke(Event.Cursor first, Command.RevokeLease revoke, WriteBatch batch) throws RocksDBException {
        LeaseState lease = leases.current(revoke.lease());
        if (lease != null) {
            keys.endLease(first, lease, Event.Kind.DELETE, batch);
        }
        return new Result.Done(first.index(), lease != null, false);
    }

    private Result setMeta(long index, Command.SetMeta meta, WriteBatch batch) throws RocksDBException {
        byte[] key = Spaces.cluster(meta.name());
        boolean existed = db.get(key) != null;
        if (!existed) {
            batch.put(key, meta.value());
        }
        return new Result.Done(index, existed, false);
    }
}
