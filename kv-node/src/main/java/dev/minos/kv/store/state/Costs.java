package dev.minos.kv.store.state;

import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.CommandVisitor;
import dev.minos.kv.store.Condition;
import dev.minos.kv.store.LeaseState;
import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Operation;
import dev.minos.kv.store.consul.Request;
import dev.minos.kv.store.txn.Transaction;
import java.util.List;
import org.rocksdb.RocksDBException;

/** Estimates the work of a command in the present state, in units of one small key. Any thread. */
public record Costs(Heads heads, Leases leases) {
    private static final int BYTES_PER_UNIT = 1 << 10;

    /** Stops counting at {@code limit}. */
    public int of(Command command, int limit) throws RocksDBException {
        return (int) Math.min(command.accept(new Estimate(limit)), limit);
    }

    private final class Estimate implements CommandVisitor<Long, RocksDBException> {
        private final int limit;

        Estimate(int limit) {
            this.limit = limit;
        }

        @Override
        public Long write(Command.Write write) {
            return write.changes().stream().mapToLong(Costs::of).sum()
                    + write.conditions().stream().mapToLong(Costs::of).sum();
        }

        @Override
        public Long together(Command.Together command) {
            return 1L;
        }

        @Override
        public Long shared(Command.Shared command) {
            return 1L;
        }

        @Override
        public Long txn(Command.Txn txn) {
            Transaction transaction = txn.transaction();
            return transaction.compares().stream()
                            .mapToLong(compare -> 1 + of(compare.condition()))
                            .sum()
                    + Math.max(of(transaction.success(), limit), of(transaction.failure(), limit));
        }

        @Override
        public Long deletePrefix(Command.DeletePrefix delete) throws RocksDBException {
            return 1 + ofTree(delete.prefix(), false, limit);
        }

        @Override
        public Long grantLease(Command.GrantLease command) {
            return 1L;
        }

        @Override
        public Long keepAlive(Command.KeepAlive command) {
            return 1L;
        }

        @Override
        public Long grace(Command.Grace command) {
            return 1L;
        }

        @Override
        public Long revokeLease(Command.RevokeLease revoke) throws RocksDBException {
            return 1 + keysOf(revoke.lease());
        }

        @Override
        public Long consul(Command.Consul consul) throws RocksDBException {
            return 1 + of(consul.request(), limit);
        }

        @Override
        public Long setQuota(Command.SetQuota command) {
            return 1L;
        }

        @Override
        public Long expire(Command.Expire command) {
            return 1L;
        }

        @Override
        public Long setMeta(Command.SetMeta command) {
            return 1L;
        }

        @Override
        public Long barrier(Command.Barrier command) {
            return 1L;
        }
    }

    private long keysOf(long id) throws RocksDBException {
        LeaseState lease = leases.stored(id);
        return lease == null ? 0 : lease.keys();
    }

    private long ofTree(byte[] prefix, boolean loads, long limit) throws RocksDBException {
        long[] cost = {0};
        heads.scan(prefix, (key, head) -> {
            cost[0] += 1 + (loads ? head.valueBytes() / BYTES_PER_UNIT : 0);
            return cost[0] < limit;
        });
        return cost[0];
    }

    private long of(Request request, int limit) throws RocksDBException {
        if (!(request instanceof Request.Transact transaction)) {
            return request instanceof Request.Destroy destroy ? keysOf(LockSession.lease(destroy.id())) : 0;
        }
        long cost = 0;
        for (Operation operation : transaction.operations()) {
            boolean loads = !operation.verb().writes();
            cost += of(Change.put(operation.key(), operation.value()));
            if (operation.verb().isOnTree()) {
                cost += ofTree(operation.key(), loads, limit - cost);
            } else if (loads) {
                cost += heads.recordBytes(operation.key()) / BYTES_PER_UNIT;
            }
        }
        return cost;
    }

    private long of(List<Transaction.Operation> branch, int limit) {
        long cost = 0;
        for (int i = 0; i < branch.size() && cost < limit; i++) {
            Transaction.Operation operation = branch.get(i);
            boolean loads = operation.kind() == Transaction.Kind.GET || operation.kind() == Transaction.Kind.APPEND;
            cost += of(operation.change()) + (loads ? heads.recordBytes(operation.key()) / BYTES_PER_UNIT : 0);
        }
        return cost;
    }

    private static long of(Change change) {
        byte[] value = change.value();
        return 1L + (change.key().length + (value == null ? 0 : value.length)) / BYTES_PER_UNIT;
    }

    private static long of(Condition condition) {
        return condition instanceof Condition.ValueIs is ? is.value().length / BYTES_PER_UNIT : 0;
    }
}
