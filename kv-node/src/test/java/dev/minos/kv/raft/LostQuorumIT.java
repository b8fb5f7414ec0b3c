package dev.minos.kv.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that has lost its quorum and does not know it yet. The processes are paused with SIGSTOP. */
@Order(1) // It mostly waits for elections, so other classes should run meanwhile.
final class LostQuorumIT {
    @Test
    void aLeaderWithoutAQuorumConfirmsNothing(@TempDir Path directory) throws Exception {
        // Long enough that a write is appended before the leader steps down.
        try (TestCluster cluster = TestCluster.processes(directory, 3, "--election-timeout", "3s..5s")) {
            itAnswersNoConsistentReadAndCallsAWriteIndeterminate(cluster);
            itServesNoStaleReadAfterItWasDeposed(cluster);
            itCompletesNoRemoval(cluster);
        }
    }

    private static void itAnswersNoConsistentReadAndCallsAWriteIndeterminate(TestCluster cluster) throws Exception {
        String leader = leaderAfterWriting(cluster, "1");
        pauseFollowers(cluster, leader);
        Future<HttpResponse<String>> write = inBackground(() -> cluster.send(leader, "PUT", "/key/k", "2"));
        HttpResponse<String> read = cluster.get(leader, "/key/k?level=consistent");

        assertTrue(read.statusCode() == 503 || read.statusCode() == 504, read.statusCode() + " " + read.body());
        assertTrue(read.body().contains("\"definite\":true"), read.body());
        assertEquals(200, cluster.get(leader, "/key/k?level=stale").statusCode());

        // The entry is in the leader's log and may yet be committed: whatever the error, it is not definite.
        HttpResponse<String> unknown = write.get();
        assertTrue(unknown.statusCode() >= 500, unknown.body());
        assertTrue(unknown.body().contains("\"definite\":false"), unknown.body());

        resumeFollowers(cluster, leader);
        cluster.put("k", "3");
        assertEquals("{\"k\":\"3\"}", cluster.read(cluster.leader(), "/key/k").body());
    }

    /** The read waits in the socket, so the old leader gets it as early as any news of its successor. */
    private static void itServesNoStaleReadAfterItWasDeposed(TestCluster cluster) throws Exception {
        String deposed = leaderAfterWriting(cluster, "old");
        URI address = cluster.uri(deposed, "/");
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            socket.setSoTimeout(60_000);
            cluster.node(deposed).process().pause();
            cluster.put("k", "new");
            socket.getOutputStream()
                    .write("GET /key/k?level=consistent HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                            .getBytes(UTF_8));
            cluster.node(deposed).process().resume();

            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            assertTrue(response.endsWith("{\"k\":\"new\"}") || response.contains("\"definite\":true"), response);
            assertFalse(response.startsWith("HTTP/1.1 404"), response);
        }
        assertEquals("{\"k\":\"new\"}", cluster.read(deposed, "/key/k").body());
    }

    /** An operator who is told that a member is removed may erase a disk that is still needed. */
    private static void itCompletesNoRemoval(TestCluster cluster) throws Exception {
        String leader = leaderAfterWriting(cluster, "4");
        String member = "\"id\":\"" + cluster.allBut(leader).get(0) + "\"";
        Callable<Integer> removal = () -> removalStatus(cluster, leader, member);
        pauseFollowers(cluster, leader);
        Future<Integer> first = inBackground(removal);
        Set<Integer> answers = new HashSet<>();
        cluster.await("the leader to step down", () -> {
            if (!first.isDone()) {
                answers.add(removal.call());
            }
            return !cluster.status(leader).contains("\"role\":\"leader\"");
        });
        // Whichever came first waits for the majority, and the others are told so.
        answers.add(first.get());
        assertTrue(answers.contains(409), answers::toString);
        assertFalse(answers.contains(200), answers::toString);

        resumeFollowers(cluster, leader);
        cluster.change("/remove", "{" + member + "}");
        cluster.put("k", "5");
        assertFalse(cluster.status(cluster.leader()).contains(member));
    }

    private static int removalStatus(TestCluster cluster, String leader, String member) {
        try {
            return cluster.send(leader, "POST", "/remove", "{" + member + "}").statusCode();
        } catch (IOException e) {
            return 0;
        }
    }

    /** Every node has the write, so no election is left over from the step before. */
    private static String leaderAfterWriting(TestCluster cluster, String value) {
        cluster.put("k", value);
        cluster.ids().forEach(id -> cluster.awaitStale(id, "k", value));
        return cluster.leader();
    }

    private static void pauseFollowers(TestCluster cluster, String leader) throws Exception {
        for (String follower : cluster.allBut(leader)) {
            cluster.node(follower).process().pause();
        }
    }

    private static void resumeFollowers(TestCluster cluster, String leader) throws Exception {
        for (String follower : cluster.allBut(leader)) {
            cluster.node(follower).process().resume();
        }
    }

    private static <T> Future<T> inBackground(Callable<T> request) {
        FutureTask<T> task = new FutureTask<>(request);
        new Thread(task, "request").start();
        return task;
    }
}
