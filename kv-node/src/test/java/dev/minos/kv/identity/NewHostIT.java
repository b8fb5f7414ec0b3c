package dev.minos.kv.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other ports stand for a new host. */
final class NewHostIT {
    @TempDir
    Path directory;

    @Test
    @TakesLong
    void aKnownIdIsRefusedWithStepsThatWork() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3)) {
            cluster.put("k", "v");
            String old = cluster.node("n3").http;
            cluster.stop("n3");
            DataFiles.delete(cluster.data("n3"));
            cluster.node("n3").move();
            cluster.launch("n3");
            assertRefused(cluster, "n3", old, "POST /remove");
            cluster.join("n3", "n1");
            assertRefused(cluster, "n3", old, "POST /remove");

            cluster.change("/remove", "{\"id\":\"n3\"}");
            cluster.join("n3", "n1");
            assertRefused(cluster, "n3", old, "--join");

            cluster.add("n4").http = cluster.node("n3").http;
            cluster.node("n4").raft = cluster.node("n3").raft;
            Files.move(cluster.data("n3"), cluster.data("n4"));
            cluster.join("n4", "n1");
            cluster.awaitJoined("n4");
            cluster.awaitStale("n4", "k", "v");

            // This leader has no --peers, and would add a node that n1 could never reach.
            cluster.makeLeader("n4");
            old = cluster.node("n2").http;
            cluster.change("/remove", "{\"id\":\"n2\"}");
            assertEquals(0, cluster.awaitExit("n2"));
            cluster.node("n2").move();
            cluster.join("n2", "n4");
            assertRefused(cluster, "n2", old, "an empty directory");
            DataFiles.delete(cluster.data("n2"));
            cluster.join("n2", "n4");
            assertRefused(cluster, "n2", old, "an empty directory");
        }
    }

    @Test
    @TakesLong
    void anIdThatNoPeersNameAndAnotherNameOfTheSameHostAreAccepted() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 2)) {
            cluster.join("n3", "n1");
            cluster.awaitJoined("n3");
            for (String id : List.of("n3", "n2")) {
                cluster.change("/remove", "{\"id\":\"" + id + "\"}");
                assertEquals(0, cluster.awaitExit(id));
                DataFiles.delete(cluster.data(id));
                if (id.equals("n3")) {
                    cluster.node(id).move();
                } else {
                    cluster.node(id).http = cluster.node(id).http.replace("127.0.0.1", "localhost");
                }
                cluster.join(id, "n1");
                cluster.awaitJoined(id);
                cluster.put("k", id);
                cluster.awaitStale(id, "k", id);
            }
        }
    }

    private static void assertRefused(TestCluster cluster, String id, String old, String step) {
        // A join that merely fails is repeated for a minute.
        cluster.await(id + " to exit", Duration.ofSeconds(20), () -> !cluster.alive(id));
        String output = cluster.output(id);
        assertEquals(65, cluster.awaitExit(id), output);
        for (String part : List.of("cannot keep its id", old, "a new --id", step)) {
            assertTrue(output.contains(part), output);
        }
    }
}
