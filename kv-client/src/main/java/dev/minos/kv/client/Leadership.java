package dev.minos.kv.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * One term as the leader of an {@link Election}. A leader that is paused may continue after it has been replaced: pass
 * {@link #token} to whatever it controls, or make its writes to this store conditional on {@link #stillLeads}. Any
 * thread.
 */
public final class Leadership implements AutoCloseable {
    private final Bytes name;
    private final long token;
    private final SharedLease lease;

    Leadership(Bytes name, long token, SharedLease lease) {
        this.name = name;
        this.token = token;
        this.lease = lease;
    }

    /** The fencing token: greater than that of every earlier leader. It is the version of the election's key. */
    public long token() {
        return token;
    }

    /** A compare that holds exactly as long as this term lasts. */
    public Compare stillLeads() {
        return Compare.version(name, token);
    }

    /** The id of the term's lease; keys that are attached to it are removed when the term ends. */
    public long lease() {
        return lease.id();
    }

    /** Whether the term has been confirmed for this moment; as {@link Lease#isHeld}. */
    public boolean isLeader() {
        return lease.isHeld();
    }

    /** The time until the term can expire unless it is renewed; as {@link Lease#remaining}. */
    public Duration remaining() {
        return lease.renewal().remaining();
    }

    /** Completes when the term has ended without {@link #close}: its lease ended, or the key was changed or removed. */
    public CompletableFuture<Void> lost() {
        return lease.lost();
    }

    /** Returns this term of leadership as a lock. */
    Lease asLock() {
        return new Lease(name, token, lease.renewal());
    }

    /** Resigns, so that the next candidate need not wait for the lease to expire. */
    @Override
    public void close() {
        lease.close();
    }
}
