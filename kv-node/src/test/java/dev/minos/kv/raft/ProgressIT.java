package dev.minos.kv.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Leadership;
import dev.minos.kv.client.Lease;
import dev.minos.kv.client.Watch;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that cannot make progress: without a quorum, with a hung disk, and after a crash. */
final class ProgressIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    /** Ratis alone would keep a leader that gets writes. */
    @Test
    void aLeaderWithoutAQuorumStopsServingAndStepsDownAlthoughWritesArrive() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 2, "--write-timeout", "100ms")) {
            cluster.put("k", "1");
            String leader = cluster.leader();
            cluster.stop(cluster.allBut(leader));
            cluster.await(
                    "a write to be refused",
                    () -> cluster.send(leader, "PUT", "/key/other", "x").body().contains("\"no_leader\""));
            assertEquals(503, cluster.get(leader, "/key/k?level=default").statusCode());
            assertEquals(503, cluster.get(leader, "/health").statusCode());
            cluster.await(
                    "the leader to step down",
                    () -> !cluster.get(leader, "/status").body().contains("\"role\":\"leader\""));
        }
    }

    /** The followers are paused too, so only the clock can tell the leader. */
    @Test
    @TakesLong
    void theFirstRequestsAfterAPauseAreRefused() throws Exception {
        try (TestCluster cluster = start("--election-timeout", "2s..3s", "--leader-lease", "2s")) {
            String deposed = cluster.leader();
            cluster.node(deposed).process().pause();
            long paused = System.nanoTime();
            cluster.put("k", "new");
            cluster.await("the end of the lease", () -> System.nanoTime() - paused > SECONDS.toNanos(2));
            for (String other : cluster.allBut(deposed)) {
                cluster.node(other).process().pause();
            }
            try (Socket read = send(cluster, deposed, "GET /key/k?level=default");
                    Socket consul = send(cluster, deposed, "GET /v1/kv/k");
                    Socket write = send(cluster, deposed, "DELETE /key/k")) {
                cluster.node(deposed).process().resume();
                assertResponse(read, "\"definite\":true");
                assertResponse(write, "\"definite\":true");
                assertResponse(consul, "HTTP/1.1 500");
            }
        }
    }

    @Test
    @TakesLong
    void aLeaderWhoseDiskHangsHandsOverAndLaterCatchesUp() throws Exception {
        try (TestCluster cluster = start("--election-timeout", "2s..4s")) {
            String hung = cluster.leader();
            hangDisk(cluster, hung);
            cluster.put("k", "new");
            assertNotEquals(hung, cluster.leader());
            awaitStalled(cluster, hung);

            cluster.rules(hung, "DELETE", "", null);
            cluster.awaitHealthy(hung);
            cluster.awaitStale(hung, "k", "new");
        }
    }

    @Test
    @TakesLong
    void aLeaderStaysIfItsDiskIsOnlySlowOrNoOtherIsFaster() throws Exception {
        try (TestCluster cluster = start("--election-timeout", "3s..5s", "--write-timeout", "14s")) {
            String leader = cluster.leader();
            delayDisk(cluster, leader, 2000);
            for (int i = 0; i < 4; i++) {
                assertEquals(200, cluster.send(leader, "PUT", "/key/k", "v" + i).statusCode());
            }
            for (String id : cluster.ids()) {
                delayDisk(cluster, id, 7000);
            }
            assertEquals(200, cluster.send(leader, "PUT", "/key/k", "last").statusCode());
            assertFalse(cluster.log(leader).contains("the leader steps down"), cluster.log(leader));
        }
    }

    @Test
    @TakesLong
    void aTransferToAHungMemberOfAnIdleGroupIsRefused() throws Exception {
        try (TestCluster cluster = start("--election-timeout", "1s..2s")) {
            String leader = cluster.leader();
            String hung = cluster.follower();
            hangDisk(cluster, hung);

            assertEquals(
                    409,
                    cluster.send(leader, "POST", "/transfer", "{\"to\":\"" + hung + "\"}")
                            .statusCode());
            assertEquals(200, cluster.send(leader, "PUT", "/key/k", "new").statusCode());
        }
    }

    /** The hung member still responds to heartbeats. */
    @Test
    @TakesLong
    void aRemovalAfterWhichTheQuorumNeedsAHungMemberIsRefused() throws Exception {
        try (TestCluster cluster = start("--election-timeout", "1s..2s")) {
            String leader = cluster.leader();
            String hung = cluster.allBut(leader).get(0);
            String well = cluster.allBut(leader).get(1);
            hangDisk(cluster, hung);

            HttpResponse<String> refused = cluster.send(leader, "POST", "/remove", "{\"id\":\"" + well + "\"}");
            assertEquals(409, refused.statusCode(), refused.body());
            cluster.put("k", "new");
            assertTrue(cluster.change("/remove", "{\"id\":\"" + hung + "\"}").contains("\"changed\":true"));
        }
    }

    @Test
    @TakesLong
    void aPauseOfAllNodesWithinTheLeaseCausesNoElection() throws Exception {
        try (TestCluster cluster = start("--election-timeout", "1s..2s", "--leader-lease", "20s")) {
            String leader = cluster.leader();
            long elections = leaderChanges(cluster, leader);
            for (String id : cluster.ids()) {
                cluster.node(id).process().pause();
            }
            long paused = System.nanoTime();
            cluster.await("an election timeout to pass", () -> System.nanoTime() - paused > SECONDS.toNanos(3));
            for (String id : cluster.ids()) {
                cluster.node(id).process().resume();
            }
            cluster.put("k", "new");
            cluster.awaitStale(leader, "k", "new");

            assertEquals(elections, leaderChanges(cluster, leader));
        }
    }

    @Test
    @TakesLong
    void aLeaseThatComesDueDuringAShortPauseGetsAGracePeriod() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 1, "--leader-lease", "20s")
                .withProcesses("n1")
                .start()) {
            cluster.put("k", "old");
            String lease = cluster.send("n1", "POST", "/lease?ttl=3s", "").body();
            long granted = System.nanoTime();
            String id = lease.replaceAll("(?s).*\"lease\":\"?(\\w+).*", "$1");
            String before = cluster.get("n1", "/lease/" + id).body();
            cluster.await("most of the lease to pass", () -> System.nanoTime() - granted > MILLISECONDS.toNanos(2000));
            cluster.node("n1").process().pause();
            cluster.await("the end of the lease", () -> System.nanoTime() - granted > MILLISECONDS.toNanos(3400));
            cluster.node("n1").process().resume();
            cluster.await("the grace period or the expiry", () -> {
                HttpResponse<String> now = cluster.get("n1", "/lease/" + id);
                return now.statusCode() < 500 && !now.body().equals(before);
            });

            assertEquals(200, cluster.send("n1", "PUT", "/lease/" + id, "").statusCode(), lease);
        }
    }

    private static long leaderChanges(TestCluster cluster, String id) throws IOException {
        return cluster.log(id)
                .lines()
                .filter(line -> line.contains("leader changed"))
                .count();
    }

    @Test
    @TakesLong
    void theClientsOfAFollowerWhoseDiskHangsAreNotLeftWaiting() throws Exception {
        try (TestCluster cluster = start("--election-timeout", "2s..4s", "--on-follower", "forward")) {
            String hung = cluster.follower();
            String query = "GET /v1/kv/k?index=" + cluster.applied(hung);
            BlockingQueue<String> stream = cluster.watchUntilItEnds(hung, "prefix=k");
            assertEquals("open", stream.poll(60, SECONDS));
            try (KvClient client = KvClient.builder(cluster.node(hung).http, cluster.node(cluster.leader()).http)
                            .deadline(PATIENCE)
                            .build();
                    Watch watch = client.watch("k");
                    Socket consistent = send(cluster, hung, query + "&consistent");
                    Socket stale = send(cluster, hung, query + "&stale");
                    Lease lock = client.lock("lock", "me", Duration.ofSeconds(15), PATIENCE)
                            .orElseThrow();
                    Leadership seat = client.election("seat")
                            .campaign("me", Duration.ofSeconds(15), PATIENCE)
                            .orElseThrow()) {
                hangDisk(cluster, hung);
                cluster.put("k", "new");
                client.deletePrefix("lock");
                client.revokeLease(seat.lease());

                lock.lost().get(60, SECONDS);
                seat.lost().get(60, SECONDS);
                assertResponse(consistent, "HTTP/1.1 500");
                assertResponse(stale, "HTTP/1.1 200");
                assertEquals("ended", stream.poll(60, SECONDS));
                assertEquals(
                        Bytes.of("new".getBytes(UTF_8)),
                        watch.next(PATIENCE).orElseThrow().value());
            }
            awaitStalled(cluster, hung);
            assertEquals(503, cluster.get(hung, "/watch?prefix=k").statusCode());
            cluster.await(
                    "the age of stale reads to be reported",
                    () -> cluster.get(hung, "/v1/kv/k?stale")
                                    .headers()
                                    .firstValueAsLong("X-Consul-LastContact")
                                    .orElseThrow()
                            > 5000);
        }
    }

    @Test
    @TakesLong
    void staleReadsDoNotGoBackAfterACrashEvenWithoutALeader() throws Exception {
        try (TestCluster cluster =
                TestCluster.prepare(directory, 2).withProcesses("n1").start()) {
            for (int i = 0; i <= 50; i++) {
                cluster.put("k", "v" + i);
            }
            cluster.awaitStale("n1", "k", "v50");
            cluster.kill("n1");
            cluster.stop(List.of("n2"));
            cluster.launch("n1");
            cluster.await("the first read", () -> {
                HttpResponse<String> read = cluster.get("n1", "/key/k?level=stale");
                assertTrue(read.statusCode() == 503 || read.body().equals("{\"k\":\"v50\"}"), read.body());
                return read.statusCode() == 200;
            });
        }
    }

    /** A hung disk keeps the entries that a new leader has replaced in the node's memory. */
    @Test
    @TakesLong
    void aRestartDoesNotReplayEntriesThatWereNeverCommitted() throws Exception {
        try (TestCluster cluster =
                start("--election-timeout", "2s..4s", "--leader-lease", "60s", "--write-timeout", "500ms")) {
            String deposed = cluster.leader();
            List<String> others = cluster.allBut(deposed);
            long committed = cluster.applied(deposed);
            for (String other : others) {
                cluster.kill(other);
            }
            for (int i = 0; i < 3; i++) {
                cluster.send(deposed, "PUT", "/key/uncommitted", "flushed");
            }
            hangDisk(cluster, deposed);
            cluster.send(deposed, "PUT", "/key/uncommitted", "hangs");
            cluster.node(deposed).process().pause();
            for (String other : others) {
                cluster.launch(other);
            }
            cluster.put("k", "new");
            int logged = cluster.log(deposed).length();
            cluster.node(deposed).process().resume();
            cluster.await(
                    "the first entry of the new leader",
                    () -> cluster.log(deposed).substring(logged).contains("set configuration"));
            assertEquals(committed, cluster.applied(deposed));

            cluster.kill(deposed);
            cluster.launch(deposed);
            cluster.put("last", "1");
            cluster.await("the restarted node to catch up", () -> {
                assertNotEquals(
                        200,
                        cluster.get(deposed, "/key/uncommitted?level=stale").statusCode());
                return cluster.get(deposed, "/key/last?level=stale").statusCode() == 200;
            });
        }
    }

    private TestCluster start(String... flags) throws Exception {
        TestCluster cluster = TestCluster.prepare(directory, 3, flags);
        cluster.ids().forEach(id -> cluster.node(id).runWithFailpoints());
        try {
            cluster.start().put("k", "old");
            cluster.ids().forEach(id -> cluster.awaitStale(id, "k", "old"));
            return cluster;
        } catch (AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    private static void hangDisk(TestCluster cluster, String id) throws IOException {
        cluster.rules(id, "PUT", "/disk", "{\"point\":\"log-sync\",\"action\":\"block\"}");
    }

    private static void delayDisk(TestCluster cluster, String id, int millis) throws IOException {
        cluster.rules(id, "PUT", "/disk", "{\"point\":\"log-sync\",\"action\":\"delay\",\"millis\":" + millis + "}");
    }

    private static void awaitStalled(TestCluster cluster, String id) {
        cluster.await(
                id + " to report its stall",
                () -> cluster.get(id, "/health").body().contains("\"not_ready\""));
    }

    /** Does not wait for the response. */
    private static Socket send(TestCluster cluster, String id, String request) throws IOException {
        URI address = cluster.uri(id, "/");
        Socket socket = new Socket(address.getHost(), address.getPort());
        socket.setSoTimeout((int) PATIENCE.toMillis());
        socket.getOutputStream()
                .write((request + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
        return socket;
    }

    private static void assertResponse(Socket socket, String part) throws IOException {
        String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
        assertTrue(response.contains(part), response);
    }
}
