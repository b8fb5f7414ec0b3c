package dev.minos.cli.bench;

import dev.minos.cli.bench.targets.Spread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** One closed-loop client that writes a small value while something expensive runs. */
final class SmallWrites {
    /**
     * The latencies of the small writes beside one case.
     *
     * @param failed writes that were not acknowledged; their latencies count too
     */
    record Figures(String name, int writes, int failed, double p50Millis, double p99Millis, double maxMillis) {
        boolean meetsTarget() {
            return failed == 0 && p99Millis < 100 && maxMillis < 1000;
        }
    }

    interface Action {
        void run() throws IOException, InterruptedException;
    }

    private final InetSocketAddress leader;
    private volatile boolean stopped;

    private SmallWrites(InetSocketAddress leader) {
        this.leader = leader;
    }

    static Figures beside(String name, InetSocketAddress leader, Action action)
            throws IOException, InterruptedException {
        SmallWrites writes = new SmallWrites(leader);
        FutureTask<Figures> figures = new FutureTask<>(() -> writes.measure(name));
        new Thread(figures, "minos-bench-small-writes").start();
        try {
            action.run();
        } finally {
            writes.stopped = true;
        }
        try {
            return figures.get();
        } catch (ExecutionException e) {
            throw new IOException("The small writes beside " + name + " failed: " + e.getCause() + ".", e);
        }
    }

    private Figures measure(String name) throws IOException {
        byte[] request = Wire.request("PUT", "/key/small", leader, "", new byte[] {'x'});
        List<Double> millis = new ArrayList<>();
        int failed = 0;
        try (Wire wire = new Wire(leader, BenchCluster.PATIENCE)) {
            do {
                long began = System.nanoTime();
                failed += wire.exchange(request) == 200 ? 0 : 1;
                millis.add((System.nanoTime() - began) / 1e6);
            } while (!stopped);
        }
        millis.sort(null);
        int count = millis.size();
        double p99 = millis.get((int) Math.ceil(0.99 * count) - 1);
        return new Figures(name, count, failed, new Spread(millis).median(), p99, millis.get(count - 1));
    }
}
