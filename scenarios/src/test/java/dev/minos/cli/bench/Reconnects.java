package dev.minos.cli.bench;

import dev.minos.fault.internal.support.InParallel;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Watch;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Restarts a single node, and times the return of its watches from the moment that it is ready. */
record Reconnects(BenchCluster cluster, int count) {
    /** The writes use one connection, every 20 ms until the watches are back. */
    record Figures(double seconds, double longestWriteSeconds, int failedWrites) {}

    /** The watches of independent clients, which all connect at once. */
    Figures atOnce() throws Exception {
        try (Streams streams = new Streams(cluster)) {
            return measure(new FutureTask<>(() -> {
                List<Streams.Stream> watches = IntStream.range(0, count)
                        .mapToObj(i -> streams.watch("svc/" + i, "", text -> {}))
                        .toList();
                return watches.stream().allMatch(watch -> watch.status().join() == 200);
            }));
        }
    }

    /** The watches of one Java client, which reconnect by themselves. Each is back when it has delivered a new change. */
    Figures ofJavaClient(Secrets secrets) throws Exception {
        Queue<Watch> watches = new ConcurrentLinkedQueue<>();
        try (KvClient client = KvClient.builder(
                        "https://127.0.0.1:" + cluster.httpOf("n1").getPort())
                .tls(secrets.trusting())
                .token(secrets.token())
                .build()) {
            InParallel.forEach(Collections.nCopies(count, "bench-1"), 4, key -> watches.add(client.watch(key)));
            return measure(new FutureTask<>(() -> {
                long deadline = System.nanoTime() + BenchCluster.PATIENCE.toNanos();
                for (Watch watch : watches) {
                    if (watch.next(Duration.ofNanos(deadline - System.nanoTime()))
                            .isEmpty()) {
                        return false;
                    }
                }
                return true;
            }));
        } finally {
            watches.forEach(Watch::close);
        }
    }

    private Figures measure(FutureTask<Boolean> areBack) throws Exception {
        cluster.kill("n1");
        cluster.restart("n1");
        long ready = System.nanoTime();
        try (Session writer = cluster.session("HTTP", Operation.WRITE, "n1")) {
            int failed = writer.perform(1) ? 0 : 1;
            long longest = 0;
            new Thread(areBack, "minos-bench-watches").start();
            while (!areBack.isDone()) {
                long sent = System.nanoTime();
                failed += writer.perform(0) ? 0 : 1;
                longest = Math.max(longest, System.nanoTime() - sent);
                TimeUnit.MILLISECONDS.sleep(20);
            }
            if (!areBack.get()) {
                throw new IOException("Not all " + count + " watches of " + cluster.name() + " came back.");
            }
            return new Figures((System.nanoTime() - ready) / 1e9, longest / 1e9, failed);
        }
    }
}
