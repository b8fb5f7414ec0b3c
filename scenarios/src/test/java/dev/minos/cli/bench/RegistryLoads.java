package dev.minos.cli.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.cli.bench.targets.Spread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** What a service registry asks of one running cluster of Minos or etcd, over HTTP. It needs Linux. One thread. */
final class RegistryLoads {
    private static final int CLIENTS = 64;
    private static final String VALUE = "v".repeat(128);

    private final BenchCluster cluster;
    private final boolean isEtcd;
    private final List<ProcessHandle> nodes = new ArrayList<>();
    private final Map<String, List<Double>> figures = new LinkedHashMap<>();

    /** @param home the nodes' working directories are below it */
    RegistryLoads(BenchCluster cluster, Path home) throws IOException {
        this.cluster = cluster;
        this.isEtcd = cluster instanceof EtcdCluster;
        for (ProcessHandle process : ProcessHandle.current().descendants().toList()) {
            Path directory = Path.of("/proc/" + process.pid(), "cwd");
            if (Files.exists(directory) && directory.toRealPath().startsWith(home.toRealPath())) {
                nodes.add(process);
            }
        }
    }

    /** Lets the clusters take turns, and prints their figures, each with the ratio of the first cluster's median to it. */
    static void compare(List<RegistryLoads> all, int rounds) throws IOException, InterruptedException {
        for (RegistryLoads each : all) {
            each.add("MiB resident per node, after the puts", each.residentMebibytes());
            each.rate(each::transactions, Duration.ofSeconds(2));
            each.rate(each::renewals, Duration.ofSeconds(1));
            each.reads(1, Duration.ofSeconds(2));
        }
        for (int round = 0; round < rounds; round++) {
            for (RegistryLoads each : all) {
                each.add("transactions/s", each.rate(each::transactions, Duration.ofSeconds(1)));
                each.add("lease renewals/s", each.rate(each::renewals, Duration.ofSeconds(1)));
                each.add("linearizable reads/s, one client", each.reads(1, Duration.ofSeconds(1)));
                each.add("linearizable reads/s", each.reads(CLIENTS, Duration.ofSeconds(1)));
                each.add("lease grants/s", each.rate(each::grants, Duration.ofSeconds(1)));
            }
        }
        for (int round = 0; round < Integer.getInteger("watch-rounds", rounds); round++) {
            for (RegistryLoads each : all) {
                each.besideWatches(each == all.get(0) ? List.of(900, 10_000) : List.of(900));
            }
        }
        for (RegistryLoads each : all) {
            each.figures.forEach((name, values) -> System.out.printf(
                    "| %s | %s | %s | %.2f |%n",
                    each.cluster.name(),
                    name,
                    new Spread(values).text("%,.2f"),
                    new Spread(all.get(0).figures.getOrDefault(name, List.of())).median()
                            / new Spread(values).median()));
        }
    }

    private void add(String name, double value) {
        figures.computeIfAbsent(name, none -> new ArrayList<>()).add(value);
    }

    private double rate(Load.Connector connector, Duration time) throws IOException, InterruptedException {
        return new Load(cluster, Duration.ofMillis(500), time)
                .run("HTTP", Operation.WRITE, CLIENTS, connector)
                .perSecond();
    }

    /** Returns the rate of the faster API. */
    private double reads(int clients, Duration time) throws IOException, InterruptedException {
        Load load = new Load(cluster, Duration.ofMillis(250), time);
        double best = 0;
        for (String protocol : isEtcd ? cluster.protocols() : List.of("HTTP")) {
            best = Math.max(
                    best,
                    load.run(protocol, Operation.LINEARIZABLE_READ, clients).perSecond());
        }
        return best;
    }

    private Session grants(String node) throws IOException {
        byte[] grant = isEtcd
                ? request(node, "POST", "/v3/lease/grant", "{'TTL':3600}")
                : request(node, "POST", "/lease?ttl=1h", "");
        return session(node, isEtcd ? "\"TTL\"" : "\"ttlMillis\"", key -> grant);
    }

    /** Each compares one key and writes another. */
    private Session transactions(String node) throws IOException {
        String json = isEtcd
                ? "{'compare':[{'key':'%s','target':'CREATE','createRevision':0}],'success':[{'requestPut':{'key':'%s','value':'%s'}}]}"
                : "{'compare':[{'key':'%s','absent':true}],'success':[{'op':'put','key':'%s','value':'%s'}]}";
        return session(
                node,
                "\"succeeded\":true",
                key -> request(
                        node,
                        "POST",
                        isEtcd ? "/v3/kv/txn" : "/txn",
                        json.formatted(text("lock-" + key), text("bench-" + key), text(VALUE))));
    }

    private Session renewals(String node) throws IOException {
        Requests requests = new Requests(cluster.httpOf(node));
        String granted = isEtcd
                ? requests.send("POST", "/v3/lease/grant", "{\"TTL\":3600}")
                : requests.send("POST", "/lease?ttl=1h", "");
        String id = granted.replaceAll("(?s).*\"(?:ID|lease)\":\"?(\\d+).*", "$1");
        byte[] renewal = isEtcd
                ? request(node, "POST", "/v3/lease/keepalive", "{'ID':'" + id + "'}")
                : request(node, "PUT", "/lease/" + id, "");
        return session(node, isEtcd ? "\"TTL\"" : "\"ttlMillis\"", key -> renewal);
    }

    private Session session(String node, String success, IntFunction<byte[]> request) throws IOException {
        Wire wire = new Wire(cluster.httpOf(node), BenchCluster.ANSWER);
        return BenchCluster.session(
                wire, request, status -> status == 200 && wire.body().contains(success));
    }

    private void besideWatches(List<Integer> counts) throws IOException, InterruptedException {
        double alone = cpuNanosPerWrite(Duration.ofSeconds(2));
        String leader = cluster.awaitLeader();
        List<Socket> watches = new ArrayList<>();
        try {
            for (int count : counts) {
                while (watches.size() < count) {
                    Socket socket = new Socket();
                    watches.add(socket);
                    watch(socket, leader, "idle/" + watches.size());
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

    private void watch(Socket socket, String node, String name) throws IOException {
        InetSocketAddress address = cluster.httpOf(node);
        socket.setSoLinger(true, 0);
        socket.setSoTimeout((int) BenchCluster.ANSWER.toMillis());
        socket.connect(address);
        socket.getOutputStream()
                .write(
                        isEtcd
                                ? request(
                                        node,
                                        "POST",
                                        "/v3/watch",
                                        "{'create_request':{'key':'%s','range_end':'%s'}}"
                                                .formatted(text(name + "/"), text(name + "0")))
                                : request(node, "GET", "/watch?prefix=" + name + "/", ""));
        String expected = "HTTP/1.1 200";
        String status = new String(socket.getInputStream().readNBytes(expected.length()), UTF_8);
        if (!status.equals(expected)) {
            throw new IOException("The watch of " + name + " got " + status + " from " + cluster.name() + ".");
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

    private byte[] request(String node, String method, String path, String json) {
        return Wire.request(
                method, path, cluster.httpOf(node), "", json.replace('\'', '"').getBytes(UTF_8));
    }

    private String text(String plain) {
        return isEtcd ? Base64.getEncoder().encodeToString(plain.getBytes(UTF_8)) : plain;
    }
}
