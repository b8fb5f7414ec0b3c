package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientJson;
import dev.minos.kv.client.internal.call.Request;
import dev.minos.kv.client.internal.call.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous interface of {@link KvClient}, which documents the guarantees. Futures fail only with a
 * {@link KvException}. Any number of calls may be pending: 128 are in progress at a time, and the others wait in their order.
 * That wait counts towards a call's deadline, and a write that is too late to be sent fails definitely.
 *
 * <p>Futures are completed by the threads that run these calls, which must not be blocked: continue with the future's
 * {@code …Async} methods for anything but brief work. Thread-safe.
 */
public final class AsyncKvClient {
    private final ClientContext context;
    private final Settings settings;
    private final Mode mode;

    /** Where the calls run. */
    enum Mode {
        /** On the caller's thread, so that each future is complete when it is returned. */
        CALLER,
        QUEUE,
        /** In the queue of the renewals, which also serves the releases of a client that is closing. */
        RENEWAL
    }

    AsyncKvClient(ClientContext context, Mode mode) {
        this.context = context;
        this.settings = context.settings;
        this.mode = mode;
    }

    /** Reads a key at the client's default level; empty when it is absent. */
    public CompletableFuture<Optional<Entry>> get(String key) {
        return get(Bytes.of(key), settings.level());
    }

    /** Reads a key; empty when it is absent. */
    public CompletableFuture<Optional<Entry>> get(Bytes key, Level level) {
        String path = "/key/" + key.percentEncoded() + "?level=" + level.text();
        return plain(call(reading(path, "application/octet-stream", level, key, "reading " + key))
                .thenApply(answer -> {
                    if (answer.status() == 404) {
                        return Optional.empty();
                    }
                    return Optional.of(new Entry(
                            key,
                            Bytes.of(answer.body()),
                            answer.version(),
                            answer.expires(),
                            answer.lease(),
                            answer.flags()));
                }));
    }

    /** Sets a key to a text; the result is the key's new version. */
    public CompletableFuture<Long> put(String key, String value) {
        return plain(write(Write.put(key, value)).thenApply(result -> ((WriteResult.Done) result).version()));
    }

    /** Removes a key; the result says whether it existed. */
    public CompletableFuture<Boolean> delete(String key) {
        return plain(write(Write.delete(key)).thenApply(result -> ((WriteResult.Done) result).existed()));
    }

    /** Applies a write at most once, however often it is retried. */
    public CompletableFuture<WriteResult> write(Write write) {
        return write(write, settings.deadline(), settings.attempt());
    }

    /** @param attempt the time limit for one node before another one is tried */
    CompletableFuture<WriteResult> write(Write write, Duration deadline, Duration attempt) {
        return plain(send(
                        new Mutation(write.request(), Call.Need.Effect.WRITES, write.key(), write.toString()),
                        deadline,
                        attempt)
                .thenApply(answer -> answer.written(write.key())));
    }

    /** Sends a request that changes something, with an idempotency key. */
    CompletableFuture<Answer> send(Mutation mutation, Duration deadline, Duration attempt) {
        Call.Need need = new Call.Need(
                mutation.request(), mutation.effect(), Call.Need.Wanted.LEADER, mutation.key(), mutation.what());
        return call(need, deadline, attempt);
    }

    private <T> CompletableFuture<T> send(Mutation mutation, Function<Answer, T> result) {
        return plain(send(mutation, settings.deadline(), settings.attempt()).thenApply(result));
    }

    /** See {@link KvClient#txn}. */
    public CompletableFuture<TxnResult> txn(Txn txn) {
        return send(Mutation.txn(txn.json(), txn.key()), TxnResult::of);
    }

    /** See {@link KvClient#txnFromJson}. */
    public CompletableFuture<TxnResult> txnFromJson(Bytes json) {
        return send(Mutation.txn(json.toArray(), null), TxnResult::of);
    }

    /** See {@link KvClient#deletePrefix}. */
    public CompletableFuture<Long> deletePrefix(Bytes prefix) {
        if (prefix.size() == 0) {
            throw new IllegalArgumentException("the prefix is empty; deleteAll() removes every key");
        }
        return send(Mutation.deletePrefix(prefix), AsyncKvClient::deleted);
    }

    /** See {@link KvClient#deleteAll}. */
    public CompletableFuture<Long> deleteAll() {
        return send(Mutation.deleteAll(), AsyncKvClient::deleted);
    }

    private static long deleted(Answer answer) {
        return answer.fields().get("deleted") instanceof Long keys ? keys : -1;
    }

    /** See {@link KvClient#holdLease(Duration, Bytes)}. */
    public CompletableFuture<SharedLease> holdLease(Duration ttl, @Nullable Bytes key) {
        return plain(context.leases.grant(this, ttl, key));
    }

    /** See {@link KvClient#grantLease}. */
    public CompletableFuture<Long> grantLease(Duration ttl, @Nullable Bytes key) {
        return send(Mutation.grant(ttl, key), answer -> ClientJson.number(answer.fields(), "lease"));
    }

    /** See {@link KvClient#keepAlive}. */
    public CompletableFuture<Optional<Duration>> keepAlive(long lease) {
        return send(
                Mutation.keepAlive(lease, null),
                answer -> answer.status() == 404
                        ? Optional.empty()
                        : Optional.of(Duration.ofMillis(ClientJson.number(answer.fields(), "ttlMillis"))));
    }

    /** See {@link KvClient#revokeLease}. */
    public CompletableFuture<Boolean> revokeLease(long lease) {
        return send(
                Mutation.revoke(lease, null),
                answer -> Boolean.TRUE.equals(answer.fields().get("revoked")));
    }

    /** See {@link KvClient#leaseInfo}. */
    public CompletableFuture<Optional<LeaseInfo>> leaseInfo(long lease) {
        return plain(call(reading(
                        "/lease/" + lease, "application/json", Level.CONSISTENT, null, "reading lease " + lease))
                .thenApply(answer ->
                        answer.status() == 404 ? Optional.empty() : Optional.of(LeaseInfo.of(answer.fields()))));
    }

    /**
     * Keys in their order.
     *
     * @param after null to begin with the first
     * @param limit from 1 to 1000
     */
    public CompletableFuture<Page> page(Bytes prefix, @Nullable Bytes after, int limit, Level level) {
        return plain(listing(prefix, after, limit, level).thenApply(AsyncKvClient::page));
    }

    CompletableFuture<Answer> listing(Bytes prefix, @Nullable Bytes after, int limit, Level level) {
        String path = "/key?prefix=" + prefix.percentEncoded() + "&limit=" + limit + "&level=" + level.text()
                + (after == null ? "" : "&after=" + after.percentEncoded());
        return plain(call(reading(path, "application/json", level, null, "listing " + prefix)));
    }

    static Page page(Answer answer) {
        List<Entry> entries = new ArrayList<>();
        Map<String, @Nullable Object> body = answer.fields();
        for (Map<?, ?> item : ClientJson.objects(body, "keys")) {
            Entry entry = ClientJson.entry(item);
            if (entry != null) {
                entries.add(entry);
            }
        }
        return new Page(entries, Boolean.TRUE.equals(body.get("more")));
    }

    /**
     * Creates a key, if it is absent, that expires unless it is renewed, and renews it from then on; empty when the key
     * exists. See {@link KvClient#lease}.
     */
    public CompletableFuture<Optional<Lease>> lease(Bytes key, Bytes value, Duration ttl) {
        return plain(context.leases.acquire(this, key, value, ttl));
    }

    /** A later stage would show those who go on from it a {@link CompletionException} around what they look for. */
    private static <T> CompletableFuture<T> plain(CompletableFuture<T> stage) {
        CompletableFuture<T> own = new CompletableFuture<>();
        stage.whenComplete((value, failure) -> {
            if (failure == null) {
                own.complete(value);
            } else {
                own.completeExceptionally(
                        failure instanceof CompletionException && failure.getCause() != null
                                ? failure.getCause()
                                : failure);
            }
        });
        return own;
    }

    private Call.Need reading(String path, String accept, Level level, @Nullable Bytes key, String what) {
        return new Call.Need(
                Request.of("GET", path).with("Accept", accept),
                Call.Need.Effect.READS,
                level == Level.STALE ? Call.Need.Wanted.ANY : Call.Need.Wanted.LEADER,
                key,
                what);
    }

    private CompletableFuture<Answer> call(Call.Need need) {
        return call(need, settings.deadline(), settings.attempt());
    }

    private CompletableFuture<Answer> call(Call.Need need, Duration deadline, Duration attempt) {
        Call call = new Call(context, attempt, deadline, need);
        if (mode == Mode.RENEWAL) {
            return context.renewals.submit(call);
        }
        context.requireOpen();
        CallQueue queue = need.effect() == Call.Need.Effect.EXTENDS ? context.renewals : context.calls;
        return mode == Mode.CALLER ? queue.run(call) : queue.submit(call);
    }
}
