package dev.minos.cli.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.minos.cli.bench.Requests.Request;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The most expensive legal requests and background tasks of a Minos node, each beside {@link SmallWrites}. One thread. */
final class WorstCases {
    private static final int MIB = 1 << 20;
    private static final int KEYS_PER_REQUEST = 1000;

    private final BenchCluster cluster;
    private final Requests requests;
    private final Duration time;
    private final int divisor;
    private final Consumer<String> tell;
    private final List<SmallWrites.Figures> figures = new ArrayList<>();

    /**
     * @param time of the cases that repeat a request
     * @param divisor of the numbers of keys, leases and watches: 1, or up to 100 for a test
     */
    WorstCases(BenchCluster cluster, Duration time, int divisor, Consumer<String> tell)
            throws IOException, InterruptedException {
        this.cluster = cluster;
        this.requests = new Requests(cluster.httpOf(cluster.awaitLeader()));
        this.time = time;
        this.divisor = divisor;
        this.tell = tell;
    }

    List<SmallWrites.Figures> run(Duration warmUp) throws IOException, InterruptedException {
        requests.sendFor(
                warmUp, n -> n % 64 == 0 ? puts("warm/", 0, "") : new Request("PUT", "/key/warm/" + n % 64, "x"));
        measure("nothing", () -> TimeUnit.NANOSECONDS.sleep(time.toNanos()));
        largeValues();
        leases();
        watches();
        largeStore();
        return List.copyOf(figures);
    }

    private void largeValues() throws IOException, InterruptedException {
        // Not to be compressed to nothing.
        String large = new Random(1)
                .ints(MIB, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        int values = 200 / divisor;
        requests.sendAll(values, n -> new Request("PUT", "/key/large/" + n, large));
        repeat("puts of 1 MiB", new Request("PUT", "/key/large/0", large));
        repeat(
                "transactions of 1,000 compares on values of 1 MiB",
                txn("compare", 1000, n -> "{\"key\":\"large/" + n % values + "\",\"absent\":false}"));
        repeat(
                "transactions of 1,000 appends to a value of 1 MiB",
                txn("success", 1000, n -> "{\"op\":\"append\",\"key\":\"large/0\",\"value\":\"\"}"));
        repeat(
                "transactions that read 4 MiB",
                txn("success", 4, n -> "{\"op\":\"get\",\"key\":\"large/" + n % values + "\"}"));
        repeat("transactions of 1,000 puts, at first over values of 1 MiB", puts("large/", 0, ""));
    }

    private void leases() throws IOException, InterruptedException {
        int full = Math.max(1, 10 / divisor);
        List<String> revoked = new ArrayList<>();
        long began = System.nanoTime();
        for (int i = 0; i < full; i++) {
            revoked.add(fullLease(Duration.ofHours(1)));
        }
        long fillNanos = (System.nanoTime() - began) / full;
        measure(
                String.format(Locale.ROOT, "revoking %,d leases of 10,000 keys each", full),
                () -> requests.sendAll(full, n -> new Request("DELETE", "/lease/" + revoked.get(n), "")));

        String lease = grant(Duration.ofHours(1));
        int keys = 10_000 / divisor;
        String padding = "k".repeat(4090);
        requests.sendAll(
                keys / 100, n -> txn("success", 100, i -> put((n * 100 + i) + padding, ",\"lease\":" + lease)));
        measure(String.format(Locale.ROOT, "revoking a lease of %,d keys, each 4 KiB long", keys), () -> {
            requests.send("DELETE", "/lease/" + lease, "");
            settle();
        });

        expiry(full, fillNanos);
    }

    /** @param fillNanos what it took to make one full lease */
    private void expiry(int full, long fillNanos) throws IOException, InterruptedException {
        int empty = 30_000 / divisor;
        long began = System.nanoTime();
        requests.sendAll(empty / 10, n -> new Request("POST", "/lease?ttl=1h", ""));
        // All must exist before the moment at which they expire together.
        long setupNanos = 10 * (System.nanoTime() - began) + (full + 1) * fillNanos;
        long end = System.nanoTime() + setupNanos * 3 / 2 + TimeUnit.SECONDS.toNanos(5);
        for (int i = 0; i < full; i++) {
            fullLease(until(end));
        }
        requests.sendAll(
                empty, n -> new Request("POST", "/lease?ttl=" + until(end).toMillis() + "ms", ""));
        String last = fullLease(until(end).plusMillis(500));
        TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
        measure(
                String.format(Locale.ROOT, "expiry of %,d leases, and of %,d with 10,000 keys each", empty, full + 1),
                () -> cluster.await(
                        "the leases to expire",
                        () -> !requests.send("GET", "/key?limit=1&prefix=lease/" + last + "/", "")
                                .contains("lease/")));
    }

    /** On a machine that is too slow for the planned moment, the leases expire a little later. */
    private static Duration until(long nanos) {
        return Duration.ofNanos(Math.max(nanos - System.nanoTime(), TimeUnit.SECONDS.toNanos(3)));
    }

    /** The writes that waited for a single long entry, and the flush that follows it, belong to its case. */
    private static void settle() throws InterruptedException {
        TimeUnit.SECONDS.sleep(1);
    }

    private String grant(Duration ttl) throws IOException {
        return requests.send("POST", "/lease?ttl=" + ttl.toMillis() + "ms", "")
                .replaceFirst("(?s).*\"lease\":(\\d+).*", "$1");
    }

    private String fullLease(Duration ttl) throws IOException, InterruptedException {
        String id = grant(ttl);
        fill("lease/" + id + "/", 10_000, ",\"lease\":" + id);
        return id;
    }

    private void watches() throws IOException, InterruptedException {
        int count = 1000 / divisor;
        InetSocketAddress node = requests.node();
        List<Socket> watches = new ArrayList<>();
        fill("watched/", 100_000 / divisor, "");
        try {
            for (int i = 0; i < count; i++) {
                Socket watch = new Socket(node.getAddress(), node.getPort());
                watches.add(watch);
                watch.setSoTimeout((int) BenchCluster.PATIENCE.toMillis());
                watch.getOutputStream().write(Wire.request("GET", "/watch?prefix=watched/", node, "", new byte[0]));
                requireOk(watch, "/watch");
            }
            measure(
                    String.format(
                            Locale.ROOT,
                            "deleting a prefix of %,d keys with %,d watches on it",
                            100_000 / divisor,
                            count),
                    () -> {
                        requests.send("DELETE", "/key?prefix=watched/", "");
                        TimeUnit.NANOSECONDS.sleep(time.toNanos());
                    });
        } finally {
            for (Socket watch : watches) {
                watch.close();
            }
        }
    }

    private void largeStore() throws IOException, InterruptedException {
        int keys = 800_000 / divisor;
        int expiring = 200_000 / divisor;
        fill("many/", keys, "");
        fill("many/t", expiring, ",\"ttl\":\"1h\"");
        measure(String.format(Locale.ROOT, "a snapshot and a backup of %,d keys", keys + expiring), () -> {
            requests.send("POST", "/snapshot", "");
            download("/backup");
        });
        measure(
                String.format(
                        Locale.ROOT,
                        "deleting a prefix of %,d keys, %,d of them with a TTL",
                        keys + expiring,
                        expiring),
                () -> {
                    requests.send("DELETE", "/key?prefix=many/", "");
                    settle();
                });
    }

    private void download(String path) throws IOException {
        InetSocketAddress node = requests.node();
        try (Socket socket = new Socket(node.getAddress(), node.getPort())) {
            socket.setSoTimeout((int) BenchCluster.PATIENCE.toMillis());
            socket.getOutputStream().write(Wire.request("GET", path, node, "Connection: close\r\n", new byte[0]));
            requireOk(socket, path);
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }

    private static void requireOk(Socket socket, String path) throws IOException {
        String status = new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), US_ASCII);
        if (!status.endsWith("200")) {
            throw new IOException("GET " + path + " got '" + status + "'.");
        }
    }

    private void fill(String prefix, int keys, String lifetime) throws IOException, InterruptedException {
        requests.sendAll(keys / KEYS_PER_REQUEST, n -> puts(prefix, n * KEYS_PER_REQUEST, lifetime));
    }

    private static Request puts(String prefix, int first, String lifetime) {
        return txn("success", KEYS_PER_REQUEST, n -> put(prefix + (first + n), lifetime));
    }

    private static String put(String key, String lifetime) {
        return "{\"op\":\"put\",\"key\":\"" + key + "\",\"value\":\"x\"" + lifetime + "}";
    }

    private static Request txn(String part, int count, IntFunction<String> element) {
        String list = IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
        return new Request("POST", "/txn", "{\"" + part + "\":[" + list + "]}");
    }

    private void repeat(String name, Request request) throws IOException, InterruptedException {
        measure(Requests.CLIENTS + " clients with " + name, () -> requests.sendFor(time, n -> request));
    }

    private void measure(String name, SmallWrites.Action action) throws IOException, InterruptedException {
        SmallWrites.Figures measured = SmallWrites.beside(name, requests.node(), action);
        figures.add(measured);
        tell.accept(Table.row(measured));
    }
}
