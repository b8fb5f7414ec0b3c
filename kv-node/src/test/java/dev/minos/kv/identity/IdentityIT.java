package dev.minos.kv.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.fixture.TestNode;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** An id belongs to one disk. */
@Execution(ExecutionMode.CONCURRENT)
final class IdentityIT {
    @TempDir
    Path directory;

    @Test
    @TakesLong
    void anEmptyDiskIsRefusedUnderAnOldIdAndWelcomeUnderANewOne() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3)) {
            cluster.put("k", "1");
            String victim = cluster.follower();
            String other = cluster.allBut(victim).get(0);
            cluster.stop(victim);
            DataFiles.delete(cluster.data(victim));

            cluster.node(victim).runAsProcess();
            cluster.launch(victim);
            assertRefused(cluster, victim);
            cluster.node(victim).runEmbedded();
            // And again: the first attempt has left nothing that would let the second one in.
            cluster.launch(victim);
            assertRefused(cluster, victim);
            // Nor does it get in by the other door.
            cluster.join(victim, other);
            assertRefused(cluster, victim);

            // The cluster was not touched by all that, and takes a replacement.
            cluster.put("k", "2");
            cluster.change("/remove", "{\"id\":\"" + victim + "\"}");
            cluster.join("n4", other);
            cluster.awaitReady("n4");
            assertEquals("{\"k\":\"2\"}", cluster.read("n4", "/key/k").body());

            // Who joined is known, too, by every member, after they all have been restarted.
            cluster.stop(cluster.ids());
            DataFiles.delete(cluster.data("n4"));
            for (String id : cluster.ids()) {
                if (!id.equals("n4")) {
                    cluster.launch(id);
                }
            }
            cluster.leader();
            cluster.join("n4", other);
            assertRefused(cluster, "n4");
            cluster.put("k", "3");
        }
    }

    private static void assertRefused(TestCluster cluster, String id) throws Exception {
        assertEquals(65, cluster.awaitExit(id), cluster.output(id));
        String last = cluster.output(id).lines().reduce((a, b) -> b).orElseThrow();
        assertTrue(last.startsWith("the id " + id + " belongs to another disk of this cluster"), last);
        assertFalse(cluster.output(id).contains("\tat "), cluster.output(id));
    }

    @Test
    void aClusterStartsForTheFirstTimeWithoutAMinority() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            cluster.launch("n1");
            cluster.await("n1 to wait", () -> cluster.get("n1", "/health").statusCode() == 503);
            assertFalse(cluster.status("n1").contains("\"ready\":true"), cluster.status("n1"));
            cluster.launch("n2");
            cluster.put("k", "1");
            // The third one comes late, and a cluster that works without it lets it in.
            cluster.launch("n3");
            cluster.awaitReady("n3");
            cluster.await("all to know each other", () -> cluster.ids().stream().allMatch(id -> knowsAll(cluster, id)));
        }
    }

    /** They would look for the same key in different groups. */
    @Test
    void aNodeThatSharesTheKeysOtherwiseIsRefusedAndMayThinkAgain() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            cluster.launch("n1", "--groups", "2");
            cluster.launch("n2", "--groups", "2");
            cluster.put("k", "1");
            cluster.launch("n3", "--groups", "3");
            assertEquals(65, cluster.awaitExit("n3"), cluster.output("n3"));
            assertTrue(cluster.output("n3").contains("this node has --groups 3 and n"), cluster.output("n3"));
            cluster.launch("n3", "--groups", "2");
            cluster.awaitReady("n3");
        }
    }

    @Test
    @TakesLong
    void anEmptyDiskDoesNotBringAClusterWithDataBackToLife() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3).withProcesses("n1", "n2", "n3")) {
            cluster.launch("n1");
            cluster.launch("n2");
            cluster.put("k", "1");
            String leader = cluster.leader();
            String survivor = leader.equals("n1") ? "n2" : "n1";
            cluster.kill(leader);

            // It never ran, but nobody there can know that: whoever knows might be the one that is down.
            cluster.launch("n3");
            cluster.await("n3 to say that it waits", () -> cluster.log("n3").contains("an empty disk waits"));
            assertEquals(503, cluster.get("n3", "/health").statusCode());
            assertFalse(cluster.status(survivor).contains("\"ready\":true"), cluster.status(survivor));

            cluster.launch(leader);
            cluster.put("k", "2");
            cluster.awaitReady("n3");
        }
    }

    @Test
    @TakesLong
    void aNodeWithDataOfItsOwnIsNotMixedIntoAnotherCluster() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 2)) {
            for (String id : cluster.ids()) {
                cluster.launchAlone(id);
                cluster.awaitHealthy(id);
                assertEquals(200, cluster.send(id, "PUT", "/key/k", id).statusCode());
            }
            TestNode other = cluster.node("n2");
            HttpResponse<String> asked = cluster.send(
                    "n1",
                    "POST",
                    "/join",
                    "{\"id\":\"n2\",\"raft\":\"" + other.raft + "\",\"http\":\"" + other.http + "\"}");
            assertEquals(409, asked.statusCode(), asked.body());
            assertTrue(asked.body().contains("n2 has data of another cluster"), asked.body());

            cluster.stop("n2");
            cluster.join("n2", "n1");
            assertEquals(65, cluster.awaitExit("n2"), cluster.output("n2"));
            assertTrue(cluster.output("n2").contains("--join: n2 already forms its own cluster"), cluster.output("n2"));
            assertEquals("{\"k\":\"n1\"}", cluster.read("n1", "/key/k").body());
        }
    }

    @Test
    void clustersWhoseMembersHaveTheSameNamesAreToldApart() throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        try (TestCluster cluster = TestCluster.prepare(directory, 1);
                TestCluster other = TestCluster.prepare(elsewhere, 3)) {
            cluster.launch("n1");
            cluster.put("k", "ours");
            for (String id : other.ids()) {
                other.launch(id);
            }
            other.put("k", "theirs");
            TestNode third = other.node("n3");
            other.awaitHealthy("n3");
            String request = "{\"id\":\"n3\",\"raft\":\"" + third.raft + "\",\"http\":\"" + third.http + "\"}";
            HttpResponse<String> asked = cluster.send("n1", "POST", "/join", request);
            assertEquals(409, asked.statusCode(), asked.body());
            assertTrue(asked.body().contains("n3 has data of another cluster"), asked.body());
            // A member that asks its own cluster again is one already.
            other.change("/join", request);
        }
    }

    private static boolean knowsAll(TestCluster cluster, String id) {
        try {
            String known = Files.readString(cluster.data(id).resolve("identities.properties"));
            return cluster.ids().stream().allMatch(other -> known.contains(other + "="));
        } catch (IOException e) {
            return false;
        }
    }
}
