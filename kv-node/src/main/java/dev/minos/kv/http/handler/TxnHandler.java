package dev.minos.kv.http.handler;

import dev.minos.kv.http.Limits;
import dev.minos.kv.http.access.Writes;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Conditions;
import dev.minos.kv.http.request.Lifetimes;
import dev.minos.kv.http.request.ServerJson;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.http.request.TxnParser;
import dev.minos.kv.http.response.ReadCost;
import dev.minos.kv.http.response.Replies;
import dev.minos.kv.http.response.Responses;
import dev.minos.kv.http.response.Responses.Response;
import dev.minos.kv.memory.Heap;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.raft.group.LogClock;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Entry;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.txn.Evaluation;
import dev.minos.kv.store.txn.OperationResult;
import dev.minos.kv.store.txn.Transaction;
import io.undertow.server.HttpServerExchange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Writes of several keys in one log entry: {@code POST /txn}, and deleting by prefix. Called on worker threads. */
record TxnHandler(RaftNode raft, Replies replies, Writes writes, Limits limits) {
    /** Transactions that read no more than this do not wait for memory before they run. */
    private static final int SMALL_READ_BYTES = 16 << 10;

    /** What the result of one operation takes beside its key and value. */
    private static final int RESULT_BYTES = 256;

    void post(HttpServerExchange exchange, byte[] body) {
        Conditions.refuse(exchange, "the conditions of a transaction belong in \"compare\"");
        TxnParser.Parsed parsed = TxnParser.parse(body, limits, this::clock);
        Transaction transaction = parsed.transaction();
        Command.Txn txn =
                new Command.Txn(transaction, limits.valueBytes(), Writes.session(exchange, parsed.lifetimes()));
        Writes.Admitted write = writes.admit(exchange, txn);
        KvGroup group = write.group();
        Runnable submit = () ->
                writes.submit(exchange, write, result -> respond(exchange, group, txn, (Result.Transacted) result));
        long expected = group.leads()
                ? Math.max(largeResponse(group, transaction.success()), largeResponse(group, transaction.failure()))
                : 0;
        if (expected == 0) {
            submit.run();
            return;
        }
        // Waiting after the log instead would let later transactions push these results out of the store.
        Responses.reserve(exchange, expected, () -> {
            try {
                submit.run();
            } catch (BadRequestException e) {
                Replies.bad(exchange, e);
            } catch (RuntimeException e) {
                replies.writeFailed(exchange, group, e);
            }
        });
    }

    private LogClock clock(byte[] key) {
        return raft.groupOf(key).clock();
    }

    /** The memory for the response of a branch if it ran now; 0 if it would read too little for that to matter. */
    private static long largeResponse(KvGroup group, List<Transaction.Operation> branch) {
        long read = 0;
        long rest = Responses.OVERHEAD;
        for (Transaction.Operation operation : branch) {
            rest += operation.key().length + RESULT_BYTES;
            if (operation.kind() == Transaction.Kind.GET && read < Evaluation.MAX_BYTES) {
                read += Objects.requireNonNull(group.read(store -> store.recordBytes(operation.key())));
            }
        }
        return read <= SMALL_READ_BYTES ? 0 : read + rest;
    }

    /** Results that are large or do not fit now are read from the store when there is memory for them. */
    private void respond(HttpServerExchange exchange, KvGroup group, Command.Txn txn, Result.Transacted done) {
        Transaction transaction = txn.transaction();
        List<OperationResult> results = done.results();
        if (results != null && Responses.trySend(exchange, response(transaction, done, results))) {
            return;
        }
        Responses.markEffect(exchange);
        Responses.WAITED.execute(() -> Responses.load(
                exchange,
                () -> {
                    replies.mark(exchange, group, done.index());
                    Writes.markRepetition(exchange, done);
                    List<OperationResult> stored =
                            results != null ? results : group.read(store -> store.results(done.index(), txn));
                    return stored == null ? withoutResults(done) : response(transaction, done, stored);
                },
                new ReadCost(Heap.SCANS, 3L * Evaluation.MAX_BYTES),
                failure -> replies.writeFailed(exchange, group, failure)));
    }

    /** The outcome is certain, and is reported even so. */
    private static Response withoutResults(Result.Transacted done) {
        Map<String, Object> body = outcome(done);
        body.put("results", List.of());
        body.put("resultsDropped", true);
        return Response.json(200, body);
    }

    private Response response(Transaction transaction, Result.Transacted done, List<OperationResult> results) {
        List<Transaction.Operation> branch = done.succeeded() ? transaction.success() : transaction.failure();
        List<Map<String, Object>> listed = new ArrayList<>();
        for (int i = 0; i < branch.size(); i++) {
            listed.add(json(branch.get(i), results.get(i)));
        }
        Map<String, Object> body = outcome(done);
        body.put("results", listed);
        return Response.json(200, body);
    }

    private static Map<String, Object> outcome(Result.Transacted done) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("succeeded", done.succeeded());
        body.put("version", done.index());
        return body;
    }

    private Map<String, Object> json(Transaction.Operation operation, OperationResult result) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("op", operation.kind().name().toLowerCase(Locale.ROOT));
        ServerJson.put(json, "key", operation.key());
        Entry read = result.read();
        switch (operation.kind()) {
            case PUT, APPEND -> json.put("created", !result.existed());
            case DELETE -> json.put("deleted", result.existed());
            case GET -> {
                if (read == null) {
                    json.put("value", null);
                } else {
                    ServerJson.put(json, "value", read.value());
                    json.put("version", read.version());
                    Lifetimes.describe(read, clock(operation.key()), json);
                }
            }
        }
        return json;
    }

    void deletePrefix(HttpServerExchange exchange, Target target) {
        Conditions.refuse(exchange, "a prefix delete takes no conditions");
        Command command = new Command.DeletePrefix(prefix(target), Writes.session(exchange));
        writes.submit(exchange, writes.admit(exchange, command), result -> {
            long keys = ((Result.Deleted) result).keys();
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("version", result.index());
            body.put("deleted", keys < 0 ? null : keys);
            Replies.sendJson(exchange, 200, body);
        });
    }

    /** A variable that is empty by mistake must not empty the store. */
    private static byte[] prefix(Target target) {
        byte[] prefix = Objects.requireNonNullElse(target.bytes("prefix"), new byte[0]);
        if (target.flag("all") != (prefix.length == 0)) {
            throw new BadRequestException(
                    prefix.length == 0
                            ? "the prefix is empty; to delete every key, add all=true"
                            : "all=true deletes every key and takes no prefix");
        }
        return prefix;
    }
}
