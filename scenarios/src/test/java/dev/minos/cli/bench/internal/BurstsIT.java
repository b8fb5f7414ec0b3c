package dev.minos.cli.bench.internal;

import static dev.minos.cli.bench.internal.BurstsBench.metric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.cli.bench.internal.Requests.Request;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An overload must not outlast its cause. The steady load of a registry goes on during and after each burst. */
@TakesLong
@Timeout(600)
final class BurstsIT {
    private static final int SERVICES = 5000;
    private static final Duration DRAIN = Duration.ofSeconds(30);

    @Test
    void theBacklogDrainsAfterABurstOfEachKind(@TempDir Path directory) throws Exception {
        try (MinosCluster cluster = new MinosCluster(1, directory, new byte[0]) {
            @Override
            List<String> command(String node, Path data) {
                return Stream.concat(super.command(node, data).stream(), Stream.of("--quota", "64MiB"))
                        .toList();
            }
        }) {
            cluster.start();
            Requests requests = new Requests(cluster.httpOf("n1"));
            try (WatchedServices services = new WatchedServices(cluster, SERVICES)) {
                services.rollOut();
                services.rollOut();
                awaitDrained("watched changes", services, requests);

                services.disconnect(SERVICES - 500);
                services.rollOut();
                services.rollOut();
                services.connect();
                awaitDrained("reconnects", services, requests);

                blockingQueries(services, requests);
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
    private static void blockingQueries(WatchedServices services, Requests requests) throws IOException {
        long index = (long) metric(requests, "minos_applied_index");
        List<Socket> queries = new ArrayList<>();
        try {
            for (int i = 0; i < 2000; i++) {
                Socket query =
                        new Socket(requests.node().getAddress(), requests.node().getPort());
                queries.add(query);
                query.setSoTimeout((int) DRAIN.toMillis());
                String path = "/v1/kv/svc/" + i + "/weight?recurse&wait=10m&index=" + index;
                query.getOutputStream().write(Wire.request("GET", path, requests.node(), "", new byte[0]));
            }
            services.rollOut();
            for (Socket query : queries) {
                assertEquals("HTTP/1.1 200", new String(query.getInputStream().readNBytes(12), StandardCharsets.UTF_8));
            }
        } finally {
            for (Socket query : queries) {
                query.close();
            }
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
