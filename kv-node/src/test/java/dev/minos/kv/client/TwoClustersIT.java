package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.fixture.TestNode;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of two, whose follower finds a node of another cluster at the leader's HTTP address. */
final class TwoClustersIT {
    private static TestCluster real;
    private static TestCluster other;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        other = TestCluster.embedded(Files.createDirectory(directory.resolve("other")), 1);
        real = TestCluster.prepare(Files.createDirectory(directory.resolve("real")), 2);
        TestNode leader = real.node("n1");
        TestNode follower = real.node("n2");
        real.start().put("k", "real");
        real.stop("n2");
        String peers = "n1=" + leader.raft + "/" + leader.http + "/" + other.node("n1").http + ",n2=" + follower.raft
                + "/" + follower.http;
        real.launchAlone("n2", "--peers", peers, "--on-follower", "forward", "--election-timeout", "60s..61s");
        real.awaitReady("n2");
        // A node's first election ignores that timeout, so n2 may have won it.
        real.makeLeader("n1");
        real.awaitReady("n2");
    }

    @AfterAll
    static void stop() throws InterruptedException {
        real.close();
        other.close();
    }

    @Test
    void aRequestForAnotherClusterIsRefusedBeforeItHasAnEffect() throws Exception {
        HttpResponse<String> refused = other.send("n1", "PUT", "/key/a", "1", "Minos-Cluster", real.clusterId("n1"));

        assertEquals(503, refused.statusCode());
        assertTrue(refused.body().matches(".*\"wrong_cluster\".*\"definite\":true.*"), refused.body());
        assertEquals(Optional.of(other.clusterId("n1")), refused.headers().firstValue("Minos-Cluster"));
        assertEquals(404, other.read("n1", "/key/a").statusCode());
        other.acknowledged("PUT", "/key/a", "1", "Minos-Cluster", other.clusterId("n1"));
    }

    @Test
    void aFollowerForwardsNoWriteToAnotherCluster() throws Exception {
        HttpResponse<String> refused = real.send("n2", "PUT", "/key/b", "1");

        assertEquals(404, other.read("n1", "/key/b").statusCode());
        assertTrue(refused.body().matches(".*\"no_leader\".*another cluster.*\"definite\":true.*"), refused.body());
    }

    @Test
    void aFollowerTakesNoReadIndexFromAnotherCluster() throws Exception {
        HttpResponse<String> refused = real.get("n2", "/key/k?level=consistent");

        assertEquals(503, refused.statusCode());
        assertTrue(refused.body().contains("wrong_cluster"), refused.body());
    }

    @Test
    void aNewClientIsNotToldThatAKeyIsAbsent() {
        try (KvClient kv = KvClient.builder(other.node("n1").http, real.node("n2").http, real.node("n1").http)
                .deadline(Duration.ofSeconds(60))
                .build()) {
            assertEquals(Optional.of(Bytes.of("real")), kv.get("k").map(Entry::value));
        }
    }
}
