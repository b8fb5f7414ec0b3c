package dev.minos.drivers.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A loopback store with conditional writes by version. During a recorded CAS, a rival changes the key between requests,
 * responses are lost and weak reads are stale, all by the seed. Thread-safe.
 */
final class VersionedStore implements AutoCloseable {
    static final String PREFIX = "x-";

    private static final String KEY = PREFIX + "k";
    private static final int RIVAL = 0;

    enum Versions {
        INDEX,
        /** Recurs with its value. */
        HASH,
        /** Starts again after a delete, so the file has none. */
        PER_KEY
    }

    record Shape(Versions versions, boolean usesHeader, boolean isLinearizable, boolean reportsValue) {}

    private record Entry(@Nullable String value, String version, int writes) {}

    private final Shape shape;
    private final SplittableRandom random;
    private final HttpServer server;
    private final Map<String, List<Entry>> keys = new HashMap<>();
    private final HistoryBuilder history = History.builder();
    private int process = RIVAL;

    VersionedStore(Shape shape, long seed) throws IOException {
        this.shape = shape;
        this.random = new SplittableRandom(seed);
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
    }

    String file() {
        return """
                name: mine
                description: A store.
                endpoints: {n1: '127.0.0.1:%d'}
                status: {get: /status}
                errors: [{status: 200, means: ok}, {status: 404, means: absent}]
                requests:
                  read:
                    only:
                      guarantee: %s
                      get: /{key}
                      answers: [{status: 200, means: ok, value: /value, version: '%s'}]
                  write: {put: '/{key}', body: '{value}'}
                  cas:
                    put: /{key}
                    headers: {If-Match: '{version}'}
                    body: '{value}'
                    answers: [{status: 412, means: mismatch%s}]
                  %sdelete: {delete: '/{key}'}
                """.formatted(
                        server.getAddress().getPort(),
                        shape.isLinearizable() ? "linearizable" : "none",
                        shape.usesHeader() ? "header:ETag" : "/version",
                        shape.reportsValue() ? ", value: /value" : "",
                        shape.versions() == Versions.PER_KEY ? "#" : "");
    }

    /** Records the invocation of a CAS, which mostly expects the current value. */
    synchronized Request.Cas invoke() {
        String current = latest(KEY).value();
        String expected = current == null || random.nextInt(4) == 0 ? recurringValue() : current;
        process++;
        history.invokeCas(process, KEY, expected, "c" + process);
        return new Request.Cas("k", expected, "c" + process);
    }

    /** Records its completion, and a read of what it left. */
    synchronized void complete(Reply reply) {
        Reply.Actual actual = reply.refusal();
        if (reply.outcome() == Outcome.OK) {
            history.ok(process);
        } else if (reply.outcome() == Outcome.INFO) {
            history.info(process);
        } else if (actual != null) {
            history.refuse(process, actual.value());
        } else {
            history.fail(process, reply.error());
        }
        history.invoke(RIVAL, "read", KEY).ok(RIVAL, latest(KEY).value());
    }

    synchronized History history() {
        return history.snapshot();
    }

    private synchronized void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (oneIn(2)) {
                interfere();
            }
            String key = exchange.getRequestURI().getPath().substring(1);
            String condition = exchange.getRequestHeaders().getFirst("If-Match");
            Entry entry = latest(key);
            if (oneIn(15)) {
                respond(exchange, 500, entry);
            } else if (exchange.getRequestMethod().equals("GET")) {
                List<Entry> all = entries(key);
                Entry read = !shape.isLinearizable() && oneIn(3) ? all.get(random.nextInt(all.size())) : entry;
                respond(exchange, read.value() == null ? 404 : 200, read);
            } else if (condition != null && !condition.equals(entry.version())) {
                respond(exchange, entry.value() == null && shape.reportsValue() ? 404 : 412, entry);
            } else {
                put(key, exchange.getRequestMethod().equals("DELETE") ? null : body);
                respond(exchange, 200, latest(key));
            }
        }
    }

    private void respond(HttpExchange exchange, int status, Entry entry) throws IOException {
        if (oneIn(15)) {
            return;
        }
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("value", entry.value());
        if (shape.usesHeader()) {
            exchange.getResponseHeaders().add("ETag", entry.version());
        } else {
            json.put("version", entry.version());
        }
        // On an open connection, Nagle's algorithm would delay each body.
        exchange.getResponseHeaders().add("Connection", "close");
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(json.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Deletes the key, writes its value again, or writes another. */
    private void interfere() {
        String current = latest(KEY).value();
        if (shape.versions() != Versions.PER_KEY && oneIn(8)) {
            put(KEY, null);
            history.invoke(RIVAL, "delete", KEY).ok(RIVAL);
        } else {
            String value = current != null && oneIn(3) ? current : recurringValue();
            put(KEY, value);
            history.invoke(RIVAL, "write", KEY, value).ok(RIVAL);
        }
    }

    private void put(String key, @Nullable String value) {
        int writes = latest(key).writes() + 1;
        String version = switch (shape.versions()) {
            case INDEX -> Integer.toString(entries(key).size());
            case HASH -> "\"hash-" + value + "\"";
            case PER_KEY -> "\"" + writes + "\"";
        };
        entries(key).add(value == null ? absent() : new Entry(value, version, writes));
    }

    private static Entry absent() {
        return new Entry(null, "none", 0);
    }

    private List<Entry> entries(String key) {
        return keys.computeIfAbsent(key, unused -> new ArrayList<>(List.of(absent())));
    }

    private Entry latest(String key) {
        return entries(key).get(entries(key).size() - 1);
    }

    private String recurringValue() {
        return "r" + random.nextInt(3);
    }

    private boolean oneIn(int times) {
        return process != RIVAL && random.nextInt(times) == 0;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
