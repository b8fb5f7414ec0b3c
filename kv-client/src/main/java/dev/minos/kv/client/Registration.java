package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientLog;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A key that exists while its owner lives, such as a service's entry in a registry. It is attached to a lease that the client
 * keeps alive. When the lease is lost or a renewal finds the key absent, the client writes the key again as soon as it can.
 * Any thread.
 */
public final class Registration implements AutoCloseable {
    private static final long LONGEST_PAUSE_MILLIS = 1000;

    private final ClientContext context;
    private final Bytes key;
    private final Bytes value;
    private final Duration ttl;
    private @Nullable SharedLease lease;
    private volatile boolean isClosed;

    Registration(ClientContext context, Bytes key, Bytes value, Duration ttl) {
        this.context = context;
        this.key = key;
        this.value = value;
        this.ttl = ttl;
    }

    /** Writes the key with a new lease. */
    CompletableFuture<?> write(AsyncKvClient client) {
        Write put = Write.put(key, value);
        return client.holdLease(ttl, key)
                .thenCompose(granted -> client.write(put.withLease(granted.id()))
                        .whenComplete((written, failure) -> {
                            if (failure != null || !hold(granted)) {
                                granted.renewal().giveUp();
                            }
                        }));
    }

    private synchronized boolean hold(SharedLease granted) {
        if (isClosed) {
            return false;
        }
        lease = granted;
        granted.renewal().requireToo(() -> context.leases.read(key).thenApply(Optional::isPresent));
        granted.lost().thenRun(this::restoreSoon);
        return true;
    }

    /** Pauses with jitter, because one outage ends the leases of all clients. */
    private void restoreSoon() {
        context.threads.after(Duration.ofMillis(ThreadLocalRandom.current().nextLong(LONGEST_PAUSE_MILLIS)), () -> {
            if (isClosed || context.isClosed()) {
                return;
            }
            write(new AsyncKvClient(context, AsyncKvClient.Mode.QUEUE)).whenComplete((written, failure) -> {
                if (failure == null) {
                    ClientLog.info("registered " + key + " again");
                } else {
                    ClientLog.warn("could not register " + key + " again: " + failure.getMessage());
                    restoreSoon();
                }
            });
        });
    }

    /** Whether the key's lease has been confirmed for this moment; as {@link Lease#isHeld}. */
    public synchronized boolean isRegistered() {
        return lease != null && lease.isHeld();
    }

    /** Removes the key for good. If no node can be reached this returns after a few seconds, and the key expires. */
    @Override
    public void close() {
        SharedLease last;
        synchronized (this) {
            isClosed = true;
            last = lease;
        }
        if (last != null) {
            last.close();
        }
    }
}
