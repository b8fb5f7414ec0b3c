package dev.minos.cli.bench;

import dev.minos.cli.bench.Requests.Request;
import dev.minos.cli.bench.targets.Spread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Measures single nodes, which {@code ./minos} starts. {@code watches COUNT} compares the delay of a change with etcd's, 5 s
 * after a rollout. {@code quota MIB VALUE_BYTES} compares overwrites with and without a quota that is 95% full.
 * {@code reconnects COUNT...} compares the return of watches over TLS after a restart, in {@code -Drounds} rounds.
 */
public final class BurstsBench {
    private static final List<String> LAUNCHER =
            List.of(Path.of("minos").toAbsolutePath().toString(), "node");
    private static final Duration WINDOW = Duration.ofSeconds(5);

    private BurstsBench() {}

    public static void main(String[] arguments) throws Exception {
        try (BenchDirectory directory = BenchDirectory.below(Path.of("."))) {
            if (arguments.length == 2 && arguments[0].equals("watches")) {
                int count = Integer.parseInt(arguments[1]);
                double ours = delayMillis(minos(directory.path()), count);
                double etcd = delayMillis(new EtcdCluster(1, directory.path(), new byte[0]), count);
                System.out.printf("ratio of the medians after the rollout: %.2f%n", ours / etcd);
            } else if (arguments.length == 3 && arguments[0].equals("quota")) {
                quota(directory.path(), Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]));
            } else if (arguments.length > 1 && arguments[0].equals("reconnects")) {
                reconnects(
                        directory.path(),
                        Stream.of(arguments).skip(1).map(Integer::valueOf).toList());
            } else {
                throw new IllegalArgumentException(
                        "The arguments are 'watches COUNT', 'reconnects COUNT...' or 'quota MIB VALUE_BYTES'.");
            }
        }
    }

    private static MinosCluster minos(Path parent, String... options) throws IOException {
        List<String> program =
                Stream.concat(LAUNCHER.stream(), Stream.of(options)).toList();
        return new MinosCluster(1, Files.createTempDirectory(parent, "minos"), new byte[0], program);
    }

    private static void reconnects(Path directory, List<Integer> counts) throws Exception {
        Secrets secrets = Secrets.create(directory);
        try (BenchCluster minos = minos(directory);
                BenchCluster etcd = new EtcdCluster(1, directory, new byte[0])) {
            for (BenchCluster cluster : List.of(minos, etcd)) {
                secrets.protect(cluster);
                cluster.start();
                // Warms the clients. The nodes are restarted for each measurement.
                new Reconnects(cluster, 1000).atOnce();
            }
            System.out.println("| watches | store | seconds until all are back | longest write, s | failed writes |");
            for (int count : counts) {
                List<Reconnects.Figures> ours = new ArrayList<>();
                List<Reconnects.Figures> theirs = new ArrayList<>();
                for (int round = 0; round < Integer.getInteger("rounds", 3); round++) {
                    ours.add(new Reconnects(minos, count).atOnce());
                    theirs.add(new Reconnects(etcd, count).atOnce());
                }
                double ratio = printRow(count, "Minos", ours) / printRow(count, etcd.version(), theirs);
                System.out.printf("| %,d | ratio | **%.2f** | | |%n", count, ratio);
            }
            for (int count : counts) {
                printRow(count, "Minos, one Java client", List.of(new Reconnects(minos, count).ofJavaClient(secrets)));
            }
        }
    }

    /** Returns the median of the seconds. */
    private static double printRow(int count, String store, List<Reconnects.Figures> rounds) {
        Spread seconds =
                new Spread(rounds.stream().map(Reconnects.Figures::seconds).toList());
        System.out.printf(
                "| %,d | %s | %s | %.2f | %d |%n",
                count,
                store,
                seconds.text("%.1f"),
                rounds.stream()
                        .mapToDouble(Reconnects.Figures::longestWriteSeconds)
                        .max()
                        .orElseThrow(),
                rounds.stream().mapToInt(Reconnects.Figures::failedWrites).sum());
        return seconds.median();
    }

    private static double delayMillis(BenchCluster cluster, int count) throws Exception {
        try (cluster) {
            cluster.start();
            try (WatchedServices services = new WatchedServices(cluster, count)) {
                print(cluster, "before the rollout", services.delaysMillis(WINDOW));
                services.rollOut();
                print(cluster, "0 to 5 s after it", services.delaysMillis(WINDOW));
                Spread after = services.delaysMillis(WINDOW);
                print(cluster, "5 to 10 s after it", after);
                return after.median();
            }
        }
    }

    private static void print(BenchCluster cluster, String when, Spread delays) throws IOException {
        System.out.printf(
                "| %s | %s | %s ms | %,d changes |%n",
                cluster.version(), when, delays.text("%,.1f"), delays.values().size());
    }

    /** The nodes run one after the other, so that neither compacts in the other's time. */
    private static void quota(Path directory, long mebibytes, int valueBytes) throws Exception {
        int keys = (int) ((mebibytes << 20) * 95 / 100 / (valueBytes + 12));
        double without = overwritesPerSecond("no quota", minos(directory), keys, valueBytes);
        double with = overwritesPerSecond("quota", minos(directory, "--quota", mebibytes + "MiB"), keys, valueBytes);
        System.out.printf("ratio: %.2f%n", with / without);
    }

    private static double overwritesPerSecond(String name, MinosCluster cluster, int keys, int valueBytes)
            throws Exception {
        try (cluster) {
            cluster.start();
            Requests requests = new Requests(cluster.httpOf("n1"));
            IntFunction<Request> puts = puts(valueBytes);
            requests.sendAll(keys, puts);
            AtomicInteger count = new AtomicInteger();
            Duration time = Duration.ofSeconds(Long.getLong("seconds", 25));
            long began = System.nanoTime();
            SmallWrites.Figures small = SmallWrites.beside(
                    name,
                    requests.node(),
                    () -> requests.sendFor(
                            time, n -> puts.apply(new SplittableRandom(count.incrementAndGet()).nextInt(keys))));
            double rate = count.get() * 1e9 / (System.nanoTime() - began);
            System.out.printf(
                    "| %s | %,.0f overwrites/s | longest small write %,.0f ms, %d failed | waited %.1f s for compactions |%n",
                    name,
                    rate,
                    small.maxMillis(),
                    small.failed(),
                    metric(requests, "minos_compaction_wait_seconds_total"));
            return rate;
        }
    }

    /** Returns a put for each number of a key. The values do not compress. */
    static IntFunction<Request> puts(int valueBytes) {
        Random random = new Random(1);
        byte[] bytes = new byte[4 << 20];
        random.nextBytes(bytes);
        String text = Base64.getEncoder().encodeToString(bytes);
        return key -> {
            int from = random.nextInt(text.length() - valueBytes);
            return new Request("PUT", "/key/data/" + key, text.substring(from, from + valueBytes));
        };
    }

    static double metric(Requests requests, String name) throws IOException {
        return requests.send("GET", "/metrics", "")
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElse(Double.NaN);
    }
}
