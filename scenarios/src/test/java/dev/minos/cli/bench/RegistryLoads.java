package dev.minos.cli.bench;

import dev.minos.cli.bench.RegistryApi.Request;
import dev.minos.cli.bench.targets.Spread;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Times the requests of a service registry at one running cluster of Minos or etcd. It needs Linux. One thread. */
final class RegistryLoads {
    private static final int CLIENTS = 64;

    private final BenchCluster cluster;
    private final HttpApi http;
    private final List<RegistryApi> apis;
    private final List<ProcessHandle> nodes = new ArrayList<>();
    private final Map<String, List<Double>> figures = new LinkedHashMap<>();

    /** @param home the nodes' working directories are below it */
    RegistryLoads(BenchCluster cluster, Path home) throws IOException {
        this.cluster = cluster;
        this.http = new HttpApi(cluster);
        this.apis = cluster instanceof EtcdCluster
                ? List.of(http)
                : List.of(http, new JavaClientApi(cluster), new ConsulApi(cluster));
        for (ProcessHandle process : ProcessHandle.current().descendants().toList()) {
            Path directory = Path.of("/proc/" + process.pid(), "cwd");
            if (Files.exists(directory) && directory.toRealPath().startsWith(home.toRealPath())) {
                nodes.add(process);
            }
        }
    }

    /** Lets the clusters take turns, and prints their figures, each with its ratio to that of the last cluster over HTTP. */
    static void compare(List<RegistryLoads> all, int rounds) throws IOException, InterruptedException {
        for (RegistryLoads each : all) {
            each.add("MiB resident per node, after the puts", each.residentMebibytes());
        }
        for (Request request : requests()) {
            // The first round only warms the code of the nodes and of their clients.
            for (int round = 0; round <= rounds; round++) {
                for (RegistryLoads each : all) {
                    each.measure(request, round > 0);
                }
            }
        }
        for (int round = 0; round < Integer.getInteger("watch-rounds", rounds); round++) {
            for (RegistryLoads each : all) {
                each.besideWatches(each == all.get(0) ? List.of(900, 10_000) : List.of(900));
            }
        }
        for (RegistryLoads each : all) {
            each.print(all.get(all.size() - 1));
            each.apis.forEach(RegistryApi::close);
        }
    }

    private static List<Request> requests() {
        String chosen = System.getProperty("requests");
        return chosen == null
                ? List.of(Request.values())
                : Stream.of(chosen.split(",")).map(Request::valueOf).toList();
    }

    private void measure(Request request, boolean counts) throws IOException, InterruptedException {
        Load load = new Load(cluster, Duration.ofMillis(counts ? 250 : warmUpMillis()), Duration.ofSeconds(1));
        for (RegistryApi api : apis) {
            double rate = load.run(api.name(), Operation.WRITE, CLIENTS, node -> api.open(request, node))
                    .perSecond();
            if (counts) {
                add(request + "/s, " + api.name(), rate);
            }
        }
        if (cluster instanceof EtcdCluster && request == Request.LINEARIZABLE_READ && counts) {
            add(
                    request + "/s, gRPC",
                    load.run("gRPC", Operation.LINEARIZABLE_READ, CLIENTS).perSecond());
        }
    }

    private long warmUpMillis() {
        return cluster.isCompiledWhileItRuns() ? 5000 : 250;
    }

    private void print(RegistryLoads peer) {
        figures.forEach((name, values) -> {
            List<Double> theirs = peer.figures.get(name.replaceFirst("/s, .*", "/s, HTTP"));
            System.out.printf(
                    "| %s | %s | %s | %.2f |%n",
                    cluster.name(),
                    name,
                    new Spread(values).text("%,.2f"),
                    theirs == null ? Double.NaN : new Spread(values).median() / new Spread(theirs).median());
        });
    }

    private void add(String name, double value) {
        figures.computeIfAbsent(name, none -> new ArrayList<>()).add(value);
    }

    private void besideWatches(List<Integer> counts) throws IOException, InterruptedException {
        double alone = cpuNanosPerWrite(Duration.ofSeconds(2));
        String leader = cluster.awaitLeader();
        List<Socket> watches = new ArrayList<>();
        try {
            for (int count : counts) {
                while (watches.size() < count) {
                    watches.add(http.watch(leader, "idle/" + watches.size()));
                }
                // Where keep-alive messages matter, the time covers one for each watch.
                double beside = cpuNanosPerWrite(Duration.ofSeconds(count > 1000 ? 6 : 2));
                add("CPU time of a write beside " + count + " idle watches, relative to none", beside / alone);
            }
        } finally {
            for (Socket socket : watches) {
                socket.close();
            }
        }
    }

    /** Of all nodes together, with one client. */
    private double cpuNanosPerWrite(Duration time) throws IOException, InterruptedException {
        // What the previous load left to compile, collect or compact must not count.
        new Load(cluster, Duration.ZERO, Duration.ofSeconds(1)).run("HTTP", Operation.WRITE, 1);
        long before = cpuNanos();
        double rate = new Load(cluster, Duration.ZERO, time)
                .run("HTTP", Operation.WRITE, 1)
                .perSecond();
        return (cpuNanos() - before) / (rate * time.toSeconds());
    }

    private long cpuNanos() {
        return nodes.stream()
                .mapToLong(node -> node.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }

    private double residentMebibytes() throws IOException {
        double kibibytes = 0;
        for (ProcessHandle node : nodes) {
            String status = Files.readString(Path.of("/proc/" + node.pid(), "status"));
            kibibytes += Double.parseDouble(status.replaceAll("(?s).*VmRSS:\\s*(\\d+).*", "$1"));
        }
        return kibibytes / 1024 / cluster.nodes().size();
    }
}
