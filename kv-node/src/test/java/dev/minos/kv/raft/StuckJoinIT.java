package dev.minos.kv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.fixture.TestNode;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A join that cannot finish blocks nothing for long. */
@Execution(ExecutionMode.CONCURRENT)
final class StuckJoinIT {
    @TempDir
    Path directory;

    @Test
    @TakesLong
    void aJoinerNamesTheMemberThatCannotRecordIt() throws Exception {
        try (TestCluster cluster = TestCluster.processes(directory, 1)) {
            Path obstacle = Files.createDirectory(cluster.data("n1").resolve("identities.properties.unfinished"));
            cluster.add("n2").runAsProcess();
            cluster.join("n2", "n1");
            cluster.await("a warning", () -> cluster.log("n2").contains("Is a directory"));
            assertTrue(cluster.log("n2").contains("member=n1"), cluster.log("n2"));
            assertTrue(cluster.log("n1").contains("Is a directory"), cluster.log("n1"));

            Files.delete(obstacle);
            cluster.awaitJoined("n2");
        }
    }

    @Test
    @TakesLong
    void aJoinShowsInTheStatusAndCanBeCancelled() throws Exception {
        // A long election timeout keeps the leader, which alone knows of a join, on a loaded machine.
        try (TestCluster cluster = TestCluster.embedded(directory, 2, "--election-timeout", "2s..4s")) {
            String leader = cluster.leader();
            TestNode joiner = cluster.add("n3");
            String join = "{\"id\":\"n3\",\"addr\":\"" + joiner.raft + "\"}";

            HttpResponse<String> unanswered = cluster.send(leader, "POST", "/join", join);
            assertDefinite(503, "n3 was not added: no node responds at " + joiner.raft, unanswered);
            String unchanged = cluster.change("/remove", "{\"id\":\"n9\"}");
            assertTrue(unchanged.contains("\"changed\":false,\"message\":\"n9 is not a member"), unchanged);

            launchDeaf(cluster, "n3");
            CompletableFuture<HttpResponse<String>> stuck = post(cluster, leader, "/join", join);
            awaitCatchingUp(cluster, leader);
            String follower = leader.equals("n1") ? "n2" : "n1";
            assertDefinite(
                    409, "cannot move", cluster.send(leader, "POST", "/transfer", "{\"to\":\"" + follower + "\"}"));
            cluster.put("k", "written meanwhile");

            String cancelled = cluster.change("/remove", "{\"id\":\"n3\"}");
            assertTrue(cancelled.contains("\"changed\":false,\"cancelled\":true"), cancelled);
            assertNotEquals(200, stuck.join().statusCode());
            assertTrue(cluster.status(leader).contains("\"joins\":[]"), cluster.status(leader));

            cluster.rules("n3", "DELETE", "/deaf", null);
            cluster.change("/join", join);
            assertEquals(
                    "{\"k\":\"written meanwhile\"}",
                    cluster.read("n3", "/key/k").body());
            String removed = cluster.change("/remove", "{\"id\":\"n3\"}");
            assertTrue(removed.contains("\"changed\":true"), removed);
            assertEquals(0, cluster.awaitExit("n3"), cluster.log("n3"));
            assertTrue(cluster.log("n3").contains("this node was removed from its cluster, and stops"));
            assertDefinite(400, "Did you mean 'addr'?", cluster.send(leader, "POST", "/join", "{\"adr\":\"x\"}"));
        }
    }

    @Test
    @TakesLong
    void aJoinTimesOutAndCanBeRepeated() throws Exception {
        try (TestCluster cluster = TestCluster.processes(directory, 2, "--election-timeout", "2s..4s")) {
            String leader = cluster.leader();
            cluster.put("k", "1");
            String join = "{\"id\":\"n3\",\"addr\":\"" + cluster.add("n3").raft + "\"}";
            launchDeaf(cluster, "n3");

            CompletableFuture<HttpResponse<String>> stuck = post(cluster, leader, "/join", join);
            awaitCatchingUp(cluster, leader);
            cluster.await("the join to time out", () -> cluster.status(leader).contains("\"joins\":[]"));
            assertNotEquals(200, stuck.join().statusCode());
            assertFalse(cluster.status(leader).contains("\"n3\""), cluster.status(leader));
            assertTrue(cluster.log(leader).contains("n3 was not added: it stopped catching up"), cluster.log(leader));

            cluster.rules("n3", "DELETE", "/deaf", null);
            cluster.change("/join", join);
            assertEquals("{\"k\":\"1\"}", cluster.read("n3", "/key/k").body());
        }
    }

    /** Starts a node that waits to be added and takes no log entries. */
    private static void launchDeaf(TestCluster cluster, String id) throws IOException {
        cluster.node(id).runWithFailpoints();
        cluster.launch(id);
        cluster.await(id, () -> cluster.status(id).contains("\"members\":[]"));
        cluster.rules(id, "PUT", "/deaf", "{\"point\":\"appends\",\"action\":\"block\"}");
    }

    /** Ratis goes on treating a listener that it has added as a node that is still joining. */
    @Test
    void aListenerThatHasJoinedAndIsDownNeitherFailsTheNextJoinNorIsDropped() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            cluster.join("n2", "n1", "--listeners", "n2");
            cluster.awaitJoined("n2");
            cluster.stop("n2");

            TestNode joiner = cluster.add("n3");
            cluster.launchAmong("n3", cluster.node("n1"), joiner);
            cluster.await("n3", () -> cluster.status("n3").contains("\"members\":[]"));
            cluster.change("/join", "{\"id\":\"n3\",\"addr\":\"" + joiner.raft + "\"}");
            cluster.put("k", "1");
            String metrics = cluster.get("n1", "/metrics").body();
            assertTrue(metrics.contains("follower=\"n2\""), metrics);

            cluster.join("n2", "n1", "--listeners", "n2");
            assertEquals("{\"k\":\"1\"}", cluster.read("n2", "/key/k").body());
        }
    }

    /** Until it restarts, a listener that has joined has the role of a follower, and Ratis closes it if it campaigns. */
    @Test
    @TakesLong
    void aListenerThatHasJoinedSurvivesTheLossOfALaterLeader() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 2)) {
            String first = cluster.leader();
            String second = cluster.follower();
            cluster.join("n3", first, "--listeners", "n3");
            cluster.awaitJoined("n3");
            cluster.makeLeader(second);
            cluster.put("k", "1");
            cluster.awaitStale("n3", "k", "1");

            cluster.stop(List.of(first, second));
            cluster.await(
                    "the listener to miss its leader",
                    () -> cluster.get("n3", "/health").statusCode() == 503);
            cluster.launchAlone(first);
            cluster.launchAlone(second);
            cluster.put("k", "2");
            cluster.await(
                    "the listener to get it",
                    () -> !cluster.alive("n3")
                            || cluster.get("n3", "/key/k?level=stale").body().contains("2"));
            assertTrue(cluster.alive("n3"), cluster.output("n3"));
        }
    }

    @Test
    @TakesLong
    void aNodeJoinsAgainWhenAnotherLeaderHasCompletedItsRemoval() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3, "--election-timeout", "1s..2s")) {
            cluster.ids().forEach(id -> cluster.node(id).runWithFailpoints());
            cluster.start();
            String first = cluster.leader();
            String replaced = cluster.allBut(first).get(0);
            String absent = cluster.allBut(first).get(1);
            cluster.put("k", "1");
            cluster.awaitStale(absent, "k", "1");

            // The first sync passes the check of the removal, which then needs this disk to leave its joint phase.
            cluster.rules(absent, "PUT", "/disk", "{\"point\":\"log-sync\",\"action\":\"block\",\"after\":1}");
            post(cluster, first, "/remove", "{\"id\":\"" + replaced + "\"}");
            // A new cluster also passes through a joint configuration of all members, when it records their disks.
            Pattern joint = Pattern.compile("cur=peers:\\[(?![^]]*" + replaced + "\\|)[^=]*old=peers");
            cluster.await(
                    "the joint configuration",
                    () -> joint.matcher(cluster.log(absent)).find());
            cluster.kill(first);
            cluster.kill(absent);
            cluster.kill(replaced);
            cluster.launch(first);
            cluster.launch(absent);
            cluster.put("k", "2");
            String successor = cluster.leader();

            DataFiles.delete(cluster.data(replaced));
            cluster.join(replaced, successor);
            cluster.awaitJoined(replaced);
            assertEquals("{\"k\":\"2\"}", cluster.read(replaced, "/key/k").body());
            assertFalse(cluster.log(successor).contains("IllegalStateException"), cluster.log(successor));
        }
    }

    @Test
    @TakesLong
    void aRemovalThatWouldLeaveNoQuorumIsRefused() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3, "--election-timeout", "2s..4s")) {
            String leader = cluster.leader();
            String dead = cluster.allBut(leader).get(0);
            cluster.stop(dead);

            for (String living : cluster.allBut(dead)) {
                assertDefinite(
                        409, "too few voters", cluster.send(leader, "POST", "/remove", "{\"id\":\"" + living + "\"}"));
            }
            cluster.put("k", "1");
            assertTrue(cluster.change("/remove", "{\"id\":\"" + dead + "\"}").contains("\"changed\":true"));
        }
    }

    private static void awaitCatchingUp(TestCluster cluster, String leader) throws Exception {
        cluster.await("the join in the status", () -> cluster.status(leader).contains("\"phase\":\"catching_up\""));
    }

    private static void assertDefinite(int status, String message, HttpResponse<String> reply) {
        assertEquals(status, reply.statusCode(), reply.body());
        assertTrue(reply.body().contains(message) && reply.body().contains("\"definite\":true"), reply.body());
    }

    private static CompletableFuture<HttpResponse<String>> post(
            TestCluster cluster, String id, String path, String body) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return cluster.send(id, "POST", path, body);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
