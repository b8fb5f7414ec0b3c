package dev.minos.cli.bench;

import static dev.minos.cli.bench.BurstsBench.metric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.cli.bench.Requests.Request;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An overload must not outlast its cause. The steady load of a registry goes on during and after each burst. */
@TakesLong
@Timeout(600)
final class BurstsIT {
    private static final int SERVICES = 5000;
    private static final int DESCRIPTORS = 10_240;
    private static final Duration DRAIN = Duration.ofSeconds(30);

    private static MinosCluster node(Path directory) throws IOException {
        return new MinosCluster(1, directory, new byte[0]) {
            @Override
            List<String> command(String node, Path data) {
                List<String> words =
                        new ArrayList<>(List.of("sh", "-c", "ulimit -n " + DESCRIPTORS + " && exec \"$@\"", "sh"));
                words.addAll(super.command(node, data));
                words.addAll(List.of("--quota", "64MiB"));
                return words;
            }
        };
    }

    private static Secrets protect(BenchCluster cluster, Path directory) throws Exception {
        assumeTrue(Tools.find("openssl").isPresent(), "openssl is not installed");
        Secrets secrets = Secrets.create(directory);
        secrets.protect(cluster);
        return secrets;
    }

    @Test
    void theWatchesOfTheJavaClientReturnToARestartedNodeWithTls(@TempDir Path directory) throws Exception {
        try (MinosCluster cluster = node(directory)) {
            Secrets secrets = protect(cluster, directory);
            cluster.start();
            assertEquals(0, new Reconnects(cluster, 1000).ofJavaClient(secrets).failedWrites());
        }
    }

    @ParameterizedTest(name = "with TLS and tokens: {0}")
    @ValueSource(booleans = {false, true})
    void theBacklogDrainsAfterABurstOfEachKind(boolean isSecure, @TempDir Path directory) throws Exception {
        try (MinosCluster cluster = node(directory)) {
            if (isSecure) {
                protect(cluster, directory);
            }
            cluster.start();
            Requests requests = new Requests(cluster.httpOf("n1"), cluster.credentials());
            try (WatchedServices services = new WatchedServices(cluster, SERVICES)) {
                services.rollOut();
                services.rollOut();
                awaitDrained("watched changes", services, requests);

                services.disconnect(SERVICES - 500);
                services.rollOut();
                services.rollOut();
                services.connect();
                awaitDrained("reconnects", services, requests);

                silentConnections(requests);
                awaitDrained("connections beyond the limit", services, requests);

                excessWatches(cluster, requests);
                awaitDrained("watches beyond the limit", services, requests);
                assertTrue(Files.readString(directory.resolve("n1/node.log")).contains("overloaded (waiting)"));

                blockingQueries(cluster, services, requests);
                awaitDrained("blocking queries", services, requests);

                requests.sendAll(3000, n -> new Request("POST", "/lease?ttl=3s", ""));
                Await.until(
                        "the leases to expire",
                        DRAIN,
                        () -> requests.send("GET", "/lease", "").contains("\"leases\":[]"));
                awaitDrained("lease grants and expiries", services, requests);

                requests.sendAll(
                        100,
                        n -> new Request(
                                "GET", n % 5 == 0 ? "/v1/kv/svc/?recurse" : "/key?prefix=svc/&limit=1000", ""));
                awaitDrained("large listings", services, requests);

                IntFunction<Request> puts = BurstsBench.puts(60_000);
                requests.sendAll(2500, n -> puts.apply(n % 1000));
                assertTrue(metric(requests, "minos_quota_used_bytes") > 0.9 * metric(requests, "minos_quota_bytes"));
                awaitDrained("overwrites near the quota", services, requests);
                assertTrue(metric(requests, "minos_compaction_wait_seconds_total") >= 0);
            }
        }
    }

    /** Only the rollout changes the keys of these queries, and each must be answered long before its wait is over. */
    private static void blockingQueries(BenchCluster cluster, WatchedServices services, Requests requests)
            throws IOException {
        long index = (long) metric(requests, "minos_applied_index");
        try (Streams streams = new Streams(cluster)) {
            List<Streams.Stream> queries = IntStream.range(0, 2000)
                    .mapToObj(i -> "/v1/kv/svc/" + i + "/weight?recurse&wait=10m&index=" + index)
                    .map(path -> streams.send("GET", path, "", text -> {}))
                    .toList();
            Await.until(
                    "the queries to wait",
                    DRAIN,
                    () -> metric(requests, "minos_waiting_requests") == SERVICES + queries.size());
            services.rollOut();
            queries.forEach(query -> assertEquals(200, query.status().join()));
        }
    }

    private static void silentConnections(Requests requests) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = SERVICES; i < DESCRIPTORS; i++) {
                sockets.add(
                        new Socket(requests.node().getAddress(), requests.node().getPort()));
            }
            requests.send("GET", "/health", "");
            assertTrue(metric(requests, "minos_refusals_total{reason=\"unused\"}") > 0);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private static void excessWatches(BenchCluster cluster, Requests requests) throws IOException {
        long room = (long) metric(requests, "minos_waiting_requests_limit") - SERVICES;
        try (Streams streams = new Streams(cluster)) {
            List<Streams.Stream> watches = LongStream.range(0, room + 500)
                    .mapToObj(i -> streams.watch("idle/" + i, "", text -> {}))
                    .toList();
            assertEquals(
                    Map.of(200, room, 503, 500L),
                    watches.stream()
                            .collect(Collectors.groupingBy(
                                    watch -> watch.status().join(), Collectors.counting())));
            requests.send("GET", "/health", "");
            requests.send("PUT", "/key/beside", "v");
        }
    }

    private static void awaitDrained(String burst, WatchedServices services, Requests requests) {
        Await.until(
                "prompt changes after " + burst,
                DRAIN,
                () -> services.delaysMillis(Duration.ofSeconds(1)).median() < 250);
        Await.until("all changes after " + burst, DRAIN, services.arrival());
        Await.until(
                "metrics without a backlog after " + burst,
                DRAIN,
                () -> metric(requests, "minos_watches") == SERVICES
                        && metric(requests, "minos_watches_lagging") == 0
                        && metric(requests, "minos_watch_lag") == 0
                        && metric(requests, "minos_apply_lag") == 0
                        && metric(requests, "minos_ready") == 1);
    }
}
