package dev.minos.kv.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.FreePorts;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Two clusters cannot be mixed. */
@Execution(ExecutionMode.CONCURRENT)
final class ClusterIdentityIT {
    @TempDir
    Path directory;

    @Test
    void aListenerThatStartsBeforeItsOnlyVoterBecomesPartOfTheCluster() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 2, "--listeners", "n2")) {
            cluster.launch("n2");
            cluster.await("n2 to listen", () -> cluster.get("n2", "/identity").statusCode() == 200);
            cluster.launch("n1");
            cluster.put("k", "1");
            cluster.awaitStale("n2", "k", "1");
            assertEquals(cluster.clusterId("n1"), cluster.clusterId("n2"));
        }
    }

    @Test
    void aJoinWithoutHttpIsRefusedForAForeignNodeAndCompleteForAnEmptyOne() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            for (String id : List.of("n1", "n3")) {
                cluster.launchAlone(id);
            }
            for (String id : List.of("n1", "n3")) {
                cluster.awaitHealthy(id);
                assertEquals(200, cluster.send(id, "PUT", "/key/" + id, "own").statusCode());
            }

            String foreign = "{\"id\":\"n3\",\"addr\":\"" + cluster.node("n3").raft + "\"";
            for (String http : List.of("}", ",\"http\":\"127.0.0.1:" + FreePorts.next() + "\"}")) {
                HttpResponse<String> refused = cluster.send("n1", "POST", "/join", foreign + http);
                assertEquals(409, refused.statusCode(), refused.body());
                assertTrue(refused.body().contains("n3 has data of another cluster"), refused.body());
            }
            assertEquals(404, cluster.read("n3", "/key/n1").statusCode());
            assertNotEquals(cluster.clusterId("n1"), cluster.clusterId("n3"));
            cluster.stop("n3");

            // An empty node whose peers name a running cluster waits to be added.
            cluster.launchAmong("n2", cluster.node("n1"), cluster.node("n2"));
            cluster.await("n2", () -> cluster.status("n2").contains("\"members\":[]"));
            String members = cluster.change("/join", "{\"id\":\"n2\",\"addr\":\"" + cluster.node("n2").raft + "\"}");
            assertTrue(members.contains("\"http\":\"" + cluster.node("n2").http + "\""), members);
            cluster.change("/transfer", "{\"to\":\"n2\"}");

            String leader = "http://" + cluster.node("n2").http + "/key/k";
            cluster.await(
                    "a redirect to n2",
                    () -> cluster.send("n1", "PUT", "/key/k", "1")
                            .headers()
                            .firstValue("Location")
                            .orElse("")
                            .equals(leader));
            assertEquals("{\"n1\":\"own\"}", cluster.read("n1", "/key/n1").body());
            assertEquals(cluster.clusterId("n1"), cluster.clusterId("n2"));
        }
    }

    /** No HTTP request is involved: a wrong address in --peers sends Raft traffic to the other cluster. */
    @Test
    @TakesLong
    void aMemberOfTheSameNameInAnotherClusterIsNeitherCountedNorOverwritten() throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        try (TestCluster ours = TestCluster.embedded(directory, 2, "--groups", "2");
                TestCluster theirs = TestCluster.prepare(elsewhere, 2, "--groups", "2")
                        .withProcesses("n2")
                        .start()) {
            ours.put("k", "ours");
            theirs.put("k", "theirs");
            theirs.read("n2", "/key/k");
            ours.stop(ours.ids());
            theirs.stop("n1");

            ours.launchAmong("n1", ours.node("n1"), theirs.node("n2"));
            theirs.await(
                    "a refusal or a leader",
                    () -> theirs.log("n2").contains("refused a Raft request")
                            || ours.status("n1").contains("\"ready\":true"));

            assertEquals(503, ours.send("n1", "PUT", "/key/k", "mixed").statusCode());
            assertTrue(theirs.log("n2").contains("and n1 to cluster " + ours.clusterId("n1")), theirs.log("n2"));
            ours.stop("n1");
            theirs.launch("n1");
            assertEquals("{\"k\":\"theirs\"}", theirs.read("n2", "/key/k").body());
        }
    }

    @Test
    void aNewClusterHasItsIdentityAtItsFirstWriteWithAFounderMissing() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            cluster.launch("n1");
            cluster.launch("n2");
            cluster.put("k", "1");
            String identity = cluster.clusterId(cluster.leader());
            assertFalse(identity.isEmpty());

            cluster.withProcesses("n3").launch("n3");
            assertEquals("{\"k\":\"1\"}", cluster.read("n3", "/key/k").body());
            cluster.kill("n3");
            cluster.stop(cluster.allBut("n3"));
            cluster.node("n3").runEmbedded();
            cluster.launch("n3");
            cluster.await(
                    "n3 to know it without a leader",
                    () -> cluster.clusterId("n3").equals(identity));
            cluster.await("format 5", () -> cluster.status("n3").contains("\"format\":5"));
        }
    }
}
