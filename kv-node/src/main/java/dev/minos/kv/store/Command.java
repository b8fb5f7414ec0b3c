package dev.minos.kv.store;

import dev.minos.kv.store.consul.Request;
import dev.minos.kv.store.txn.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operation of a log entry on the store. The bytes of a command are what the log holds: see {@link CommandCodec}.
 */
public sealed interface Command {
    /** Where it is not null, the command takes effect once however often it is sent. */
    default @Nullable Session session() {
        return null;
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
    }

    /**
     * Concurrent writes that share a log entry (group commit). Each is decided by itself, as if it were alone: no two
     * have a key or a client in common.
     */
    record Together(List<Write> writes) implements Command {
        public Together {
            writes = List.copyOf(writes);
        }
    }

    /**
     * As {@link Together}, for writes, transactions, and renewals of leases and sessions. No two name the same key, even
     * to compare or read it, or have the same client.
     */
    record Shared(List<Command> commands) implements Command {
        public Shared {
            commands = List.copyOf(commands);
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
            @Nullable Session session) implements Command {}

    /** Removes every key that begins with a prefix. */
    record DeletePrefix(byte[] prefix, @Nullable Session session) implements Command {}

    /**
     * Creates a lease. Its id is {@link LeaseState#id(long, int, int)} of the command's log index.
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
            @Nullable Session session) implements Command {}

    /** Lets a lease last for its time to live from now on, if it still exists. */
    record KeepAlive(long lease, long nowMillis) implements Command {}

    /** A keep-alive by a new leader, on behalf of a holder that may have been unable to reach one. */
    record Grace(long lease, long fromMillis) implements Command {}

    /** Removes a lease and the keys that are attached to it. */
    record RevokeLease(long lease, @Nullable Session session) implements Command {}

    /** A write of Consul's API. */
    record Consul(Request request) implements Command {}

    /** Sets the most that keys, values and leases may take together from here on; 0 for no limit. */
    record SetQuota(long bytes) implements Command {}

    /** Removes keys and leases that have expired at this time, about 1,000 keys of each kind at most. */
    record Expire(long nowMillis) implements Command {}

    /** Records a fact about the cluster, for {@link Store#meta}. The first value for a name stays. */
    record SetMeta(String name, byte[] value) implements Command {}

    /** Changes nothing. Once it is applied, everything acknowledged before it was proposed is applied too. */
    record Barrier() implements Command {}
}
