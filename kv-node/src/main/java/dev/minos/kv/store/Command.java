package dev.minos.kv.store;

import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Operation;
import dev.minos.kv.store.consul.Request;
import dev.minos.kv.store.txn.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operation of a log entry on the store. The bytes of a command are what the log holds: see {@link CommandCodec}.
 * What differs between the kinds has no default, here or in {@link CommandVisitor}, so the compiler asks for each part of a
 * new kind.
 */
public sealed interface Command {
    /** Returns the oldest log format that can express this command. It is proposed only once every member reads that. */
    int format();

    /**
     * Returns the keys and prefixes that this command names, which a token must cover. The keys of a lease are not among
     * them. A command that only a node may propose names the empty prefix.
     */
    List<byte[]> keys();

    /** Returns with which others this command may share a log entry, if entries may have this format. */
    Sharing sharing(int logFormat);

    <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X;

    /** Where it is not null, the command takes effect once however often it is sent. */
    default @Nullable Session session() {
        return null;
    }

    /** Returns the lease whose keys this command prolongs or deletes, or {@link Change#NO_LEASE}. */
    default long lease() {
        return Change.NO_LEASE;
    }

    /** Returns whether a client extends its lease or session with this command. */
    default boolean isRenewal() {
        return false;
    }

    /**
     * All changes or none, of different keys. The conditions concern the key of the first change; where one does not
     * hold nothing happens.
     *
     * @param session where it is given, the write happens once however often it is sent
     */
    record Write(
            List<Change> changes,
            List<Condition> conditions,
            @Nullable Session session) implements Command {
        public Write {
            changes = List.copyOf(changes);
            conditions = List.copyOf(conditions);
            if (changes.isEmpty()) {
                throw new IllegalArgumentException("a write without changes");
            }
        }

        @Override
        public int format() {
            return changes.stream().mapToInt(Change::format).max().orElseThrow();
        }

        @Override
        public List<byte[]> keys() {
            return changes.stream().map(Change::key).toList();
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NAMED_KEYS;
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.write(this);
        }
    }

    /**
     * Concurrent writes that share a log entry (group commit). Each is decided by itself, as if it were alone: no two
     * have a key or a client in common.
     */
    record Together(List<Write> writes) implements Command {
        public Together {
            writes = List.copyOf(writes);
        }

        @Override
        public int format() {
            return writes.stream().mapToInt(Write::format).max().orElse(1);
        }

        @Override
        public List<byte[]> keys() {
            return List.of(new byte[0]);
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NEVER;
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.together(this);
        }
    }

    /**
     * As {@link Together}, for commands with the same {@link Sharing}. No two name the same key, even to compare or read it,
     * end the same lease, or have the same client.
     */
    record Shared(List<Command> commands) implements Command {

        public Shared {
            commands = List.copyOf(commands);
        }

        @Override
        public int format() {
            return commands.stream().anyMatch(command -> command.sharing(4) == Sharing.ALONE) ? 5 : 4;
        }

        @Override
        public List<byte[]> keys() {
            return List.of(new byte[0]);
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NEVER;
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.shared(this);
        }
    }

    /**
     * A transaction over several keys, all or nothing.
     *
     * @param maxValueBytes the proposer's limit for a value, so that all replicas reject the same appends
     */
    record Txn(
            Transaction transaction,
            int maxValueBytes,
            @Nullable Session session) implements Command {
        @Override
        public int format() {
            return transaction.changes().stream().mapToInt(Change::format).reduce(2, Math::max);
        }

        @Override
        public List<byte[]> keys() {
            return transaction.keys();
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NAMED_KEYS.since(4, logFormat);
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.txn(this);
        }
    }

    /** Removes every key that begins with a prefix. */
    record DeletePrefix(byte[] prefix, @Nullable Session session) implements Command {
        @Override
        public int format() {
            return 2;
        }

        @Override
        public List<byte[]> keys() {
            return List.of(prefix);
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.ALONE;
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.deletePrefix(this);
        }
    }

    /**
     * Creates a lease. Its id is {@link LeaseState#id(long, int, int)} of the number in its {@link Result.Granted}.
     *
     * @param nowMillis by the clock of the log
     * @param owner the name of the token that requested it; empty where there are no tokens
     */
    record GrantLease(
            long ttlMillis,
            long nowMillis,
            String owner,
            int group,
            int groups,
            @Nullable Session session) implements Command {
        @Override
        public int format() {
            return 2;
        }

        @Override
        public List<byte[]> keys() {
            return List.of();
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NAMED_KEYS.since(5, logFormat);
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.grantLease(this);
        }
    }

    /** Lets a lease last for its time to live from now on, if it still exists. */
    record KeepAlive(long lease, long nowMillis) implements Command {
        @Override
        public boolean isRenewal() {
            return true;
        }

        @Override
        public int format() {
            return 2;
        }

        @Override
        public List<byte[]> keys() {
            return List.of();
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NAMED_KEYS.since(4, logFormat);
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.keepAlive(this);
        }
    }

    /** A keep-alive by a new leader, on behalf of a holder that may have been unable to reach one. */
    record Grace(long lease, long fromMillis) implements Command {
        @Override
        public int format() {
            return 2;
        }

        @Override
        public List<byte[]> keys() {
            return List.of(new byte[0]);
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NEVER;
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.grace(this);
        }
    }

    /** Removes a lease and the keys that are attached to it. */
    record RevokeLease(long lease, @Nullable Session session) implements Command {
        @Override
        public int format() {
            return 2;
        }

        @Override
        public List<byte[]> keys() {
            return List.of();
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.REVOCATIONS.since(5, logFormat);
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.revokeLease(this);
        }
    }

    /** A write of Consul's API. */
    record Consul(Request request) implements Command {
        /** Returns the operations of a transaction, and none for a request about a session. */
        public List<Operation> operations() {
            return request instanceof Request.Transact transaction ? transaction.operations() : List.of();
        }

        /** Returns the operation of a plain put or delete, and null for any other request. */
        public @Nullable Operation unconditional() {
            if (operations().size() != 1) {
                return null;
            }
            Operation only = operations().get(0);
            return only.verb() == Operation.Verb.SET || only.verb() == Operation.Verb.DELETE ? only : null;
        }

        @Override
        public long lease() {
            if (request instanceof Request.Renew renew) {
                return LockSession.lease(renew.id());
            }
            return request instanceof Request.Destroy destroy ? LockSession.lease(destroy.id()) : Change.NO_LEASE;
        }

        @Override
        public boolean isRenewal() {
            return request instanceof Request.Renew;
        }

        @Override
        public int format() {
            return 3;
        }

        @Override
        public List<byte[]> keys() {
            return operations().stream().map(Operation::key).toList();
        }

        @Override
        public Sharing sharing(int logFormat) {
            if (unconditional() != null) {
                return Sharing.CONSUL_PUTS;
            }
            if (request instanceof Request.Destroy) {
                return Sharing.SESSION_ENDS.since(5, logFormat);
            }
            // The values that a transaction reads stay in memory until its entry is answered.
            boolean isBounded =
                    operations().stream().map(Operation::verb).allMatch(verb -> verb.writes() && !verb.isOnTree());
            return isBounded
                    ? Sharing.NAMED_KEYS.since(request instanceof Request.Renew ? 4 : 5, logFormat)
                    : Sharing.ALONE;
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.consul(this);
        }
    }

    /** Sets the most that keys, values and leases may take together from here on; 0 for no limit. */
    record SetQuota(long bytes) implements Command {
        @Override
        public int format() {
            return 2;
        }

        @Override
        public List<byte[]> keys() {
            return List.of(new byte[0]);
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NEVER;
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.setQuota(this);
        }
    }

    /** Removes keys and leases that have expired at this time, about 1,000 keys of each kind at most. */
    record Expire(long nowMillis) implements Command {
        @Override
        public int format() {
            return 1;
        }

        @Override
        public List<byte[]> keys() {
            return List.of(new byte[0]);
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NEVER;
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.expire(this);
        }
    }

    /** Records a fact about the cluster, for {@link Store#meta}. The first value for a name stays. */
    record SetMeta(String name, byte[] value) implements Command {
        @Override
        public int format() {
            return 2;
        }

        @Override
        public List<byte[]> keys() {
            return List.of(new byte[0]);
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NEVER;
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.setMeta(this);
        }
    }

    /** Changes nothing. Once it is applied, everything acknowledged before it was proposed is applied too. */
    record Barrier() implements Command {
        @Override
        public int format() {
            return 1;
        }

        @Override
        public List<byte[]> keys() {
            return List.of(new byte[0]);
        }

        @Override
        public Sharing sharing(int logFormat) {
            return Sharing.NEVER;
        }

        @Override
        public <R, X extends Exception> R accept(CommandVisitor<R, X> visitor) throws X {
            return visitor.barrier(this);
        }
    }
}
