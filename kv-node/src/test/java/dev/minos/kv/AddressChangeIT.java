package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.FreePorts;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.fixture.TestNode;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that restart at other addresses. */
final class AddressChangeIT {
    @TempDir
    Path directory;

    @Test
    void aMovedFounderCanBeJoined() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            cluster.stop("n1");
            cluster.node("n1").move();
            cluster.launchAlone("n1");
            cluster.awaitHealthy("n1");
            cluster.join("n2", "n1");
            assertAllServe(cluster);
            cluster.makeLeader("n2");
            assertAllServe(cluster);
        }
    }

    /** The last to join reads the member's first address in the log, and the members no longer show that it has moved. */
    @Test
    @TakesLong
    void aMemberThatMovedAndWasReplacedIsReachedByALaterOne() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            cluster.join("n2", "n1");
            cluster.awaitJoined("n2");
            cluster.join("n3", "n1");
            cluster.awaitJoined("n3");
            cluster.stop("n1");
            cluster.node("n1").move();
            cluster.launchAlone("n1");
            assertAllServe(cluster);
            cluster.makeLeader("n2");
            cluster.change("/remove", "{\"id\":\"n1\"}");
            assertEquals(0, cluster.awaitExit("n1"));
            DataFiles.delete(cluster.data("n1"));
            for (String id : List.of("n1", "n4")) {
                cluster.join(id, "n2");
                cluster.awaitJoined(id);
                assertAllServe(cluster);
            }
            cluster.makeLeader("n4");
            assertAllServe(cluster);
        }
    }

    /** Its first address stays in the log, and in the {@code --peers} of every node that is not restarted without them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @TakesLong
    void aMemberThatMovedIsReplacedAtItsNewAddresses(boolean leaderKeepsPeers) throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3)) {
            assertAllServe(cluster);
            cluster.stop("n3");
            cluster.node("n3").move();
            cluster.launchAlone("n3");
            assertAllServe(cluster);
            cluster.makeLeader("n1");
            cluster.change("/remove", "{\"id\":\"n3\"}");
            assertEquals(0, cluster.awaitExit("n3"));
            DataFiles.delete(cluster.data("n3"));
            if (!leaderKeepsPeers) {
                cluster.stop("n1");
                cluster.launchAlone("n1");
                cluster.awaitHealthy("n1");
                cluster.makeLeader("n1");
            }
            cluster.join("n3", "n1");
            cluster.awaitJoined("n3");
            for (String leader : List.of("n3", "n2")) {
                cluster.makeLeader(leader);
                assertAllServe(cluster);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--groups=1", "--groups=2", "--listeners=n3"})
    @TakesLong
    void membersMoveOneByOneAndReturnTogether(String flag) throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, flag.contains("listeners") ? 4 : 3, flag)) {
            List<Runnable> returns = new ArrayList<>();
            assertAllServe(cluster);
            for (String id : cluster.ids()) {
                TestNode node = cluster.node(id);
                List<String> old = List.of(node.raft, node.http);
                returns.add(() -> {
                    node.raft = old.get(0);
                    node.http = old.get(1);
                });
                cluster.stop(id);
                node.move();
                cluster.launch(id);
                assertAllServe(cluster);
            }
            cluster.stop(cluster.ids());
            returns.forEach(Runnable::run);
            assertAllServe(cluster.start());
        }
    }

    /** The later permutations return some members to addresses that they have left. */
    @Test
    @TakesLong
    void membersTradeAddresses() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3, "--groups=2")) {
            List<TestNode> nodes = cluster.ids().stream().map(cluster::node).toList();
            List<String> raft = nodes.stream().map(node -> node.raft).toList();
            List<String> http = nodes.stream().map(node -> node.http).toList();
            assertAllServe(cluster);
            for (int[] places : new int[][] {{1, 2, 0}, {1, 0, 2}, {0, 1, 2}}) {
                cluster.stop(cluster.ids());
                for (int i = 0; i < places.length; i++) {
                    nodes.get(i).raft = raft.get(places[i]);
                    nodes.get(i).http = http.get(places[i]);
                }
                assertAllServe(cluster.start());
            }
        }
    }

    @Test
    @TakesLong
    void anAddressAtWhichTheMemberDoesNotRespondIsRefused() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 3)) {
            assertAllServe(cluster);
            cluster.stop("n3");
            cluster.launch("n3", "--advertise-raft", "127.0.0.1:" + FreePorts.next());
            assertEquals(69, cluster.awaitExit("n3"));
            assertTrue(cluster.output("n3").contains("start it at " + cluster.node("n3").raft), cluster.output("n3"));
            cluster.launch("n3");
            assertAllServe(cluster);
        }
    }

    @Test
    @TakesLong
    void aCopyOfARunningMemberIsRefused() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory.resolve("original"), 3);
                TestCluster copy = TestCluster.prepare(directory.resolve("copy"), 1)) {
            cluster.await("an identity", () -> !cluster.clusterId("n1").isEmpty());
            cluster.stop("n1");
            DataFiles.copy(cluster.data("n1"), copy.data("n1"));
            cluster.launch("n1");
            assertAllServe(cluster);
            copy.launchAmong("n1", copy.node("n1"), cluster.node("n2"), cluster.node("n3"));
            assertEquals(69, copy.awaitExit("n1"));
            assertTrue(copy.output("n1").contains("n1 still runs at " + cluster.node("n1").raft), copy.output("n1"));
            assertAllServe(cluster);
        }
    }

    @Test
    @TakesLong
    void aMoveWithoutALeaderIsRefusedAndTheRemedyWorks() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            cluster.join("n2", "n1");
            cluster.awaitJoined("n2");
            assertAllServe(cluster);
            cluster.stop(cluster.ids());
            cluster.node("n1").move();
            cluster.launchAlone("n1");
            cluster.await("n1 to give up", Duration.ofMinutes(2), () -> !cluster.alive("n1"));
            assertEquals(69, cluster.awaitExit("n1"));
            assertTrue(cluster.output("n1").contains("current addresses in --peers"), cluster.output("n1"));
            assertAllServe(cluster.start());
        }
    }

    /** The wait is shorter than the 30 s for which the JVM would cache the address of the move before. */
    @Test
    @TakesLong
    void aNameCanGetANewIpAddress() throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 n3.test\n");
        try (TestCluster cluster = TestCluster.prepare(directory, 3)) {
            cluster.ids().forEach(id -> cluster.node(id).runWithHosts(hosts));
            cluster.node("n3").raft = "n3.test:" + FreePorts.next();
            assertAllServe(cluster.start());
            for (String ip : List.of("127.0.0.3", "127.0.0.4")) {
                cluster.stop("n3");
                Files.writeString(hosts, ip + " n3.test\n");
                cluster.put("ip", ip);
                cluster.launch("n3");
                cluster.await(
                        "n3 to be healthy",
                        Duration.ofSeconds(20),
                        () -> cluster.get("n3", "/health").statusCode() == 200);
                assertEquals(
                        "{\"ip\":\"" + ip + "\"}",
                        cluster.get("n3", "/key/ip?level=stale").body());
            }
        }
    }

    private static void assertAllServe(TestCluster cluster) {
        for (String id : cluster.ids()) {
            cluster.await(
                    id + " to be healthy",
                    Duration.ofSeconds(25),
                    () -> cluster.get(id, "/health").statusCode() == 200);
        }
        cluster.put("key", "value");
        for (String id : cluster.ids()) {
            assertEquals(200, cluster.read(id, "/key/key").statusCode());
            for (String other : cluster.ids()) {
                String addresses = cluster.node(other).raft + "\",\"http\":\"" + cluster.node(other).http;
                cluster.await(
                        id + " to know " + addresses, () -> cluster.status(id).contains(addresses));
            }
        }
    }
}
