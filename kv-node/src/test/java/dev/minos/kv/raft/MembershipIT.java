package dev.minos.kv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.CounterReads;
import dev.minos.kv.fixture.FreePorts;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.fixture.TestNode;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Members come and go while the cluster serves. */
@Execution(ExecutionMode.CONCURRENT)
final class MembershipIT {
    @TempDir
    Path directory;

    @Test
    @TakesLong
    void aDeadNodeIsReplacedAndEveryMemberRestarted() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3)) {
            cluster.put("k", "1");
            String dead = cluster.leader().equals("n2") ? "n3" : "n2";
            try (CounterReads reads = new CounterReads(cluster)) {
                reads.awaitReads(10);
                cluster.stop(dead);
                cluster.change("/remove", "{\"id\":\"" + dead + "\"}");
                cluster.add("n4").runAsProcess();
                cluster.join("n4", cluster.leader());
                cluster.awaitReady("n4");
                cluster.awaitJoined("n4");
                reads.awaitReads(20);
            }
            cluster.awaitStale("n4", "k", "1");
            assertFalse(cluster.status("n4").contains("\"" + dead + "\""), cluster.status("n4"));

            refusesNonsense(cluster, cluster.leader());
            cluster.change("/transfer", "{\"to\":\"n4\"}");
            cluster.put("k", "2");
            everyMemberAnswersConsistentReads(cluster, "2");

            for (String id : List.of("n1", "n4")) {
                String before = cluster.leader();
                cluster.node(id).run().terminate();
                cluster.put("k", "while " + id + " is down");
                assertEquals(143, cluster.awaitExit(id));
                assertNotEquals(id, cluster.leader(), "after " + before);
                if (id.equals(before) && id.equals("n4")) {
                    assertTrue(cluster.log(id).contains("msg=\"handed the leadership over\" to=n"), cluster.log(id));
                }
                cluster.node(id).runEmbedded();
                cluster.launch(id);
                cluster.awaitReady(id);
                everyMemberAnswersConsistentReads(cluster, "while " + id + " is down");
            }
        }
    }

    private static void refusesNonsense(TestCluster cluster, String leader) throws IOException {
        String taken = "{\"id\":\"n4\",\"raft\":\"127.0.0.1:" + FreePorts.next() + "\"}";
        assertEquals(409, post(cluster, leader, "/join", taken));
        assertEquals(409, post(cluster, leader, "/transfer", "{\"to\":\"n9\"}"));
        assertEquals(200, post(cluster, leader, "/remove", "{\"id\":\"n9\"}"));
        assertEquals(400, post(cluster, leader, "/remove", "{}"));
        assertEquals(400, post(cluster, leader, "/join", "{\"id\":\"n9\",\"raft\":\"nowhere\"}"));
    }

    /** {@code POST /join} as the course's raftdb has it; adding a member twice changes nothing. */
    private static void theBodyOfRaftdbIsUnderstood(TestCluster cluster) throws Exception {
        cluster.change("/join", "{\"id\":\"n2\",\"addr\":\"" + cluster.node("n2").raft + "\"}");
    }

    private static void everyMemberAnswersConsistentReads(TestCluster cluster, String value) throws Exception {
        for (String id : cluster.ids()) {
            if (cluster.alive(id)) {
                cluster.awaitReady(id);
                HttpResponse<String> read = cluster.read(id, "/key/k");
                assertEquals("{\"k\":\"" + value + "\"}", read.body(), id);
                assertEquals(id, read.headers().firstValue("Minos-Node").orElseThrow());
            }
        }
    }

    @Test
    void aClusterGrowsFromOneNodeAndTellsItsNumbers() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(
                directory,
                1,
                "--consistent-reads",
                "log",
                "--on-follower",
                "forward",
                "--election-timeout",
                "2s..4s")) {
            cluster.put("k", "1");
            // Both at once: one of them is told to come again.
            cluster.join("n2", "n1");
            cluster.join("n3", "n1");
            cluster.awaitReady("n2");
            cluster.awaitJoined("n2");
            cluster.awaitJoined("n3");
            cluster.awaitReady("n3");
            theBodyOfRaftdbIsUnderstood(cluster);
            cluster.awaitStale("n3", "k", "1");
            everyMemberAnswersConsistentReads(cluster, "1");

            cluster.stop(cluster.leader());
            cluster.put("k", "2");
            everyMemberAnswersConsistentReads(cluster, "2");
            String leader = cluster.leader();
            String metrics = cluster.get(leader, "/metrics").body();
            assertTrue(metrics.contains("\nminos_role{role=\"leader\"} 1.0\n"), metrics);
            String follower = cluster.follower();
            cluster.await(
                    "the lag of " + follower,
                    () -> cluster.get(leader, "/metrics")
                            .body()
                            .contains("\nminos_follower_lag{follower=\"" + follower + "\"} 0.0\n"));
            assertTrue(
                    metrics.contains(
                            "level=\"consistent\",method=\"GET\",path=\"/key/{key}\",status=\"200\",le=\"+Inf\""),
                    metrics);
            assertTrue(metrics.contains("\nminos_leader 1.0\n"), metrics);
            assertTrue(metrics.contains("\nminos_members 3.0\n"), metrics);
            assertTrue(
                    metrics.contains("level=\"\",method=\"PUT\",path=\"/key/{key}\",status=\"200\",le=\"+Inf\""),
                    metrics);
        }
    }

    @Test
    @TakesLong
    void aNodeWithPeersIsAddedWhileAMemberIsDown() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3)) {
            cluster.stop("n3");
            TestNode joiner = cluster.add("n4");
            cluster.launch("n4");

            cluster.change("/join", "{\"id\":\"n4\",\"raft\":\"" + joiner.raft + "\"}");

            cluster.put("k", "1");
            cluster.awaitStale("n4", "k", "1");
        }
    }

    @Test
    @TakesLong
    void aRemovedMemberLearnsItFromALeaderThatItHasNeverMetAndThenRejoins() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 2)) {
            cluster.join("n3", "n1");
            cluster.awaitJoined("n3");
            cluster.stop("n3");
            cluster.change("/remove", "{\"id\":\"n3\"}");
            cluster.join("n4", "n1");
            cluster.awaitJoined("n4");
            cluster.makeLeader("n4");

            cluster.join("n3", "n1");
            assertEquals(0, cluster.awaitExit("n3"));

            cluster.join("n3", "n1");
            cluster.put("k", "1");
            cluster.awaitStale("n3", "k", "1");
        }
    }

    @Test
    @TakesLong
    void aRemovedListenerExits() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            cluster.join("n2", "n1", "--listeners", "n2");
            cluster.awaitJoined("n2");

            cluster.change("/remove", "{\"id\":\"n2\"}");

            assertEquals(0, cluster.awaitExit("n2"));
        }
    }

    @Test
    void aMemberWhoseLogLacksItsRemovalExitsAsRemoved() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3)) {
            cluster.put("k", "1");
            cluster.makeLeader("n1");
            cluster.stop("n3");
            cluster.change("/remove", "{\"id\":\"n3\"}");
            cluster.launch("n3");

            assertEquals(0, cluster.awaitExit("n3"), cluster.output("n3"));
        }
    }

    @Test
    void aListenerHoldsTheDataAndConfirmsReadsButNeitherVotesNorCounts() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 4, "--listeners", "n4", "--snapshot-every", "20")) {
            cluster.put("k", "1");
            cluster.await(
                    "n4 to hear of a leader",
                    () -> cluster.status("n4").contains("\"role\":\"listener\",\"leader\":\"n"));
            cluster.awaitReady("n4");
            everyMemberAnswersConsistentReads(cluster, "1");
            cluster.await("a leader to refuse the transfer", () -> {
                int status = post(cluster, cluster.leader(), "/transfer", "{\"to\":\"n4\"}");
                // Only an election may come in between.
                assertTrue(status == 409 || status == 307 || status == 503, "status " + status);
                return status == 409;
            });

            // A change of the members forgets no listener.
            String follower = "n3";
            cluster.makeLeader("n1");
            cluster.change("/remove", "{\"id\":\"" + follower + "\"}");
            assertEquals(0, cluster.awaitExit(follower), cluster.output(follower));

            cluster.put("k", "2");
            everyMemberAnswersConsistentReads(cluster, "2");

            for (int i = 0; i < 60; i++) {
                cluster.put("k" + i, "1");
            }
            String snapshot =
                    cluster.send("n4", "POST", "/snapshot?purge=true", "").body();
            assertTrue(snapshot.matches("\\{\"(index|log-start)\":\\d+,\"(index|log-start)\":\\d+}"), snapshot);
            assertEquals(
                    400, cluster.send("n4", "POST", "/snapshot?purge=now", "").statusCode());

            // Two voters are left; with one of them dead the listener does not make up a majority.
            String leader = cluster.leader();
            cluster.stop(leader);
            String last = List.of("n1", "n2", "n3").stream()
                    .filter(cluster::alive)
                    .findFirst()
                    .orElseThrow();
            cluster.await("nobody leads", () -> cluster.status(last).contains("\"leader\":null"));
            HttpResponse<String> red = cluster.get(last, "/health");
            assertEquals(503, red.statusCode());
            assertTrue(red.body().startsWith("{\"error\":\"no_leader\","), red.body());
            // It never campaigns, and yet does not go on believing in a leader that is silent.
            cluster.await("n4 to miss its leader", () -> cluster.status("n4").contains("\"leader\":null"));
            assertEquals(503, cluster.get("n4", "/health").statusCode());
            assertEquals(
                    "{\"k\":\"2\"}", cluster.get("n4", "/key/k?level=stale").body());
        }
    }

    private static int post(TestCluster cluster, String id, String path, String body) throws IOException {
        return cluster.send(id, "POST", path, body).statusCode();
    }
}
