package dev.minos.kv.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.store.consul.Operation;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scopes and prefixes on the routes of Consul's API. The secret of a token is its name with a suffix. */
final class ConsulTokensIT {
    private static final String SECRET = "-s3cret";
    private static final String ROOT = line("root", "write");
    private static final List<String> OTHERS = List.of(
            line("app", "write app/"), line("peer", "write app/"), line("reader", "read app/"), line("admin", "admin"));

    private static TestCluster cluster;
    private static Path tokens;

    private static String line(String name, String grant) {
        return name + " " + HexFormat.of().formatHex(Tokens.hash(name + SECRET)) + " " + grant;
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        tokens = directory.resolve("tokens");
        writeTokens(line("revoked", "read"));
        cluster =
                TestCluster.prepare(directory, 1, "--tokens", tokens.toString()).withProcesses("n1");
        cluster.launch("n1");
        cluster.awaitHealthy("n1");
        assertEquals(200, status("root", "PUT", "kv/other", "hidden"));
        assertEquals(200, status("root", "PUT", "kv/app/k", "1"));
    }

    private static void writeTokens(String more) throws IOException {
        Files.writeString(tokens, String.join("\n", ROOT, String.join("\n", OTHERS), more));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        String log = cluster.log("n1");
        cluster.close();
        assertFalse(log.contains(SECRET), log);
    }

    private static HttpResponse<String> send(String token, String method, String path, String body) throws IOException {
        return cluster.send("n1", method, "/v1/" + path, body, "X-Consul-Token", token + SECRET);
    }

    private static int status(String token, String method, String path, String body) throws IOException {
        return send(token, method, path, body).statusCode();
    }

    private static String txn(String verb, String key, String session) {
        return "[{\"KV\":{\"Verb\":\"get\",\"Key\":\"app/k\"}},{\"KV\":{\"Verb\":\"" + verb + "\",\"Key\":\"" + key
                + "\",\"Session\":\"" + session + "\"}}]";
    }

    private static String session(String token) throws IOException {
        return new ObjectMapper()
                .readTree(send(token, "PUT", "session/create", "").body())
                .get("ID")
                .asText();
    }

    @Test
    void aTokenComesInEitherHeaderOrInTheQuery() throws Exception {
        assertEquals(200, cluster.get("n1", "/v1/kv/other?token=root" + SECRET).statusCode());
        assertEquals(
                200,
                cluster.send("n1", "GET", "/v1/kv/other", "", "Authorization", "Bearer root" + SECRET)
                        .statusCode());
        assertEquals(403, cluster.get("n1", "/v1/kv/other?token=wrong" + SECRET).statusCode());
        assertEquals(
                400,
                cluster.get("n1", "/v1/kv/other?index=x&token=root" + SECRET).statusCode());
        assertEquals(
                401,
                cluster.send("n1", "GET", "/key/other", "", "X-Consul-Token", "root" + SECRET)
                        .statusCode());
        assertFalse(
                cluster.get("n1", "/v1/kv/other?token=wrong" + SECRET).body().contains(SECRET));
    }

    @Test
    void everyRouteNeedsATokenAndItsScope() throws Exception {
        String id = session("root");
        for (String path : List.of("status/leader", "status/peers", "agent/self")) {
            assertEquals(403, cluster.get("n1", "/v1/" + path).statusCode(), path);
            assertEquals(200, status("admin", "GET", path, ""), path);
        }
        for (String path :
                List.of("kv/app/k", "kv/app/?keys", "session/list", "session/node/n1", "session/info/" + id)) {
            assertEquals(403, status("admin", "GET", path, ""), path);
            assertEquals(200, status("reader", "GET", path, ""), path);
        }
        for (String path : List.of("kv/app/k", "session/create", "session/renew/" + id, "session/destroy/" + id)) {
            assertEquals(403, status("reader", "PUT", path, ""), path);
        }
        assertEquals(403, status("reader", "DELETE", "kv/app/k", ""));
        assertEquals(403, status("admin", "PUT", "txn", txn("get", "app/k", "")));
        assertEquals(200, status("reader", "PUT", "txn", txn("get-tree", "app/", "")));
        for (String verb : List.of("set", "cas", "lock", "unlock", "delete", "delete-cas", "delete-tree")) {
            assertEquals(403, status("reader", "PUT", "txn", txn(verb, "app/k", id)), verb);
        }
    }

    @Test
    void noRequestReachesAKeyOutsideThePrefixes() throws Exception {
        String id = session("app");
        for (String path : List.of(
                "other", "?recurse", "?keys", "app?recurse", "other?raw", "other?prefix=app/", "other?acquire=" + id)) {
            for (String method : List.of("GET", "PUT", "DELETE")) {
                assertEquals(403, status("app", method, "kv/" + path, ""), method + " " + path);
            }
        }
        for (Operation.Verb each : Operation.Verb.values()) {
            String verb = each.name().toLowerCase(Locale.ROOT).replace('_', '-');
            assertEquals(403, status("app", "PUT", "txn", txn(verb, "other", id)), verb);
        }
        assertEquals(403, status("app", "PUT", "txn", txn("delete-tree", "", id)));
        assertEquals("hidden", send("root", "GET", "kv/other?raw", "").body());
    }

    @Test
    void aTokenWithPrefixesUsesOnlyItsOwnSessionsAndOnlyWithinThem() throws Exception {
        String id = session("app");
        assertEquals("true", send("app", "PUT", "kv/app/lock?acquire=" + id, "").body());

        for (String path : List.of("kv/app/x?acquire=", "kv/app/lock?release=", "session/renew/", "session/destroy/")) {
            assertEquals(403, status("peer", "PUT", path + id, ""), path);
        }
        assertEquals(403, status("peer", "PUT", "txn", txn("unlock", "app/lock", id)));
        assertEquals("[]", send("peer", "GET", "session/list", "").body());
        assertEquals("[]", send("peer", "GET", "session/info/" + id, "").body());
        assertEquals(200, status("app", "PUT", "session/renew/" + id, ""));

        assertEquals("true", send("root", "PUT", "kv/outside?acquire=" + id, "").body());
        assertEquals(403, status("app", "PUT", "session/destroy/" + id, ""));
        assertEquals("true", send("root", "PUT", "kv/outside?release=" + id, "").body());
        assertEquals(200, status("app", "PUT", "session/destroy/" + id, ""));
        assertEquals(404, status("app", "PUT", "session/renew/" + id, ""));
        assertEquals(404, status("app", "PUT", "session/renew/" + new UUID(5, 77), ""));
    }

    @Test
    void revokingATokenEndsItsBlockingQueries() throws Exception {
        URI node = cluster.uri("n1", "/");
        try (Socket client = new Socket(node.getHost(), node.getPort())) {
            client.setSoTimeout(60_000);
            String request =
                    "GET /v1/kv/other?index=99999999&token=revoked" + SECRET + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
            client.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            assertEquals(200, status("revoked", "GET", "kv/other", ""));

            writeTokens("");

            assertEquals(-1, client.getInputStream().read());
        }
    }
}
