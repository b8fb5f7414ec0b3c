package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The leases that a client holds, and the requests that renew and release them. Any thread. */
final class Leases {
    private final AsyncKvClient client;
    private final ClientThreads threads;
    private final Set<Renewal> held = ConcurrentHashMap.newKeySet();
    private boolean closed;

    Leases(AsyncKvClient client, ClientThreads threads) {
        this.threads = threads;
        this.client = client;
    }

    CompletableFuture<Optional<Lease>> acquire(AsyncKvClient caller, Bytes key, Bytes value, Duration ttl) {
        // From before the request left: the leader cannot have begun to count before that.
        Lease.Moment began = Lease.Moment.now();
        return caller.write(Write.put(key, value).ifAbsent().expiringAfter(ttl)).thenCompose(result -> {
            if (!(result instanceof WriteResult.Done done)) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            Renewal.Requests requests = new KeyRequests(Write.put(key, value).expiringAfter(ttl), done.version());
            return hold(ttl, requests, began)
                    .thenApply(renewal -> Optional.of(new Lease(key, done.version(), renewal)));
        });
    }

    CompletableFuture<SharedLease> grant(AsyncKvClient caller, Duration ttl, @Nullable Bytes key) {
        Lease.Moment began = Lease.Moment.now();
        return caller.grantLease(ttl, key)
                .thenCompose(id -> hold(ttl, new SharedRequests(id, key), began)
                        .thenApply(renewal -> new SharedLease(id, renewal)));
    }

    private CompletableFuture<Renewal> hold(Duration ttl, Renewal.Requests requests, Lease.Moment began) {
        Renewal renewal = new Renewal(ttl, requests, threads, held::remove);
        // The answer may have come after the time was over, and another may hold the key by now.
        if (began.isOver(ttl)) {
            return givenBack(renewal, "the lease expired before the response arrived");
        }
        if (!register(renewal)) {
            return givenBack(renewal, "the client was closed");
        }
        renewal.confirm(began);
        return CompletableFuture.completedFuture(renewal);
    }

    private static CompletableFuture<Renewal> givenBack(Renewal renewal, String why) {
        return renewal.giveUp().handle((released, unanswered) -> {
            throw new UnavailableException(why + "; it is released");
        });
    }

    /** Whether it will be given up when the client is closed. */
    private synchronized boolean register(Renewal renewal) {
        return !closed && held.add(renewal);
    }

    /** Where the leader is silent, there is time to ask the next one. */
    private static Duration attempt(Duration patience) {
        return patience.dividedBy(2);
    }

    /** For a {@link Lease}: the key is written again, on condition that it has not changed. */
    private final class KeyRequests implements Renewal.Requests {
        private final Write put;
        private volatile long version;

        KeyRequests(Write put, long version) {
            this.put = put;
            this.version = version;
        }

        @Override
        public CompletableFuture<Boolean> extend(Duration patience) {
            // The write is retried until it gets a response or the lease ends, so the version is known for certain.
            return client.write(put.ifVersion(version), patience, attempt(patience))
                    .thenApply(result -> {
                        if (result instanceof WriteResult.Done done) {
                            version = done.version();
                        }
                        return result.isDone();
                    });
        }

        @Override
        public CompletableFuture<?> release(Duration patience) {
            return client.write(Write.delete(put.key()).ifVersion(version), patience, attempt(patience));
        }

        @Override
        public String name() {
            return "the lease of " + put.key();
        }
    }

    /** For a {@link SharedLease}. */
    private final class SharedRequests implements Renewal.Requests {
        private final long id;
        private final @Nullable Bytes key;

        SharedRequests(long id, @Nullable Bytes key) {
            this.id = id;
            this.key = key;
        }

        @Override
        public CompletableFuture<Boolean> extend(Duration patience) {
            return client.send(Mutation.keepAlive(id, key), patience, attempt(patience))
                    .thenApply(answer -> answer.status() == 200);
        }

        @Override
        public CompletableFuture<?> release(Duration patience) {
            return client.send(Mutation.revoke(id, key), patience, attempt(patience));
        }

        @Override
        public String name() {
            return "lease " + id + (key == null ? "" : " of " + key);
        }
    }

    /** Reads a key for a renewal, and so without waiting behind other calls. */
    CompletableFuture<Optional<Entry>> read(Bytes key) {
        return client.get(key, Level.CONSISTENT);
    }

    /** Gives up what is still held. */
    void close() {
        synchronized (this) {
            closed = true;
        }
        Renewal.await(CompletableFuture.allOf(held.stream().map(Renewal::giveUp).toArray(CompletableFuture<?>[]::new)));
    }
}
