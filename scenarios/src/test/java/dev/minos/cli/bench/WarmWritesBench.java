package dev.minos.cli.bench;

import dev.minos.cli.bench.targets.Spread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Write throughput of warm clusters of three nodes. All clusters stay up, and take turns in windows of a second, so that a
 * machine whose speed drifts treats them alike. Each argument is {@code etcd}, {@code consul}, or the launcher of a build of
 * Minos, optionally followed by a comma and options for its JVM. The system properties are {@code warm-up}, in seconds,
 * {@code rounds}, and {@code results}, a file that gets every measurement of puts. {@code -Dregistry=true} adds the
 * measurements of {@link RegistryLoads}, of which {@code -Drequests=PUT,LEASE_GRANT} selects some and
 * {@code -Dwatch-rounds=0} omits those beside idle watches.
 * {@code -Dclients=1,64} selects the columns. {@code -Dtls=true} measures the puts of Minos and etcd with TLS on both ports.
 */
public final class WarmWritesBench {
    private static final int NODES = 3;
    private static final List<Integer> CLIENTS = Stream.of(
                    System.getProperty("clients", "1,16,64").split(","))
            .map(Integer::valueOf)
            .toList();
    private static final byte[] VALUE = new byte[128];

    private WarmWritesBench() {}

    public static void main(String[] stores) throws Exception {
        List<BenchCluster> clusters = new ArrayList<>();
        List<RegistryLoads> registries = new ArrayList<>();
        try (BenchDirectory directory = BenchDirectory.below(Path.of("."))) {
            try {
                for (String store : stores) {
                    Path home = Files.createTempDirectory(directory.path(), "store");
                    BenchCluster cluster = cluster(store, home);
                    clusters.add(cluster);
                    if (Boolean.getBoolean("tls")) {
                        Secrets.create(home).protect(cluster);
                    }
                    cluster.start();
                    warm(cluster);
                    if (Boolean.getBoolean("registry") && !store.equals("consul")) {
                        registries.add(new RegistryLoads(cluster, home));
                    }
                }
                Map<String, Map<Integer, List<Double>>> rows = measure(clusters);
                print(rows);
                String results = System.getProperty("results");
                if (results != null) {
                    write(rows, Path.of(results));
                }
                RegistryLoads.compare(registries, Integer.getInteger("rounds", 5));
            } finally {
                for (BenchCluster cluster : clusters) {
                    cluster.close();
                }
            }
        }
    }

    private static BenchCluster cluster(String store, Path directory) throws IOException, InterruptedException {
        return switch (store) {
            case "etcd" -> new EtcdCluster(NODES, directory, VALUE);
            case "consul" -> new ConsulCluster(NODES, directory);
            default -> new Build(store, directory);
        };
    }

    private static void warm(BenchCluster cluster) throws Exception {
        Duration time = Duration.ofSeconds(cluster.isCompiledWhileItRuns() ? Long.getLong("warm-up", 60) : 10);
        List<String> protocols = cluster.protocols();
        for (String protocol : protocols) {
            new Load(cluster, Duration.ZERO, time.dividedBy(protocols.size())).run(protocol, Operation.WRITE, 16);
        }
    }

    private static Map<String, Map<Integer, List<Double>>> measure(List<BenchCluster> clusters) throws Exception {
        Map<String, Map<Integer, List<Double>>> rows = new LinkedHashMap<>();
        for (int round = 0; round < Integer.getInteger("rounds", 5); round++) {
            for (int clients : CLIENTS) {
                for (BenchCluster cluster : clusters) {
                    for (String protocol : cluster.protocols()) {
                        Load load = new Load(cluster, Duration.ofMillis(250), Duration.ofSeconds(1));
                        rows.computeIfAbsent(cluster.version() + ", " + protocol, row -> new LinkedHashMap<>())
                                .computeIfAbsent(clients, cell -> new ArrayList<>())
                                .add(load.run(protocol, Operation.WRITE, clients)
                                        .perSecond());
                    }
                }
            }
        }
        return rows;
    }

    private static void print(Map<String, Map<Integer, List<Double>>> rows) {
        System.out.println("Writes/s for " + CLIENTS + " clients, median (min to max):");
        rows.forEach((store, cells) -> System.out.println(cells.values().stream()
                .map(values -> new Spread(values).text("%,.0f"))
                .collect(Collectors.joining(" | ", "| " + store + " | ", " |"))));
    }

    private static void write(Map<String, Map<Integer, List<Double>>> rows, Path file) throws IOException {
        List<String> lines = new ArrayList<>(List.of("store\tclients\twrites-per-second"));
        rows.forEach((store, cells) -> cells.forEach((clients, rounds) ->
                rounds.forEach(rate -> lines.add(store + "\t" + clients + "\t" + Math.round(rate)))));
        Files.write(file, lines);
    }

    /** Nodes as {@code minos node} starts them, through both APIs if the build has Consul's. */
    private static final class Build extends MinosCluster {
        private final String name;

        Build(String name, Path directory) throws IOException, InterruptedException {
            super(NODES, directory, VALUE, List.of(launcher(name), "node"));
            this.name = name;
            // Makes the class archives, so that the nodes of every build start with one.
            Process first = new ProcessBuilder(launcher(name), "warm-up")
                    .inheritIO()
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!first.waitFor(10, TimeUnit.MINUTES) || first.exitValue() != 0) {
                first.destroy();
                throw new IOException(launcher(name) + " does not start.");
            }
        }

        private static String launcher(String name) {
            return Path.of(name.split(",")[0]).toAbsolutePath().toString();
        }

        @Override
        String name() {
            return name;
        }

        @Override
        Map<String, String> environment() {
            return Map.of("MINOS_JAVA_OPTS", name.replaceFirst("[^,]*,?", ""));
        }

        @Override
        List<String> protocols() {
            return Boolean.getBoolean("tls")
                            || ConsulCluster.leaderAccordingTo(httpOf("n1")).isEmpty()
                    ? List.of("/key/")
                    : List.of("/key/", ConsulCluster.API);
        }

        @Override
        Session session(String protocol, Operation operation, String node) throws IOException {
            return protocol.equals(ConsulCluster.API)
                    ? ConsulCluster.writer(httpOf(node), ANSWER)
                    : super.session(protocol, operation, node);
        }
    }
}
