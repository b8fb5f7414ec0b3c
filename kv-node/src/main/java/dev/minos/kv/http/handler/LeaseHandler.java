package dev.minos.kv.http.handler;

import dev.minos.kv.http.access.Guard;
import dev.minos.kv.http.access.Reads;
import dev.minos.kv.http.access.Writes;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Conditions;
import dev.minos.kv.http.request.Level;
import dev.minos.kv.http.request.Lifetimes;
import dev.minos.kv.http.request.ServerJson;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.response.ReadCost;
import dev.minos.kv.http.response.ReadQueue;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.response.Responses;
import dev.minos.kv.http.response.Responses.Response;
import dev.minos.kv.memory.Heap;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.LeaseState;
import dev.minos.kv.store.Result;
import io.undertow.server.HttpServerExchange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Grants, extends, shows and revokes leases. Called on worker threads. */
record LeaseHandler(RaftNode raft, Replies replies, Reads reads, Writes writes) {
    private static final int LEASE_FORMAT = 2;
    private static final int LISTED_LEASES = 100;
    private static final int LISTED_BYTES = 256 << 10;
    /** For the listed keys: their bytes, and the objects of the most that a lease can have. */
    private static final long LISTING_HEAP = 2L * LISTED_BYTES + 256L * LeaseState.MAX_KEYS;

    void grant(HttpServerExchange exchange, Target target) {
        Conditions.refuse(exchange, "a lease takes no conditions");
        String text = target.text("ttl");
        if (text == null) {
            throw new BadRequestException("the parameter ttl is missing, as in POST /lease?ttl=10s");
        }
        long ttl = Lifetimes.ttl(text).toMillis();
        byte[] key = target.bytes("key");
        KvGroup group = key == null ? raft.groups().get(0) : raft.groupOf(key);
        int groups = raft.groups().size();
        String owner = Objects.requireNonNullElse(Guard.owner(exchange), "");
        Command grant = new Command.GrantLease(
                ttl, group.clock().millis(), owner, group.number(), groups, Writes.session(exchange));
        writes.submit(
                exchange,
                writes.admit(exchange, grant),
                result -> Replies.sendJson(
                        exchange,
                        200,
                        terms(LeaseState.id(((Result.Granted) result).number(), group.number(), groups), ttl)));
    }

    /** An {@code Idempotency-Key} is ignored: a repetition must extend the lease again, or say that it has ended. */
    void keepAlive(HttpServerExchange exchange, Target target) {
        long id = id(target);
        change(
                exchange,
                new Command.KeepAlive(id, writes.groupOfLease(id).clock().millis()),
                result -> Replies.sendJson(exchange, 200, terms(id, ((Result.KeptAlive) result).ttlMillis())));
    }

    void revoke(HttpServerExchange exchange, Target target) {
        long id = id(target);
        change(exchange, new Command.RevokeLease(id, Writes.session(exchange)), result -> {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("version", result.index());
            body.put("revoked", ((Result.Done) result).existed());
            Replies.sendJson(exchange, 200, body);
        });
    }

    private void change(HttpServerExchange exchange, Command command, Consumer<Result> applied) {
        Conditions.refuse(exchange, "a lease takes no conditions");
        writes.submit(exchange, writes.admit(exchange, command), applied);
    }

    /** The leases that end soonest. */
    void list(HttpServerExchange exchange, Target target) {
        reads.atAll(Level.parse(target.text("level")), exchange, () -> {
            List<LeaseState> leases = new ArrayList<>();
            for (KvGroup group : raft.groups()) {
                leases.addAll(Objects.requireNonNull(group.read(store -> store.leases(LISTED_LEASES + 1))));
            }
            leases.sort(Comparator.comparing(this::expires));
            List<Map<String, Object>> listed = new ArrayList<>();
            for (LeaseState lease : leases.subList(0, Math.min(leases.size(), LISTED_LEASES))) {
                Map<String, Object> item = terms(lease.id(), lease.ttlMillis());
                item.put("expires", expires(lease).toString());
                item.put("keyCount", lease.keys());
                listed.add(item);
            }
            replies.mark(exchange, raft.groups());
            Replies.sendJson(exchange, 200, Map.of("leases", listed, "more", leases.size() > LISTED_LEASES));
        });
    }

    void get(HttpServerExchange exchange, Target target) {
        long id = id(target);
        KvGroup group = writes.groupOfLease(id);
        if (!writes.supports(exchange, group, LEASE_FORMAT)) {
            return;
        }
        reads.at(
                Level.CONSISTENT,
                group,
                exchange,
                () -> Responses.loadInTurn(
                        exchange,
                        queue(group, id),
                        () -> describe(exchange, group, id),
                        new ReadCost(Heap.SCANS, LISTING_HEAP),
                        failure -> {
                            if (failure instanceof BadRequestException refused) {
                                Replies.bad(exchange, refused);
                            } else {
                                replies.readFailed(exchange, group, failure);
                            }
                        }));
    }

    private static ReadQueue queue(KvGroup group, long id) {
        LeaseState lease = group.read(store -> store.lease(id));
        return ReadQueue.of(lease == null ? 0 : lease.keys(), 0);
    }

    private Response describe(HttpServerExchange exchange, KvGroup group, long id) {
        long index = group.appliedIndex();
        // The keys first: a lease that ends between the two reads is then reported as ended, not as empty.
        Predicate<byte[]> visible = key -> Guard.covers(exchange, key);
        List<byte[]> keys = keys(group, id, visible, LISTED_BYTES);
        boolean more = keys.stream().mapToLong(key -> key.length).sum() >= LISTED_BYTES
                && !keys(group, id, visible.and(key -> Arrays.compareUnsigned(key, keys.get(keys.size() - 1)) > 0), 1)
                        .isEmpty();
        LeaseState lease = group.read(store -> store.lease(id));
        replies.mark(exchange, group, index);
        if (lease == null) {
            return Response.json(404, Replies.errorBody("not_found", Writes.LEASE_ENDED, true));
        }
        Guard.requireOwner(exchange, lease);
        List<Map<String, Object>> listed = new ArrayList<>();
        for (byte[] key : keys) {
            Map<String, Object> item = new LinkedHashMap<>();
            ServerJson.put(item, "key", key);
            listed.add(item);
        }
        Map<String, Object> body = terms(id, lease.ttlMillis());
        body.put("expires", expires(lease).toString());
        body.put("keys", listed);
        body.put("more", more);
        return Response.json(200, body);
    }

    private Instant expires(LeaseState lease) {
        return writes.groupOfLease(lease.id()).clock().onWallClock(lease.expiresMillis());
    }

    private static List<byte[]> keys(KvGroup group, long id, Predicate<byte[]> filter, long maxBytes) {
        return Objects.requireNonNull(group.read(store -> store.keysOfLease(id, filter, maxBytes)));
    }

    private static Map<String, Object> terms(long id, long ttlMillis) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("lease", id);
        body.put("ttlMillis", ttlMillis);
        return body;
    }

    private static long id(Target target) {
        return Lifetimes.leaseId(target.path().substring("/lease/".length()));
    }
}
