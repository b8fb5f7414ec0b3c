package dev.minos.cli.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.UUID;

/** Minos through Consul's API, in which a session is a lease and a blocking query is a watch. */
record ConsulApi(BenchCluster cluster) implements RegistryApi {
    private static final String SESSION = "{\"TTL\":\"1h\"}";
    private static final String TRANSACTION = """
            [{"KV":{"Verb":"check-not-exists","Key":"lock-%d"}},{"KV":{"Verb":"set","Key":"bench-%d","Value":"%s"}}]""";

    @Override
    public String name() {
        return "Consul's API";
    }

    @Override
    public Session open(Request request, String node) throws IOException {
        InetSocketAddress at = cluster.httpOf(node);
        return switch (request) {
            case PUT -> ConsulCluster.writer(at, BenchCluster.ANSWER);
            case LINEARIZABLE_READ ->
                BenchCluster.session(
                        connect(at),
                        key -> request("GET", "/v1/kv/bench-" + key + "?consistent", at, ""),
                        status -> status == 200 || status == 404);
            case TRANSACTION ->
                BenchCluster.session(
                        connect(at),
                        key -> request("PUT", "/v1/txn", at, TRANSACTION.formatted(key, key, base64(newValue()))),
                        status -> status == 200);
            case LEASE_GRANT -> repeating(at, request("PUT", "/v1/session/create", at, SESSION));
            case LEASE_RENEWAL -> {
                String id = new Requests(at)
                        .send("PUT", "/v1/session/create", SESSION)
                        .split("\"", -1)[3];
                yield repeating(at, request("PUT", "/v1/session/renew/" + id, at, ""));
            }
            case WATCHED_PUT -> watchedPuts(at, "/v1/kv/watched/" + UUID.randomUUID());
        };
    }

    private static Session repeating(InetSocketAddress at, byte[] request) throws IOException {
        return BenchCluster.session(connect(at), key -> request, status -> status == 200);
    }

    private static Session watchedPuts(InetSocketAddress at, String path) throws IOException {
        Wire writer = connect(at);
        Wire watcher = connect(at);
        writer.exchange(request("PUT", path, at, newValue()));
        watcher.exchange(request("GET", path, at, ""));
        return new Session() {
            @Override
            public boolean perform(int key) throws IOException {
                String index = watcher.body().split("\"ModifyIndex\": ?", -1)[1].split("\\D", 2)[0];
                watcher.send(request("GET", path + "?index=" + index, at, ""));
                return writer.exchange(request("PUT", path, at, newValue())) == 200 && watcher.receive() == 200;
            }

            @Override
            public void close() throws IOException {
                try (watcher) {
                    writer.close();
                }
            }
        };
    }

    /** This API does not store a put that changes nothing. */
    private static String newValue() {
        return (System.nanoTime() + VALUE).substring(0, VALUE.length());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static Wire connect(InetSocketAddress at) throws IOException {
        return new Wire(at, BenchCluster.ANSWER);
    }

    private static byte[] request(String method, String path, InetSocketAddress at, String body) {
        return Wire.request(method, path, at, "", body.getBytes(UTF_8));
    }
}
