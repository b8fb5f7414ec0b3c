package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three nodes, broken and restarted. */
@Execution(ExecutionMode.CONCURRENT)
final class ClusterIT {
    private static final int KEYS = 10;

    @TempDir
    Path directory;

    @Test
    void whatWasAcknowledgedOutlivesTheLeaderAndEveryRestart() throws Exception {
        try (TestCluster cluster = TestCluster.processes(directory, 3, "--watch-history", "20")) {
            String first = cluster.leader();
            for (int i = 0; i < KEYS; i++) {
                cluster.put("k" + i, "before" + i);
            }
            HttpResponse<String> once = writeOnce(cluster);
            List<String> seen = watchFromTheBeginning(cluster, first);

            cluster.kill(first);

            cluster.put("k0", "after");

            String second = cluster.leader();
            assertNotEquals(first, second);
            holdsEverything(cluster, second, once);
            resumeTheWatch(cluster, second, seen);

            cluster.launch(first);
            cluster.awaitStale(first, "k0", "after");
            for (String id : cluster.ids()) {
                cluster.kill(id);
            }
            // What matters now is what the killed processes left on disk.
            for (String id : cluster.ids()) {
                cluster.node(id).runEmbedded();
                cluster.launch(id);
            }
            String third = cluster.leader();
            holdsEverything(cluster, third, once);
        }
    }

    private static HttpResponse<String> writeOnce(TestCluster cluster) {
        return cluster.acknowledged("PUT", "/key/w/0", "v", "Idempotency-Key", "c:1");
    }

    private static void holdsEverything(TestCluster cluster, String leader, HttpResponse<String> once)
            throws Exception {
        for (int i = 0; i < KEYS; i++) {
            String value = i == 0 ? "after" : "before" + i;
            assertEquals(
                    "{\"k" + i + "\":\"" + value + "\"}",
                    cluster.read(leader, "/key/k" + i).body());
        }
        HttpResponse<String> again = writeOnce(cluster);
        assertEquals(once.body(), again.body());
        assertEquals("true", again.headers().firstValue("Minos-Repeated").orElseThrow());
    }

    private static List<String> watchFromTheBeginning(TestCluster cluster, String id) throws Exception {
        BlockingQueue<String> events = cluster.watch(id, "prefix=w/&after=0");
        for (int i = 1; i < 5; i++) {
            cluster.put("w/" + i, "v");
            cluster.put("other/" + i, "v");
        }
        List<String> seen = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            seen.add(Objects.requireNonNull(events.poll(30, TimeUnit.SECONDS), "no event " + i));
        }
        return seen;
    }

    /** At another node, behind the last event that was seen; until so much has happened that nobody knows it any more. */
    private static void resumeTheWatch(TestCluster cluster, String id, List<String> seen) throws Exception {
        String last = seen.get(4).split(" ", -1)[0];
        cluster.put("w/5", "v");
        BlockingQueue<String> resumed = cluster.watch(id, "prefix=w/", "Last-Event-ID", last);
        cluster.put("w/6", "v");
        for (int i = 5; i < 7; i++) {
            seen.add(Objects.requireNonNull(resumed.poll(30, TimeUnit.SECONDS), "no event " + i));
        }
        for (int i = 0; i < 7; i++) {
            assertTrue(seen.get(i).contains(" put {\"key\":\"w/" + i + "\""), seen.toString());
        }
        for (int i = 0; i < 30; i++) {
            cluster.put("x" + i, "v");
        }
        assertEquals("refused 410", cluster.watch(id, "", "Last-Event-ID", last).poll(30, TimeUnit.SECONDS));
    }

    /** So that its watchers go where changes still happen. */
    @Test
    void aNodeWithoutALeaderEndsItsWatches() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 2, "--election-timeout", "2s..3s")) {
            String left = cluster.follower();
            BlockingQueue<String> watch = cluster.watchUntilItEnds(left, "prefix=a");
            assertEquals("open", watch.poll(30, TimeUnit.SECONDS));
            cluster.stop(cluster.allBut(left));
            assertEquals("ended", watch.poll(30, TimeUnit.SECONDS));
            assertEquals("refused 503", cluster.watch(left, "prefix=a").poll(30, TimeUnit.SECONDS));
        }
    }

    @Test
    @TakesLong
    void aFarBehindNodeGetsASnapshot() throws Exception {
        try (TestCluster cluster =
                TestCluster.embedded(directory, 3, "--snapshot-every", "20", "--segment-bytes", "16384")) {
            String behind = cluster.follower();
            cluster.put("early", "1");
            cluster.awaitStale(behind, "early", "1");
            cluster.stop(behind);

            String leader = cluster.leader();
            String value = "x".repeat(1000);
            for (int i = 0; i < 120; i++) {
                cluster.put("k" + i, value + i);
            }
            cluster.await("the log to be purged", () -> cluster.firstLogIndex(leader) > 40);

            cluster.node(behind).runAsProcess();
            cluster.launch(behind);
            cluster.awaitStale(behind, "k119", value + "119");
            cluster.awaitStale(behind, "k0", value + "0");
            cluster.awaitStale(behind, "early", "1");
            assertTrue(
                    cluster.log(behind).contains("snapshot installed"),
                    "it replayed a log that the leader no longer has");

            // What came by snapshot is there after a restart, too.
            cluster.kill(behind);
            cluster.node(behind).runEmbedded();
            cluster.launch(behind);
            cluster.awaitStale(behind, "k1", value + "1");
            cluster.put("late", "1");
            cluster.awaitStale(behind, "late", "1");
        }
    }
}
