package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.FreePorts;
import dev.minos.kv.fixture.NodeHttp;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Session;
import dev.minos.kv.store.StoreLimits;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A retry that arrives after more clients than the replicated table holds. */
final class ManyClientsIT {
    private static final int CLIENTS_PER_ENTRY = 1000;

    @Test
    @TakesLong
    void aRetryIsRecognisedAfterManyOtherClientsAndARestart(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            HttpResponse<String> first = cluster.acknowledged("PUT", "/key/k", "old", "Idempotency-Key", "early:1");
            cluster.put("k", "new");
            KvGroup group = ((EmbeddedNode) cluster.node("n1").run()).firstGroup();
            for (int from = 0; from <= StoreLimits.DEFAULT.sessions(); from += CLIENTS_PER_ENTRY) {
                group.write(new Command.Together(IntStream.range(from, from + CLIENTS_PER_ENTRY)
                                .mapToObj(ManyClientsIT::writeOf)
                                .toList()))
                        .join();
            }
            cluster.stop("n1");
            cluster.start();

            HttpResponse<String> retry = cluster.acknowledged("PUT", "/key/k", "old", "Idempotency-Key", "early:1");

            assertEquals("{\"k\":\"new\"}", cluster.read("n1", "/key/k").body());
            assertEquals(Optional.of("true"), retry.headers().firstValue("Minos-Repeated"));
            assertEquals(first.body(), retry.body());
            HttpResponse<String> reused = cluster.send("n1", "PUT", "/key/k", "other", "Idempotency-Key", "early:1");
            assertTrue(reused.body().contains("idempotency_key_reused"), reused.body());
        }
    }

    @Test
    void atTheLimitANewClientIsRefusedDefinitelyAndOthersAreServed(@TempDir Path directory) throws Exception {
        CommandLine line = NodeMain.commandLine();
        line.parseArgs("--id=n1", "--data=" + directory, "--http=127.0.0.1:0", "--raft=127.0.0.1:" + FreePorts.next());
        NodeConfig config = withTableOfOne(line.<NodeMain>getCommand().config());
        NodeHttp http = new NodeHttp(null, null);
        try (KvNode node = KvNode.start(config, why -> {})) {
            URI key = URI.create("http://127.0.0.1:" + node.http().getPort() + "/key/k");
            for (int i = 0; i < 26; i++) {
                String client = "c" + i + ":1";
                Await.until(
                        "a write of " + client,
                        Duration.ofMinutes(1),
                        () -> http.send(key, "PUT", client, "Idempotency-Key", client)
                                        .statusCode()
                                == 200);
            }

            String refused =
                    http.send(key, "PUT", "refused", "Idempotency-Key", "new:1").body();

            assertTrue(refused.contains("\"overloaded\"") && refused.contains("\"definite\":true"), refused);
            assertEquals(
                    200,
                    http.send(key, "PUT", "c0:1", "Idempotency-Key", "c0:1").statusCode());
            assertEquals("{\"k\":\"c25:1\"}", http.send(key, "GET", null).body());
            assertEquals(
                    200,
                    http.send(key, "PUT", "next", "Idempotency-Key", "c0:2").statusCode());
            assertEquals(200, http.send(key, "PUT", "plain").statusCode());
        }
    }

    private static NodeConfig withTableOfOne(NodeConfig c) {
        StoreLimits limits =
                new StoreLimits(c.storeLimits().events(), c.storeLimits().eventBytes(), 1);
        return new NodeConfig(
                c.self(),
                c.peers(),
                c.join(),
                c.data(),
                c.groups(),
                c.cacheBytes(),
                c.electionMin(),
                c.electionMax(),
                c.consistentReads(),
                c.snapshotEvery(),
                c.segmentBytes(),
                c.writeTimeout(),
                c.limits(),
                limits,
                c.failpoints(),
                c.security(),
                c.onFollower(),
                c.leaderLease());
    }

    private static Command.Write writeOf(int client) {
        byte[] key = {'x', (byte) (client % CLIENTS_PER_ENTRY >> 8), (byte) (client % CLIENTS_PER_ENTRY)};
        return new Command.Write(List.of(new Change(key, key, Change.NEVER)), List.of(), new Session("c" + client, 1));
    }
}
