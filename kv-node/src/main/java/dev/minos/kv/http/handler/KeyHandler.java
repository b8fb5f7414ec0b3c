package dev.minos.kv.http.handler;

import dev.minos.kv.http.Limits;
import dev.minos.kv.http.access.Reads;
import dev.minos.kv.http.access.Writes;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Conditions;
import dev.minos.kv.http.request.Level;
import dev.minos.kv.http.request.Lifetimes;
import dev.minos.kv.http.request.ServerJson;
import dev.minos.kv.http.request.SizeCheck;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.response.ReadConditions;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.response.ValueResponses;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.store.Attributes;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Condition;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Session;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Handles reads and writes of keys. It is called on worker threads, which may block briefly; any thread may send the
 * response.
 */
final class KeyHandler {
    private final RaftNode raft;
    private final Writes writes;
    private final Reads reads;
    private final ValueResponses values;
    private final Limits limits;

    KeyHandler(RaftNode raft, Replies replies, Reads reads, Writes writes, Limits limits) {
        this.raft = raft;
        this.writes = writes;
        this.reads = reads;
        this.values = new ValueResponses(replies, limits);
        this.limits = limits;
    }

    void get(HttpServerExchange exchange, Target target) {
        byte[] key = key(target);
        KvGroup group = raft.groupOf(key);
        ReadConditions conditions = ReadConditions.of(exchange);
        Level level = Level.parse(target.text("level"));
        Runnable answer = () -> values.read(exchange, group, key, conditions);
        if (level == Level.CONSISTENT) {
            reads.consistent(group, exchange, () -> values.preload(exchange, group, key, conditions), answer);
        } else {
            reads.at(level, group, exchange, answer);
        }
    }

    void put(HttpServerExchange exchange, Target target, byte[] body) {
        SizeCheck.value(body, limits);
        byte[] key = key(target);
        Change change = Lifetimes.put(
                key,
                body,
                target.text("ttl"),
                target.text("lease"),
                raft.groupOf(key).clock());
        String flags = target.text("flags");
        if (flags != null) {
            Attributes given = Attributes.ofFlags(Target.unsigned(flags, "flags"));
            change = new Change(change.key(), body, change.expiresMillis(), change.lease(), given);
        }
        int lifetimes = Lifetimes.hash(Session.NO_LIFETIMES, 0, target.text("ttl"), null);
        write(exchange, List.of(change), Conditions.of(exchange, target), lifetimes);
    }

    void delete(HttpServerExchange exchange, Target target) {
        write(exchange, List.of(Change.delete(key(target))), Conditions.of(exchange, target), Session.NO_LIFETIMES);
    }

    /** Writes several keys atomically. */
    void post(HttpServerExchange exchange, byte[] body) {
        Conditions.refuse(exchange, "a batch takes no conditions");
        List<Change> changes = new ArrayList<>();
        ServerJson.batch(body, limits.batchKeys()).forEach((name, value) -> {
            byte[] key = ServerJson.utf8(name);
            byte[] bytes = ServerJson.utf8(value);
            SizeCheck.key(key, limits);
            SizeCheck.value(bytes, limits);
            changes.add(Change.put(key, bytes));
        });
        if (changes.isEmpty()) {
            throw new BadRequestException("the body sets no key");
        }
        write(exchange, changes, List.of(), Session.NO_LIFETIMES);
    }

    private byte[] key(Target target) {
        byte[] key = target.pathAfter("/key/");
        SizeCheck.key(key, limits);
        return key;
    }

    private void write(HttpServerExchange exchange, List<Change> changes, List<Condition> conditions, int lifetimes) {
        Writes.Admitted write =
                writes.admit(exchange, new Command.Write(changes, conditions, Writes.session(exchange, lifetimes)));
        writes.submit(exchange, write, result -> written(exchange, write.group(), changes, result));
    }

    private void written(HttpServerExchange exchange, KvGroup group, List<Change> changes, Result result) {
        if (result instanceof Result.Refused refused) {
            refused(exchange, group, changes.get(0).key(), refused);
            return;
        }
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("version", result.index());
        if (changes.size() == 1 && result instanceof Result.Done done) {
            if (changes.get(0).value() == null) {
                body.put("deleted", done.existed());
            } else {
                body.put("created", !done.existed());
                exchange.getResponseHeaders().put(Headers.ETAG, Replies.etag(result.index()));
            }
        }
        Replies.sendJson(exchange, 200, body);
    }

    private void refused(HttpServerExchange exchange, KvGroup group, byte[] key, Result.Refused refused) {
        if (refused.repeated()) {
            // The key's current value does not explain why the first attempt was refused.
            Replies.sendError(
                    exchange, 412, "condition_failed", "the condition did not hold on the first attempt", true);
            return;
        }
        values.conflict(exchange, group, key, refused);
    }
}
