package dev.minos.kv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Followers that are too far behind for the log, or empty, are sent a snapshot while clients go on writing. What hangs on
 * the replicated state must come with it: keys, changes for watchers, and which writes have happened.
 */
final class SnapshotInstallIT {
    private static final String VALUE = "x".repeat(500);

    private static final Pattern LAST_LOG_INDEX = Pattern.compile("(?m)^minos_last_log_index\\S* (\\d+)");

    @TempDir
    Path directory;

    private final AtomicBoolean enough = new AtomicBoolean();

    @Test
    void underLoadAFollowerGetsASnapshotAndLosesNoChange() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(
                        directory, 3, "--snapshot-every", "50", "--segment-bytes", "16384")
                .withProcesses("n3")
                .start()) {
            String leader = "n1";
            cluster.makeLeader(leader);
            HttpResponse<String> once = cluster.acknowledged("PUT", "/key/once", "1", "Idempotency-Key", "c:1");
            String behind = "n3";
            CompletableFuture<Integer> load = CompletableFuture.supplyAsync(() -> write(cluster, leader));
            Watcher watcher = new Watcher(cluster, behind, "0");
            String seenBefore = watcher.read(0, 20);

            // Stopped with its watcher connected, until the log that it lacks is gone.
            cluster.node(behind).process().pause();
            long applied = cluster.firstLogIndex(behind);
            cluster.await("the log to be purged", () -> cluster.firstLogIndex(leader) > applied + 200);
            cluster.node(behind).process().resume();
            cluster.await("a snapshot to be installed", () -> cluster.firstLogIndex(behind) > applied + 100);

            // An empty member comes in by snapshot, too.
            cluster.join("n4", leader);
            cluster.awaitReady("n4");
            cluster.await("n4 to get a snapshot", () -> cluster.firstLogIndex("n4") > 100);
            enough.set(true);
            int last = load.get(60, TimeUnit.SECONDS);

            watcher.read(20, last);
            new Watcher(cluster, behind, seenBefore).read(20, last);
            new Watcher(cluster, "n4", seenBefore).read(20, last);
            for (String id : List.of(behind, "n4")) {
                for (int i = 0; i < last; i += 50) {
                    assertEquals(
                            "{\"w/" + i + "\":\"" + VALUE + i + "\"}",
                            cluster.read(id, "/key/w/" + i).body(),
                            id);
                }
                cluster.makeLeader(id);
                // On a busy machine it may have lost the leadership again.
                cluster.await("the same answer as the first time", () -> {
                    HttpResponse<String> again = cluster.send(id, "PUT", "/key/once", "1", "Idempotency-Key", "c:1");
                    return again.body().equals(once.body())
                            && again.headers()
                                    .firstValue("Minos-Repeated")
                                    .filter("true"::equals)
                                    .isPresent();
                });
            }
        } finally {
            enough.set(true);
        }
    }

    /** Entries that only a deposed leader has are sent to nobody, also where a snapshot ended amid them. */
    @Test
    @TakesLong
    void aDeposedLeaderForgetsWhatASnapshotHasOvertaken() throws Exception {
        try (TestCluster cluster =
                TestCluster.processes(directory, 3, "--snapshot-every", "10", "--election-timeout", "3s..5s")) {
            String deposed = cluster.leader();
            cluster.put("before", "1");
            List<String> others = cluster.allBut(deposed);
            for (String id : others) {
                cluster.kill(id);
            }
            long common = lastLogIndex(cluster, deposed);
            List<CompletableFuture<Void>> lost = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                // Writes of one key share no log entry.
                String value = "lost" + i;
                lost.add(CompletableFuture.runAsync(
                        () -> {
                            try {
                                cluster.send(deposed, "PUT", "/key/k", value);
                            } catch (IOException killed) {
                                return;
                            }
                        },
                        command -> new Thread(command).start()));
            }
            cluster.await("entries that nobody else has", () -> lastLogIndex(cluster, deposed) >= common + 30);
            cluster.kill(deposed);
            for (String id : others) {
                cluster.node(id).runEmbedded();
                cluster.launch(id);
            }
            String leader = cluster.leader();
            for (int i = 0; i < 12; i++) {
                cluster.put("k", "kept" + i);
            }
            cluster.await(
                    "the log that the deposed leader lacks to be gone",
                    () -> cluster.send(leader, "POST", "/snapshot?purge=true", "")
                                            .statusCode()
                                    == 200
                            && cluster.firstLogIndex(leader) > common);
            cluster.launch(deposed);
            cluster.await("a snapshot", () -> cluster.log(deposed).contains("snapshot installed"));
            // By its last entry it could not be elected.
            cluster.put("k", "kept12");
            cluster.makeLeader(deposed);
            // Whoever comes now gets everything from it.
            cluster.join("n4", deposed);
            cluster.awaitReady("n4");
            cluster.await(
                    "n4 to have it",
                    () -> cluster.get("n4", "/key/k?level=consistent").body().equals("{\"k\":\"kept12\"}"));
            CompletableFuture.allOf(lost.toArray(CompletableFuture<?>[]::new)).get(60, TimeUnit.SECONDS);
        }
    }

    private static long lastLogIndex(TestCluster cluster, String id) throws IOException {
        Matcher line = LAST_LOG_INDEX.matcher(cluster.get(id, "/metrics").body());
        assertTrue(line.find());
        return Long.parseLong(line.group(1));
    }

    /** Keys w/0, w/1, … each once; how many. */
    private int write(TestCluster cluster, String first) {
        String leader = first;
        int next = 0;
        while (!enough.get()) {
            try {
                HttpResponse<String> reply = cluster.send(
                        leader, "PUT", "/key/w/" + next, VALUE + next, "Idempotency-Key", "load:" + (next + 1));
                if (reply.statusCode() == 200) {
                    next++;
                }
                leader = reply.headers().firstValue("Minos-Leader").orElse(leader);
            } catch (IOException e) {
                continue;
            }
        }
        return next;
    }

    /** A node that has been behind for 5 s ends its watches, so this resumes at the same node, as a client must. */
    private static final class Watcher {
        private final TestCluster cluster;
        private final String node;
        private BlockingQueue<String> events;
        private String lastId;

        Watcher(TestCluster cluster, String node, String after) {
            this.cluster = cluster;
            this.node = node;
            lastId = after;
            events = open();
        }

        private BlockingQueue<String> open() {
            return cluster.watch(node, "prefix=w/", "Last-Event-ID", lastId);
        }

        /** Reads the events of the keys from one number to another: each, once, in order. Returns the last id. */
        String read(int from, int to) throws InterruptedException {
            for (int i = from; i < to; i++) {
                String event = next("w/" + i);
                assertTrue(
                        event.contains(" put {\"key\":\"w/" + i + "\""),
                        "w/" + i + " expected after " + lastId + ": "
                                + event.substring(0, Math.min(60, event.length())));
                lastId = event.substring(0, event.indexOf(' '));
            }
            return lastId;
        }

        private String next(String key) throws InterruptedException {
            for (int attempt = 0; attempt < 5; attempt++) {
                String event = Objects.requireNonNull(events.poll(60, TimeUnit.SECONDS), "no event of " + key);
                if (!event.equals("ended") && !event.equals("refused 503")) {
                    return event;
                }
                cluster.awaitHealthy(node);
                events = open();
            }
            throw new AssertionError(node + " ended five watches before the event of " + key);
        }
    }
}
