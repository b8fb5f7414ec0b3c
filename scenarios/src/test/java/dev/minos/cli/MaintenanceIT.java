package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's procedures under load: the history stays linearizable, and writes never pause for over five seconds. */
final class MaintenanceIT {
    private static final List<String> IDS = List.of("n1", "n2", "n3", "n4");
    /** Keys change often, so that later writes do not hide a lost one from the final read. */
    private static final int OPERATIONS_PER_KEY = 8;

    @TempDir
    Path directory;

    private final ObjectMapper json = new ObjectMapper();
    private final HistoryBuilder history = History.builder();
    private final AtomicInteger operations = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private final List<Long> writeNanos = new CopyOnWriteArrayList<>();
    private volatile boolean isOver;

    @Test
    @TakesLong
    void noProcedureLosesAWriteOrStopsWrites() throws Exception {
        ExecutorService clients = Executors.newCachedThreadPool();
        try (OperatedCluster cluster = new OperatedCluster(directory)) {
            for (String id : IDS.subList(0, 3)) {
                cluster.startAtNewPorts(id);
            }
            List<Future<Integer>> loads = IDS.stream()
                    .map(id -> clients.submit(() -> load(cluster, id)))
                    .toList();
            Await.until("the first write", () -> !writeNanos.isEmpty());
            restartAndMove(cluster);
            cluster.ask("n1", "POST", "/remove", "{\"id\":\"n3\"}");
            cluster.stop("n3");
            cluster.startAtNewPorts("n4");
            cluster.ask("n1", "POST", "/transfer", "{\"to\":\"n4\"}");
            assertWritesWentOn("replacing a host");
            rotateSecrets(cluster);
            int settled = operations.get() / OPERATIONS_PER_KEY / 2;
            Files.write(directory.resolve("backup"), cluster.ask("n2", "GET", "/backup", ""));
            assertWritesWentOn("a backup");
            isOver = true;
            for (Future<Integer> load : loads) {
                assertTrue(load.get() > 0, "every node has served");
            }
            int keys = operations.get() / OPERATIONS_PER_KEY + 1;
            for (String id : List.copyOf(cluster.hosts.keySet())) {
                readAll(cluster, id, keys);
            }
            restore(cluster);
            readAll(cluster, "n3", settled);
            assertInstanceOf(
                    Verdict.Linearizable.class, Linearizability.check(history.build(), CheckOptions.defaults()));
        } finally {
            clients.shutdownNow();
        }
    }

    /** A rolling restart with a renewed certificate, in which each node leads when it is stopped. */
    private void restartAndMove(OperatedCluster cluster) throws Exception {
        cluster.issueCertificate();
        for (String id : IDS.subList(0, 3)) {
            cluster.ask(id, "POST", "/transfer", "{\"to\":\"" + id + "\"}");
            OperatedCluster.Host old = cluster.stop(id);
            assertWritesWentOn("stopping " + id);
            long missed = status(cluster, id.equals("n1") ? "n2" : "n1", "commit");
            switch (id) {
                case "n1" -> cluster.startAtNewPorts(id);
                case "n2" -> cluster.start(id, new OperatedCluster.Host("127.0.0.2", old.http(), old.raft()));
                default -> cluster.start(id, old);
            }
            assertTrue(status(cluster, id, "applied") >= missed, id + " is healthy before it has caught up");
        }
    }

    private long status(OperatedCluster cluster, String id, String field) throws IOException {
        return json.readTree(cluster.ask(id, "GET", "/status", ""))
                .required(field)
                .asLong();
    }

    private void rotateSecrets(OperatedCluster cluster) throws Exception {
        String first = Files.readString(directory.resolve("node-token"));
        String second = "the-second-secret-of-the-nodes";
        String oldToken = cluster.token;
        String newToken = "the-second-token-of-the-operator";
        int failed = failures.get();
        cluster.grant(oldToken, newToken);
        reload(cluster, first + "\n" + second);
        cluster.token = newToken;
        reload(cluster, second + "\n" + first);
        cluster.grant(newToken);
        reload(cluster, second);
        assertWritesWentOn("rotating secrets");
        assertEquals(failed, failures.get(), "failed requests");
    }

    private static void reload(OperatedCluster cluster, String secrets) throws IOException {
        Map<String, Integer> lengths = new HashMap<>();
        cluster.hosts.keySet().forEach(id -> lengths.put(id, cluster.log(id).length()));
        cluster.write("node-token", secrets);
        lengths.forEach((id, length) ->
                Await.until(id + " to reload", () -> cluster.log(id).indexOf("tokens read again", length) >= 0));
    }

    private void restore(OperatedCluster cluster) throws Exception {
        cluster.close();
        cluster.hosts.clear();
        Files.move(directory.resolve("n3"), directory.resolve("n3.old"));
        try (CommandProcess restore = CommandProcess.start(
                directory, "kv", "restore", directory + "/backup", "--id", "n3", "--data", directory + "/n3")) {
            assertEquals(0, restore.exitCode(), restore.output());
        }
        cluster.startAtNewPorts("n3");
    }

    private void assertWritesWentOn(String procedure) {
        int goal = writeNanos.size() + 20;
        Await.until("writes after " + procedure, () -> writeNanos.size() >= goal);
        long longestMillis = IntStream.range(1, goal)
                        .mapToLong(i -> writeNanos.get(i) - writeNanos.get(i - 1))
                        .max()
                        .orElseThrow()
                / 1_000_000;
        String summary = goal + " writes up to " + procedure + ", longest pause " + longestMillis + " ms";
        System.out.println(summary);
        assertTrue(longestMillis <= 5000, summary);
    }

    /** Returns the number of successful operations. */
    private int load(OperatedCluster cluster, String id) throws Exception {
        int served = 0;
        for (int i = 0; !isOver; i++) {
            TimeUnit.MILLISECONDS.sleep(40); // Leaves processor time for the restarts.
            if (cluster.hosts.containsKey(id)) {
                if (perform(cluster, id, i % 2 == 0 ? "write" : "read", operations.get() / OPERATIONS_PER_KEY)) {
                    served++;
                } else {
                    failures.incrementAndGet();
                }
            }
        }
        return served;
    }

    private void readAll(OperatedCluster cluster, String id, int keys) {
        IntStream.range(0, keys).forEach(key -> Await.until("a final read", () -> perform(cluster, id, "read", key)));
    }

    private boolean perform(OperatedCluster cluster, String id, String f, int key) throws Exception {
        int process = operations.incrementAndGet();
        boolean writes = f.equals("write");
        record(events -> events.invoke(process, f, key, writes ? "v" + process : null));
        Optional<HttpResponse<byte[]>> reply = writes
                ? cluster.send(id, "PUT", "/key/" + key, "v" + process)
                : cluster.send(id, "GET", "/key/" + key + "?level=consistent", "");
        int status = reply.map(HttpResponse::statusCode).orElse(0);
        JsonNode body = json.readTree(reply.map(HttpResponse::body).orElse(new byte[0]));
        boolean isOk = status == 200 || (status == 404 && !writes);
        record(events -> {
            if (isOk && writes) {
                events.ok(process);
                writeNanos.add(System.nanoTime());
            } else if (isOk) {
                events.ok(process, body.path(String.valueOf(key)).textValue());
            } else if (writes && !body.path("definite").asBoolean()) {
                events.info(process);
            } else {
                events.fail(process);
            }
        });
        return isOk;
    }

    private synchronized void record(Consumer<HistoryBuilder> event) {
        event.accept(history.at(history.events()));
    }
}
