package dev.minos.kv.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.Restore;
import dev.minos.kv.fixture.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Consul's API on two nodes that redirect the requests of our own. */
final class ConsulApiIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static TestCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = TestCluster.embedded(directory, 2, "--on-follower", "redirect", "--election-timeout", "2s..4s");
    }

    @AfterAll
    static void stop() throws InterruptedException {
        cluster.close();
    }

    private static HttpResponse<String> send(String method, String path, String body) throws IOException {
        return cluster.send(cluster.follower(), method, "/v1/" + path, body);
    }

    private static String put(String path, String body) throws IOException {
        HttpResponse<String> response = send("PUT", path, body);
        assertEquals(200, response.statusCode(), response.body());
        return response.body();
    }

    private static HttpResponse<String> get(String path) throws IOException {
        return send("GET", path, "");
    }

    private static JsonNode entry(String key) throws IOException {
        return JSON.readTree(get("kv/" + key).body()).path(0);
    }

    private static long index(String path) throws IOException {
        return index(get(path));
    }

    private static long index(HttpResponse<String> response) {
        return response.headers().firstValueAsLong("X-Consul-Index").orElseThrow();
    }

    private static String session(String body) throws IOException {
        return JSON.readTree(put("session/create", body)).get("ID").asText();
    }

    @Test
    void bothApisShareTheKeysAndOursKeepsFlagsAndLocks() throws Exception {
        String session = session("");
        assertEquals("true", put("kv/shared?flags=18446744073709551615&acquire=" + session, "1"));
        long created = entry("shared").get("CreateIndex").asLong();
        assertEquals("{\"shared\":\"1\"}", cluster.read("n1", "/key/shared").body());

        String version = JSON.readTree(
                        cluster.acknowledged("PUT", "/key/shared", "2").body())
                .get("version")
                .asText();

        assertEquals(
                "[{\"LockIndex\":1,\"Key\":\"shared\",\"Flags\":18446744073709551615,\"Value\":\"Mg==\",\"Session\":\""
                        + session + "\",\"CreateIndex\":" + created + ",\"ModifyIndex\":" + version + "}]",
                get("kv/shared").body());
        HttpResponse<String> raw = get("kv/shared?raw");
        assertEquals("2", raw.body());
        assertEquals(List.of("sandbox"), raw.headers().allValues("Content-Security-Policy"));
    }

    @Test
    void aDeleteInOurTransactionRemovesFlagsAndLockThoughTheKeyIsPutAgain() throws Exception {
        put("kv/again?flags=7&acquire=" + session(""), "1");
        String putAndGet = "{\"op\":\"put\",\"key\":\"again\",\"value\":\"2\"},{\"op\":\"get\",\"key\":\"again\"}]}";

        JsonNode kept = JSON.readTree(cluster.acknowledged("POST", "/txn", "{\"success\":[" + putAndGet)
                .body());
        assertEquals(List.of("7"), kept.findValuesAsText("flags"));
        assertTrue(entry("again").has("Session"));

        JsonNode removed = JSON.readTree(
                cluster.acknowledged("POST", "/txn", "{\"success\":[{\"op\":\"delete\",\"key\":\"again\"}," + putAndGet)
                        .body());
        assertEquals(List.of(), removed.findValuesAsText("flags"));
        JsonNode entry = entry("again");
        assertFalse(entry.has("Session"));
        assertEquals(0, entry.get("Flags").asLong());
        assertEquals(entry.get("ModifyIndex"), entry.get("CreateIndex"));
    }

    @Test
    void listsCutKeysAtTheSeparator() throws Exception {
        for (String key : List.of("list/", "list/a", "list/b/", "list/b/1", "list/b/2", "list/c::d", "listed")) {
            put("kv/" + key, "");
        }

        assertEquals(
                "[\"list/\",\"list/a\",\"list/b/\",\"list/c::d\"]",
                get("kv/list/?keys&separator=/").body());
        assertEquals("[\"list/c::\"]", get("kv/list/c?keys&separator=::").body());
        assertEquals(6, JSON.readTree(get("kv/list%2F?recurse").body()).size());
        assertEquals("true", send("DELETE", "kv/list/?recurse", "").body());
        assertEquals(404, get("kv/list/?recurse").statusCode());
        assertEquals("[\"listed\"]", get("kv/list?keys").body());
    }

    @Test
    void aLargeTreeIsSentWhole() throws Exception {
        String value = "x".repeat(300_000);
        for (int i = 0; i < 5; i++) {
            put("kv/large/" + i, value);
        }

        JsonNode tree = JSON.readTree(get("kv/large/?recurse").body());

        assertEquals(5, tree.size());
        assertEquals(value, new String(tree.get(4).get("Value").binaryValue(), UTF_8));
    }

    @Test
    void aPrefixWithManyKeysIsListedAndWaitedOn() throws Exception {
        for (String folder : List.of("a", "b")) {
            cluster.acknowledged(
                    "POST",
                    "/key",
                    IntStream.range(0, 600)
                            .mapToObj(i -> "\"wide/" + folder + "/" + i + "\":\"\"")
                            .collect(Collectors.joining(",", "{", "}")));
        }
        String folders = "kv/wide/?keys&separator=/";
        assertEquals(1200, JSON.readTree(get("kv/wide/?recurse").body()).size());
        assertEquals("[\"wide/a/\",\"wide/b/\"]", get(folders).body());

        try (Socket waiting = ask(folders + "&index=" + index(folders))) {
            put("kv/wide/c", "");

            assertTrue(response(waiting).endsWith("[\"wide/a/\",\"wide/b/\",\"wide/c\"]"));
        }
    }

    @Test
    void aTransactionHappensWholeOrReportsEveryFailure() throws Exception {
        String set = "{\"kv\":{\"verb\":\"set\",\"Key\":\"txn/a\",\"Value\":\"MQ==\"},\"Node\":null}";
        String missing = "{\"KV\":{\"Verb\":\"get\",\"Key\":\"txn/none\"}}";

        HttpResponse<String> failed = send("PUT", "txn", "[" + missing + "," + set + "," + missing + "]");
        assertEquals(409, failed.statusCode());
        assertEquals(List.of("0", "2"), JSON.readTree(failed.body()).findValuesAsText("OpIndex"));
        assertEquals(404, get("kv/txn/a").statusCode());

        String done = put("txn", "[" + set + ",{\"KV\":{\"Verb\":\"get-tree\",\"Key\":\"txn/\"}}]");
        assertEquals(List.of("null", "MQ=="), JSON.readTree(done).findValuesAsText("Value"));
    }

    @Test
    void aBlockingQueryWakesForItsOwnChangesOnly() throws Exception {
        put("kv/wake/a", "1");
        put("kv/wake/b", "1");
        long before = index("kv/wake/?recurse");
        try (Socket tree = ask("kv/wake/?recurse&index=" + before)) {
            put("kv/wakeful", "1");
            assertEquals(before, index("kv/wake/?recurse&wait=100ms&index=" + before));
            assertEquals(0, tree.getInputStream().available());

            send("DELETE", "kv/wake/b", "");

            String response = response(tree);
            assertTrue(response.contains("wake/a") && !response.contains("wake/b"), response);
        }
        assertTrue(index("kv/wake/?recurse") > before);
    }

    @Test
    void theEndOfASessionWakesThoseWhoWaitAndDelaysItsLocks() throws Exception {
        String holder = session("{\"ttl\":\"15s\",\"Checks\":[\"serfHealth\"]}");
        String other = session("{}");
        assertEquals("true", put("kv/lock?acquire=" + holder, "held"));
        assertEquals("false", put("kv/lock?acquire=" + other, ""));
        assertEquals(
                "15s",
                JSON.readTree(put("session/renew/" + holder, ""))
                        .get(0)
                        .get("TTL")
                        .asText());

        try (Socket key = ask("kv/lock?consistent&index=" + index("kv/lock"));
                Socket info = ask("session/info/" + holder + "?index=" + index("session/list"))) {
            put("session/destroy/" + holder, "");

            String released = response(key);
            assertTrue(released.contains("\"Value\":\"aGVsZA==\",\"CreateIndex\""), released);
            assertTrue(response(info).endsWith("[]"));
        }
        assertEquals("false", put("kv/lock?acquire=" + other, ""));
        assertEquals(404, send("PUT", "session/renew/" + holder, "").statusCode());
        assertEquals(
                "invalid session \"" + holder + "\"",
                send("PUT", "kv/free?acquire=" + holder, "").body());
    }

    @Test
    void aThousandWaitingClientsHoldNoThreadsAndAreAllWoken() throws Exception {
        put("kv/many/key", "old");
        long index = index("kv/many/key");
        URI leader = cluster.uri(cluster.leader(), "/");
        List<Socket> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 1000; i++) {
                clients.add(ask(leader, (i % 2 == 0 ? "kv/many/key?" : "kv/many/?recurse&") + "index=" + index));
            }
            // The node has 16 workers, so these would wait for ever if each client held one.
            for (int i = 0; i < 50; i++) {
                cluster.put("beside/" + i, "1");
            }
            for (Socket client : clients) {
                assertEquals(0, client.getInputStream().available());
            }

            put("kv/many/key", "new");

            for (Socket client : clients) {
                assertTrue(response(client).contains("\"Value\":\"bmV3\""));
            }
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    @Test
    void aClientThatHasLeftIsNotWaitedFor() throws Exception {
        try (Socket client = ask("kv/never?index=999999999&wait=10m")) {
            client.shutdownOutput();

            assertTrue(response(client).startsWith("HTTP/1.1 404"));
        }
    }

    @Test
    void errorsHaveTheWordsThatClientsMatch() throws Exception {
        for (int chars : new int[] {1_600_000, 2_400_000, 12_000_000}) {
            String value = "A".repeat(chars);
            assertError(413, ".*is too large.*", send("PUT", "txn", "[" + set("state", '"' + value + '"') + "]"));
            assertError(413, "Value exceeds.*too large.*", send("PUT", "kv/state", value));
        }
        assertError(500, "Invalid Session TTL.*", send("PUT", "session/create", "{\"TTL\":\"5.0s\"}"));
        assertEquals(
                10_000_000_000L,
                JSON.readTree(get("agent/self").body())
                        .at("/Config/SessionTTLMin")
                        .asLong());
    }

    static void assertError(int status, String pattern, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), response.body());
        assertTrue(response.body().matches(pattern), response.body());
        assertEquals(List.of("true"), response.headers().allValues("Minos-Definite"));
    }

    private static String set(String key, String json) {
        return "{\"KV\":{\"Verb\":\"set\",\"Key\":\"" + key + "\",\"Value\":" + json + "}}";
    }

    @Test
    void theRootWithoutItsSlashIsRedirected() throws Exception {
        put("kv/root", "1");
        for (String method : List.of("GET", "DELETE")) {
            HttpResponse<String> response = send(method, "kv?recurse", "");
            assertEquals(301, response.statusCode());
            assertEquals(List.of("/v1/kv/?recurse"), response.headers().allValues("Location"));
        }
        assertEquals("1", get("kv/root?raw").body());
    }

    @Test
    void requestsAreReadAsLenientlyAsConsulReadsThem() throws Exception {
        put("kv/lenient?&&flags=1&flags=2&dc=", "1");
        assertEquals(
                1, entry("lenient?&&index=&wait=-1s&max_stale=").get("Flags").asInt());
        assertEquals(400, get("kv/lenient?max_stale=1s&consistent").statusCode());
        for (String delay : List.of("15.0", "15.9", "1.5e10", "\"+15s\"", "1,\"LockDelay\":15")) {
            String info = get("session/info/" + session("{\"LockDelay\":" + delay + "}"))
                    .body();
            assertEquals(15_000_000_000L, JSON.readTree(info).at("/0/LockDelay").asLong(), delay);
        }

        String operation = set("lenient", "[" + "104,".repeat(100) + "195,188]");
        put("txn", Collections.nCopies(128, operation).toString());
        assertEquals("h".repeat(100) + "ü", get("kv/lenient?raw").body());
        assertError(
                413,
                "Transaction contains too many.*",
                send("PUT", "txn", Collections.nCopies(129, operation).toString()));
        for (String bad : List.of("[256]", "[-1]", "[1.5]", "[[1]]", "[99999999999]")) {
            assertEquals(
                    400, send("PUT", "txn", "[" + set("lenient", bad) + "]").statusCode(), bad);
        }
    }

    /** Spring Cloud Consul lists the services for its health, and watches that list. */
    @Test
    void theCatalogHasNoServices() throws Exception {
        HttpResponse<String> services = get("catalog/services");
        assertEquals(200, services.statusCode());
        assertEquals(JSON.createObjectNode(), JSON.readTree(services.body()));
        long began = System.nanoTime();
        assertEquals(index(services), index("catalog/services?wait=50ms&index=" + index(services)));
        assertTrue(System.nanoTime() - began >= 50_000_000, "the query must block");
    }

    @Test
    void whatIsNotSupportedIsRefused() throws Exception {
        assertEquals(501, get("catalog/nodes").statusCode());
        assertEquals(405, send("POST", "kv/refused", "1").statusCode());
        assertEquals(500, send("PUT", "kv/refused?dc=other", "1").statusCode());
        assertEquals(400, send("PUT", "kv/refused?cas=x", "1").statusCode());
        assertEquals(
                400, send("PUT", "session/create", "{\"Checks\":[\"web\"]}").statusCode());
        assertEquals(400, send("PUT", "txn", "[{\"Node\":{\"Verb\":\"get\"}}]").statusCode());
        assertEquals(400, send("PUT", "txn", "[{\"KV\":").statusCode());
        assertEquals(400, send("PUT", "txn", "").statusCode());
        assertEquals(400, get("kv/refused?index=1&wait=5").statusCode());
        assertEquals(
                403,
                cluster.send("n1", "PUT", "/v1/kv/refused", "1", "Origin", "http://other.example")
                        .statusCode());
        assertEquals(404, get("kv/refused").statusCode());
    }

    @Test
    void aRestoredBackupHasFlagsSessionsAndLocksAndNoLowerIndex(@TempDir Path directory) throws Exception {
        String session = session("");
        put("kv/kept/lock?flags=9&acquire=" + session, "1");
        put("kv/kept/gone", "");
        send("DELETE", "kv/kept/gone", "");
        HttpResponse<String> before = get("kv/kept/?recurse");

        try (TestCluster restored = TestCluster.prepare(directory, 1)) {
            try (InputStream backup =
                    cluster.uri(cluster.leader(), "/backup").toURL().openStream()) {
                Restore.run(backup, "the backup", restored.data("n1"), "n1");
            }
            restored.start();

            HttpResponse<String> after = restored.get("n1", "/v1/kv/kept/?recurse");
            assertEquals(before.body(), after.body());
            assertTrue(index(after) >= index(before));
            restored.acknowledged("PUT", "/v1/session/destroy/" + session, "");
            assertFalse(restored.get("n1", "/v1/kv/kept/lock").body().contains(session));
        }
    }

    private static Socket ask(String path) throws IOException {
        return ask(cluster.uri(cluster.follower(), "/"), path);
    }

    static Socket ask(URI node, String path) throws IOException {
        return ask(node, "GET", path);
    }

    static Socket ask(URI node, String method, String path) throws IOException {
        Socket socket = new Socket(node.getHost(), node.getPort());
        socket.setSoTimeout(60_000);
        socket.getOutputStream()
                .write((method + " /v1/" + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                        .getBytes(UTF_8));
        return socket;
    }

    static String response(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
}
