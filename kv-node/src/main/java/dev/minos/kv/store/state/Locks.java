package dev.minos.kv.store.state;

import dev.minos.kv.store.Attributes;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Entry;
import dev.minos.kv.store.Event;
import dev.minos.kv.store.LeaseState;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.consul.Answer;
import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Request;
import dev.minos.kv.store.consul.Trial;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Applies the requests of Consul's API, and ends its sessions. The applying thread alone, except for {@link
 * #nextExpiryMillis}.
 */
public final class Locks {
    static final byte[] INDEX = {Spaces.META, 'l'};
    /** Part of the log's meaning: it must not change. */
    private static final int EXPIRED_AT_ONCE = 1000;

    private final RocksDB db;
    private final Keys keys;
    private final Leases leases;
    private final Quota quota;
    private final Expiries delays;
    private final LockDelays running;

    /** The sessions that the entry being applied has created. */
    private int created;

    public Locks(RocksDB db, Keys keys, Leases leases, Quota quota, LockDelays running) {
        this.running = running;
        this.db = db;
        this.keys = keys;
        this.leases = leases;
        this.quota = quota;
        this.delays = new Expiries(db, Spaces.LOCK_DELAY_EXPIRY);
    }

    Result apply(Event.Cursor first, Request request, WriteBatch batch) throws RocksDBException {
        long index = first.index();
        if (request instanceof Request.Create create) {
            return create(index, create, batch);
        }
        try (View before = new View(db)) {
            if (request instanceof Request.Transact transaction) {
                return commit(first, new Trial(transaction, before, index), batch);
            }
            LockSession session = before.session(
                    request instanceof Request.Renew renew ? renew.id() : ((Request.Destroy) request).id());
            if (session != null) {
                LeaseState lease = Objects.requireNonNull(leases.current(LockSession.lease(session.id())));
                if (request instanceof Request.Renew) {
                    leases.keepAlive(lease, request.nowMillis(), batch);
                } else {
                    end(first, lease, request.nowMillis(), Event.Kind.DELETE, batch);
                }
            }
            return new Result.Consul(index, Answer.of(session));
        }
    }

    private Result commit(Event.Cursor first, Trial trial, WriteBatch batch) throws RocksDBException {
        long index = first.index();
        List<Change> changes = trial.changes();
        Result.Rejected.Reason obstacle =
                trial.isTooLarge() ? Result.Rejected.Reason.TRANSACTION_TOO_LARGE : keys.obstacle(changes);
        if (obstacle != null) {
            return new Result.Rejected(index, obstacle, false);
        }
        keys.changeAll(first, changes, batch);
        for (Change change : changes) {
            if (change.attributes() != null && change.attributes().session() != null) {
                running.end(change.key());
            }
        }
        return new Result.Consul(index, trial.answer());
    }

    private Result create(long index, Request.Create create, WriteBatch batch) throws RocksDBException {
        if (!quota.allows(Quota.LEASE_BYTES)) {
            return new Result.Rejected(index, Result.Rejected.Reason.QUOTA_EXCEEDED, false);
        }
        LockSession session = new LockSession(LockSession.id(create.random(), index, created++), create.terms());
        long lease = LockSession.lease(session.id());
        long expires = create.nowMillis() + create.leaseMillis();
        leases.grant(
                new LeaseState(
                        lease, create.leaseMillis(), expires, 0, create.terms().owner()),
                batch);
        batch.put(Spaces.numbered(Spaces.LOCK_SESSION, lease), ConsulFields.encode(session));
        batch.put(INDEX, bytes(index));
        return new Result.Consul(index, Answer.of(session));
    }

    /**
     * Forgets lock delays that are over, and ends sessions that are overdue. It reads keys as they were before the entry,
     * so the entry must have changed none.
     */
    void expire(long index, long nowMillis, WriteBatch batch) throws RocksDBException {
        for (byte[] key : delays.due(nowMillis, EXPIRED_AT_ONCE)) {
            forgetDelay(key, batch);
        }
        Event.Cursor next = new Event.Cursor(index, 0);
        int weight = 0;
        for (LeaseState lease : leases.due(nowMillis, EXPIRED_AT_ONCE)) {
            if (LockSession.isSessionLease(lease.id()) && weight < EXPIRED_AT_ONCE) {
                next = end(next, lease, nowMillis, Event.Kind.EXPIRE, batch);
                weight += lease.keys();
            }
        }
    }

    /** Returns where the next event stands. */
    private Event.Cursor end(Event.Cursor first, LeaseState lease, long nowMillis, Event.Kind gone, WriteBatch batch)
            throws RocksDBException {
        byte[] at = Spaces.numbered(Spaces.LOCK_SESSION, lease.id());
        LockSession session = ConsulFields.session(db.get(at));
        int ordinal = first.ordinal();
        for (byte[] key : leases.keys(lease.id(), any -> true, Long.MAX_VALUE)) {
            Change change = session.terms().deletes() ? Change.delete(key) : released(key);
            keys.change(new Event.Cursor(first.index(), ordinal++), change, keys.head(key), gone, batch);
            if (session.lockDelayMillis() > 0) {
                long until = nowMillis + session.lockDelayMillis();
                forgetDelay(key, batch);
                batch.put(Spaces.prefixed(Spaces.LOCK_DELAY, key), bytes(until));
                delays.add(until, key, batch);
                running.start(key, session.lockDelayMillis());
            }
        }
        leases.remove(lease, batch);
        batch.delete(at);
        batch.put(INDEX, bytes(first.index()));
        return new Event.Cursor(first.index(), ordinal);
    }

    private Change released(byte[] key) {
        Entry entry = Objects.requireNonNull(keys.get(key), "a locked key");
        return new Change(
                key,
                entry.value(),
                entry.expiresMillis(),
                entry.lease(),
                Attributes.of(entry).unlocked());
    }

    private void forgetDelay(byte[] key, WriteBatch batch) throws RocksDBException {
        byte[] at = Spaces.prefixed(Spaces.LOCK_DELAY, key);
        byte[] until = db.get(at);
        if (until != null) {
            batch.delete(at);
            delays.remove(ByteBuffer.wrap(until).getLong(), key, batch);
        }
    }

    /** When the next lock delay is over, {@link Change#NEVER} when there is none. */
    public long nextExpiryMillis() throws RocksDBException {
        return delays.next();
    }

    /** After the entry's batch has been written. */
    public void written() throws RocksDBException {
        created = 0;
        delays.written();
    }

    private static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
}
