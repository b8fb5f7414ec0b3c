package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.Endpoints;
import dev.minos.kv.client.internal.call.Settings;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A client of a cluster of Minos' nodes.
 *
 * <pre>{@code
 * try (KvClient kv = KvClient.connect("http://127.0.0.1:8081", "http://127.0.0.1:8082")) {
 *     kv.put("greeting", "hello");
 *     kv.get("greeting").ifPresent(entry -> System.out.println(entry.value()));
 * }
 * }</pre>
 *
 * <p><b>Nodes.</b> It is given one or more nodes, sends requests to the leader, and fails over when a node does not
 * respond. It tries every address of a host name, and discovers further nodes from the responses.
 *
 * <p><b>One cluster.</b> It uses the cluster that most of its responding endpoints are in, and changes to another only
 * when all of its endpoints are in that one.
 *
 * <p><b>Retries.</b> A call is retried until its deadline. That is safe: a read changes nothing, and every write has an
 * idempotency key, by which the cluster executes it once, however often it arrives and wherever.
 *
 * <p><b>Outcomes.</b> A call that returns reports what happened; {@link WriteResult.Refused} says that a condition did
 * not hold. Every other outcome is a {@link KvException}: {@link UnavailableException} and
 * {@link RequestRefusedException} say that the write definitely failed, {@link UnknownOutcomeException} that it is
 * indeterminate.
 *
 * <p><b>Reads</b> are {@link Level#CONSISTENT} unless the client or the call says otherwise.
 *
 * <p>Thread-safe. A call runs on its caller's thread; beyond 128 at a time, callers wait in their order. An interrupted one throws
 * {@link UnknownOutcomeException} or {@link UnavailableException} with the thread's interrupt flag set again.
 */
public final class KvClient implements AutoCloseable {
    private static final int KEYS_A_PAGE = 500;

    private final ClientContext context;
    private final AsyncKvClient direct;
    private final AsyncKvClient queued;
    private volatile boolean hasSharedLeases;

    private KvClient(Builder builder) {
        Settings settings =
                new Settings(builder.endpoints, builder.token, builder.level, builder.deadline, builder.attemptTimeout);
        this.context = new ClientContext(settings, builder.tls, builder.connectTimeout);
        this.direct = new AsyncKvClient(context, AsyncKvClient.Mode.CALLER);
        this.queued = new AsyncKvClient(context, AsyncKvClient.Mode.QUEUE);
    }

    /**
     * Returns a client with the default settings.
     *
     * @param endpoints addresses of nodes, {@code http://127.0.0.1:8081} or {@code 127.0.0.1:8081}
     */
    public static KvClient connect(String... endpoints) {
        return builder(endpoints).build();
    }

    /** @param endpoints addresses of nodes, {@code https://kv1.example:8443} */
    public static Builder builder(String... endpoints) {
        return new Builder(List.of(endpoints));
    }

    /** The settings of a client. Not thread-safe. */
    public static final class Builder {
        private final List<URI> endpoints = new ArrayList<>();
        private @Nullable String token;
        private @Nullable SSLContext tls;
        private Level level = Level.CONSISTENT;
        private Duration deadline = Duration.ofSeconds(10);
        private Duration attemptTimeout = Duration.ofSeconds(3);
        private Duration connectTimeout = Duration.ofSeconds(1);

        private Builder(List<String> endpoints) {
            endpoints.forEach(text -> this.endpoints.add(Endpoints.origin(text)));
        }

        /**
         * Sets the bearer token that nodes require. It is sent to the endpoints, and to redirect targets with the same
         * scheme.
         */
        public Builder token(String secret) {
            if (secret.isBlank() || !secret.chars().allMatch(c -> c > 32 && c < 127)) {
                throw new IllegalArgumentException("a token must consist of printable ASCII characters without spaces");
            }
            token = secret;
            return this;
        }

        /** Sets the trusted authorities, and the client's own certificate if it has one, for https endpoints. */
        public Builder tls(SSLContext context) {
            tls = context;
            return this;
        }

        /** Sets the level of reads that specify none. Default: consistent. */
        public Builder level(Level usual) {
            level = usual;
            return this;
        }

        /** Sets the time limit of a call, including retries. Default: 10 s. */
        public Builder deadline(Duration time) {
            deadline = time;
            return this;
        }

        /** Sets how long to wait for one node's response before trying another. Default: 3 s. */
        public Builder attemptTimeout(Duration time) {
            attemptTimeout = time;
            return this;
        }

        /** Sets how long to wait for a connection to one node. Default: 1 s. */
        public Builder connectTimeout(Duration time) {
            connectTimeout = time;
            return this;
        }

        public KvClient build() {
            return new KvClient(this);
        }
    }

    /** Returns the asynchronous view of this client. */
    public AsyncKvClient async() {
        return queued;
    }

    ClientContext context() {
        return context;
    }

    /** Reads a key. Returns empty if it is absent. */
    public Optional<Entry> get(String key) {
        return await(direct.get(key), Call.Need.Effect.READS);
    }

    /** Reads a key at the given level. Returns empty if it is absent. */
    public Optional<Entry> get(String key, Level level) {
        return get(Bytes.of(key), level);
    }

    /** Reads a key at the given level. Returns empty if it is absent. */
    public Optional<Entry> get(Bytes key, Level level) {
        return await(direct.get(key, level), Call.Need.Effect.READS);
    }

    /** Sets a key to a text, and returns the key's new version. */
    public long put(String key, String value) {
        return await(direct.put(key, value), Call.Need.Effect.WRITES);
    }

    /** Removes a key. Returns whether it existed. */
    public boolean delete(String key) {
        return await(direct.delete(key), Call.Need.Effect.WRITES);
    }

    /** Sets a key to a text if it has the expected value. Returns whether it did. */
    public boolean compareAndSet(String key, String expected, String value) {
        return write(Write.put(key, value).ifValue(expected)).isDone();
    }

    /** Executes a write, which may have conditions, times to live and several keys. */
    public WriteResult write(Write write) {
        return await(direct.write(write), Call.Need.Effect.WRITES);
    }

    /**
     * Runs a transaction. It is executed at most once, however often it is sent. A compare that does not hold is a
     * result, not an error.
     */
    public TxnResult txn(Txn txn) {
        return await(direct.txn(txn), Call.Need.Effect.WRITES);
    }

    /** Runs a transaction that is given as the JSON body of {@code POST /txn}. */
    public TxnResult txnFromJson(Bytes json) {
        return await(direct.txnFromJson(json), Call.Need.Effect.WRITES);
    }

    /**
     * Removes every key that begins with a prefix, in one step.
     *
     * @param prefix not empty: see {@link #deleteAll}
     * @return the number of keys; -1 if a retry came so late that the cluster had dropped the number
     */
    public long deletePrefix(String prefix) {
        return await(direct.deletePrefix(Bytes.of(prefix)), Call.Need.Effect.WRITES);
    }

    /** Removes every key in one step, and returns their number as {@link #deletePrefix} does. */
    public long deleteAll() {
        return await(direct.deleteAll(), Call.Need.Effect.WRITES);
    }

    /**
     * Returns a page of keys in the order of their bytes, from one snapshot.
     *
     * @param after the key after which the page begins; null for the first page
     * @param limit from 1 to 1000
     */
    public Page page(Bytes prefix, @Nullable Bytes after, int limit, Level level) {
        return await(direct.page(prefix, after, limit, level), Call.Need.Effect.READS);
    }

    /** Returns all keys with a prefix, fetched in pages during iteration; each page is a separate snapshot. */
    public Iterable<Entry> list(String prefix) {
        return list(Bytes.of(prefix), context.settings.level());
    }

    /** Returns all keys with a prefix, fetched in pages during iteration; each page is a separate snapshot. */
    public Iterable<Entry> list(Bytes prefix, Level level) {
        return () -> new Iterator<>() {
            private Page page = page(prefix, null, KEYS_A_PAGE, level);
            private int at;

            @Override
            public boolean hasNext() {
                if (at == page.entries().size() && page.more()) {
                    Bytes last = page.entries().get(at - 1).key();
                    page = page(prefix, last, KEYS_A_PAGE, level);
                    at = 0;
                }
                return at < page.entries().size();
            }

            @Override
            public Entry next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return page.entries().get(at++);
            }
        };
    }

    /** Watches the keys with a prefix. Every write that follows this call's return is delivered. */
    public Watch watch(String prefix) {
        return watch(Bytes.of(prefix), null);
    }

    /**
     * Watches the keys with a prefix.
     *
     * @param cursor where to resume, from {@link Watch#bookmark}, {@link Watch#cursor} or an {@link Event}; null to
     *     start now
     */
    public Watch watch(Bytes prefix, @Nullable String cursor) {
        Watch watch = new Watch(context, prefix, key -> true, cursor, new ListedPages());
        watch.begin();
        return watch;
    }

    /** Watches exactly one key, as {@link #watch(String)} does a prefix. */
    public Watch watchKey(String key) {
        return watchKey(Bytes.of(key), null);
    }

    /** Watches exactly one key, as {@link #watch(Bytes, String)} does a prefix. */
    public Watch watchKey(Bytes key, @Nullable String cursor) {
        Watch watch = new Watch(context, key, key::equals, cursor, new ListedPages());
        watch.begin();
        return watch;
    }

    /**
     * Passes every key with a prefix to {@code listed}, and then watches from exactly there: for each key, the watch
     * delivers all changes that the listing does not reflect, and no others. Each page is a separate linearizable read,
     * so another watch that resumes at an early cursor of this one can repeat changes made during the listing.
     */
    public Watch listAndWatch(Bytes prefix, Consumer<Entry> listed) {
        return listAndWatch(prefix, new ListedPages(), listed);
    }

    Watch listAndWatch(Bytes prefix, ListedPages pages, Consumer<Entry> listed) {
        Bytes after = null;
        do {
            Answer answer = await(direct.listing(prefix, after, KEYS_A_PAGE, Level.CONSISTENT), Call.Need.Effect.READS);
            pages.add(after, answer);
            Page page = AsyncKvClient.page(answer);
            page.entries().forEach(listed);
            after = page.more() ? page.entries().get(page.entries().size() - 1).key() : null;
        } while (after != null);
        Watch watch = new Watch(context, prefix, key -> true, pages.cursor(), pages);
        watch.begin();
        return watch;
    }

    /** Mirrors the keys with a prefix. The first state contains every write that was acknowledged before this call. */
    public Mirror mirror(String prefix) {
        return mirror(Bytes.of(prefix));
    }

    /** Mirrors the keys with a prefix. The first state contains every write that was acknowledged before this call. */
    public Mirror mirror(Bytes prefix) {
        return Mirror.open(this, prefix);
    }

    /**
     * Creates a key, if it is absent, that expires unless it is renewed, and renews it from then on. Once lost, it
     * stays lost, unlike a {@link #register registration}.
     *
     * @param ttl how long the key outlives its owner; several seconds, so that a renewal survives an election
     * @return empty when the key already exists
     * @throws UnavailableException also when the response came after the time to live had expired; the key is removed
     *     then
     */
    public Optional<Lease> lease(String key, String value, Duration ttl) {
        context.requireOpen();
        // Another thread makes this call, so that it can release the key if the caller is interrupted.
        CompletableFuture<Optional<Lease>> lease =
                new AsyncKvClient(context, AsyncKvClient.Mode.RENEWAL).lease(Bytes.of(key), Bytes.of(value), ttl);
        try {
            return await(lease, Call.Need.Effect.WRITES);
        } catch (UnknownOutcomeException e) {
            // The caller will never receive a lease that arrives late, so it could not release it.
            lease.thenAccept(late -> late.ifPresent(held -> held.renewal().giveUp()));
            throw e;
        }
    }

    /**
     * Writes a key that exists while this client lives, and returns after each loss of its lease, until it is closed.
     *
     * @param ttl how long the key outlives its owner; several seconds, so that a renewal survives an election
     */
    public Registration register(String key, String value, Duration ttl) {
        Registration registration = new Registration(context, Bytes.of(key), Bytes.of(value), ttl);
        await(registration.write(direct), Call.Need.Effect.WRITES);
        return registration;
    }

    /**
     * Waits to acquire the lock of this name, which is a {@link Lease} of the key. Waiters are served in their order.
     * While the lock is held its token is the key's version, so {@code Compare.version(name, lock.token())} guards a
     * transaction.
     *
     * @param owner the key's value meanwhile, which identifies the holder
     * @return empty when another owner held it all the time
     */
    public Optional<Lease> lock(String name, String owner, Duration ttl, Duration patience)
            throws InterruptedException {
        Contention contention = new Contention(this, new Candidate(this, name, owner, ttl), patience);
        return contention.acquire(
                () -> hasSharedLeases() ? contention.campaign().map(Leadership::asLock) : lease(name, owner, ttl));
    }

    /**
     * Returns whether the cluster has shared leases. A cluster of format 1 has none, and there a lock is renewed by
     * rewriting its key, which changes the version.
     */
    private boolean hasSharedLeases() {
        if (!hasSharedLeases) {
            ClusterStatus status = cluster().status();
            if (status.cluster() == null && !status.ready()) {
                throw new UnavailableException("node " + status.id() + " knows no ready leader");
            }
            hasSharedLeases = status.cluster() != null;
        }
        return hasSharedLeases;
    }

    /** Returns the election of this name, which is a key that must not be used otherwise. */
    public Election election(String name) {
        return new Election(this, name);
    }

    /** Grants a lease for any number of keys, and keeps it alive until it is closed. */
    public SharedLease holdLease(Duration ttl) {
        return holdLease(ttl, null);
    }

    /**
     * Grants a lease for any number of keys, and keeps it alive until it is closed.
     *
     * @param key where the cluster has several Raft groups, a key of the group that the lease is for
     */
    public SharedLease holdLease(Duration ttl, @Nullable Bytes key) {
        return await(direct.holdLease(ttl, key), Call.Need.Effect.WRITES);
    }

    /**
     * Grants a lease that the caller keeps alive, and returns its id.
     *
     * @param key where the cluster has several Raft groups, a key of the group that the lease is for; otherwise null
     */
    public long grantLease(Duration ttl, @Nullable Bytes key) {
        return await(direct.grantLease(ttl, key), Call.Need.Effect.WRITES);
    }

    /** Extends a lease by its time to live from now, and returns that time, or empty if the lease has ended. */
    public Optional<Duration> keepAlive(long lease) {
        return await(direct.keepAlive(lease), Call.Need.Effect.WRITES);
    }

    /** Ends a lease and removes its keys in one step. Returns whether it still existed. */
    public boolean revokeLease(long lease) {
        return await(direct.revokeLease(lease), Call.Need.Effect.WRITES);
    }

    /** Returns a lease and its keys, or empty if it has ended. The read is linearizable. */
    public Optional<LeaseInfo> leaseInfo(long lease) {
        return await(direct.leaseInfo(lease), Call.Need.Effect.READS);
    }

    private static <T> T await(CompletableFuture<T> future, Call.Need.Effect effect) {
        try {
            // Unlike get(), join() does not let an interrupt hide a result that is already there.
            return future.isDone() ? future.join() : future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw effect == Call.Need.Effect.READS
                    ? new UnavailableException("the caller was interrupted")
                    : new UnknownOutcomeException("the caller was interrupted; the write may still take effect");
        } catch (ExecutionException | CompletionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof KvException known) {
                throw copyOf(known);
            }
            throw cause instanceof RuntimeException broken ? broken : new IllegalStateException(cause);
        }
    }

    /** Gives the exception the caller's stack trace, in place of that of the thread which received the response. */
    private static KvException copyOf(KvException failure) {
        failure.setStackTrace(Thread.currentThread().getStackTrace());
        return failure;
    }

    /** Returns the interface to the cluster's members, the status of its nodes, and backups. */
    public Cluster cluster() {
        return new Cluster(context);
    }

    /**
     * Ends the client's watches and mirrors, waits up to five seconds for pending asynchronous calls, releases its leases, and
     * frees its threads and sockets. Calls that are still in progress fail, and later ones throw {@link IllegalStateException}.
     */
    @Override
    public void close() {
        context.close();
    }
}
