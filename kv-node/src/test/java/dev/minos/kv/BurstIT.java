package dev.minos.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Sends a young cluster a burst of each kind of write in turn, each request on a connection of its own. */
@Isolated
final class BurstIT {
    private static final int REQUESTS = 3000;
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Request(String line, String body) {}

    /** @param bodies of the responses with the status 200 */
    private record Outcome(List<String> bodies, long entries) {
        List<String> field(String name) throws IOException {
            List<String> values = new ArrayList<>();
            for (String body : bodies) {
                values.add(JSON.readTree(body).path(name).asText());
            }
            return values;
        }
    }

    @Test
    @TakesLong
    void smallWritesShareEntriesAndNoneIsIndeterminate(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = servers(directory, "5s")) {
            List<String> leases = shared(cluster, REQUESTS, i -> new Request("POST /lease?ttl=1h", ""))
                    .field("lease");
            assertEquals(leases.size(), leases.stream().distinct().count());
            shared(cluster, leases.size(), i -> new Request("PUT /key/a" + i + "?lease=" + leases.get(i), "1"));
            shared(cluster, leases.size(), i -> new Request("PUT /lease/" + leases.get(i), ""));
            shared(cluster, leases.size(), i -> new Request("DELETE /lease/" + leases.get(i), ""));
            String put = "{\"success\":[{\"op\":\"put\",\"key\":\"t%d\",\"value\":\"1\"}]}";
            shared(cluster, REQUESTS, i -> new Request("POST /txn", put.formatted(i)));
            shared(cluster, REQUESTS, i -> new Request("PUT /v1/kv/p" + i, "1"));
            shared(cluster, REQUESTS, i -> new Request("PUT /v1/kv/c" + i + "?cas=0", "1"));

            List<String> sessions = shared(cluster, REQUESTS, i -> new Request("PUT /v1/session/create", "{}"))
                    .field("ID");
            int count = sessions.size();
            Outcome locks =
                    shared(cluster, count, i -> new Request("PUT /v1/kv/l" + i + "?acquire=" + sessions.get(i), ""));
            assertFalse(locks.bodies().stream().anyMatch(body -> body.contains("false")), "a free lock was refused");
            shared(cluster, count, i -> new Request("PUT /v1/session/destroy/" + sessions.get(i), ""));

            // These cannot share entries.
            burst(cluster, REQUESTS, i -> new Request("PUT /key/same", "1"));
            burst(cluster, REQUESTS, i -> new Request("DELETE /key?prefix=t" + i + "/", ""));
            String large = "x".repeat(1_000_000);
            burst(cluster, 200, i -> new Request("PUT /key/large" + i, large));
        }
    }

    @Test
    @TakesLong
    void aNodeRefusesDefinitelyWhatItCannotFinishInTime(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = servers(directory, "3s")) {
            Outcome outcome = burst(cluster, 2 * REQUESTS, i -> new Request("PUT /key/same", "1"));

            assertFalse(outcome.bodies().isEmpty());
        }
    }

    /** The election timeout allows for a machine on which the three nodes and the test share two cores. */
    private static TestCluster servers(Path directory, String writeTimeout) throws Exception {
        TestCluster cluster =
                TestCluster.prepare(directory, 3, "--write-timeout", writeTimeout, "--election-timeout", "1s..3s");
        cluster.ids().forEach(id -> cluster.node(id).runAsServer());
        return cluster.start();
    }

    private static Outcome shared(TestCluster cluster, int count, IntFunction<Request> requests) throws Exception {
        Outcome outcome = burst(cluster, count, requests);
        assertTrue(
                outcome.bodies().size() > 2 * outcome.entries(),
                requests.apply(0) + ": " + outcome.bodies().size() + " writes in " + outcome.entries() + " entries");
        return outcome;
    }

    /** A lease is renewed behind the burst. The leader must keep its term, and every failure must be definite. */
    private static Outcome burst(TestCluster cluster, int count, IntFunction<Request> requests) throws Exception {
        String leader = cluster.leader();
        JsonNode lease = JSON.readTree(cluster.change("/lease?ttl=1h", "")).path("lease");
        JsonNode term = JSON.readTree(cluster.status(leader)).path("term");
        long applied = cluster.applied(leader);
        URI uri = cluster.uri(leader, "/");
        List<Socket> sockets = new ArrayList<>();
        List<String> bodies = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                sockets.add(new Socket(uri.getHost(), uri.getPort()));
                send(sockets.get(i), requests.apply(i));
            }
            assertEquals(
                    200, cluster.send(leader, "PUT", "/lease/" + lease, null).statusCode());
            for (Socket socket : sockets) {
                String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
                if (response.startsWith("HTTP/1.0 200") || response.startsWith("HTTP/1.1 200")) {
                    bodies.add(response.substring(response.indexOf("\r\n\r\n")).strip());
                } else {
                    assertTrue(response.matches("(?s).*(Minos-Definite: |\"definite\":)true.*"), response);
                }
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        assertEquals(term, JSON.readTree(cluster.status(leader)).path("term"));
        return new Outcome(bodies, cluster.applied(leader) - applied);
    }

    private static void send(Socket socket, Request request) throws IOException {
        socket.setSoTimeout(60_000);
        String text = request.line() + " HTTP/1.0\r\nHost: 127.0.0.1\r\nContent-Length: "
                + request.body().length() + "\r\n\r\n" + request.body();
        socket.getOutputStream().write(text.getBytes(UTF_8));
    }
}
