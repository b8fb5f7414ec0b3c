package dev.minos.cli.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.cli.bench.targets.Spread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Services that each watch their own prefix on one node of Minos or etcd, and a writer of 1,000 changes a second. The
 * changes of a service are numbered, so a lost, repeated or reordered one is an error. One thread may call it.
 */
final class WatchedServices implements AutoCloseable {
    /** Etcd takes 128 operations in a transaction. */
    private static final int ROLLOUT_KEYS = 125;

    private static final String VALUE = "\"value\":\"";

    private final InetSocketAddress node;
    private final boolean isEtcd;
    private final List<Service> services;
    private final Streams streams;
    private final Wire wire;
    private final Queue<Double> delaysMillis = new ConcurrentLinkedQueue<>();
    private final FutureTask<Boolean> writer = new FutureTask<>(this::write);
    private volatile boolean isClosed;

    WatchedServices(BenchCluster cluster, int count) throws IOException {
        this.node = cluster.httpOf("n1");
        this.isEtcd = cluster instanceof EtcdCluster;
        this.wire = new Wire(node, BenchCluster.PATIENCE, cluster.credentials());
        this.streams = new Streams(cluster);
        this.services = IntStream.range(0, count).mapToObj(Service::new).toList();
        connect();
        new Thread(writer, "minos-bench-services").start();
    }

    /** Opens the watches that are closed, all at once. On Minos, they resume. */
    void connect() throws IOException {
        for (Streams.Stream stream : services.stream().map(Service::connect).toList()) {
            if (stream.status().join() != 200) {
                throw new IOException("A watch got " + stream.status().join() + ".");
            }
        }
    }

    void disconnect(int count) {
        for (Service service : services.subList(0, count)) {
            service.disconnect();
        }
    }

    /** Changes three keys of every service as fast as the node takes them. */
    void rollOut() throws IOException {
        for (String key : List.of("image", "port", "weight")) {
            for (int first = 0; first < services.size(); first += ROLLOUT_KEYS) {
                change(services.subList(first, Math.min(services.size(), first + ROLLOUT_KEYS)), key);
            }
        }
    }

    /** Returns the times from request to event, of the changes that arrive from now on for this long. */
    Spread delaysMillis(Duration time) throws InterruptedException, ExecutionException {
        delaysMillis.clear();
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
        if (writer.isDone()) {
            writer.get();
        }
        services.forEach(Service::check);
        return new Spread(List.copyOf(delaysMillis));
    }

    /** Returns a condition that holds once all changes up to now have arrived. */
    synchronized Callable<Boolean> arrival() {
        int[] sent = services.stream().mapToInt(service -> service.sent).toArray();
        return () -> IntStream.range(0, sent.length).allMatch(i -> services.get(i).received >= sent[i]);
    }

    private boolean write() throws IOException, InterruptedException {
        Random random = new Random(1);
        while (!isClosed) {
            long next = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(20);
            change(
                    random.ints(0, services.size())
                            .distinct()
                            .limit(20)
                            .mapToObj(services::get)
                            .toList(),
                    "state");
            TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
        }
        return true;
    }

    private synchronized void change(List<Service> changed, String name) throws IOException {
        StringJoiner json = new StringJoiner(",", "{'success':[", "]}");
        for (Service service : changed) {
            String value = ++service.sent + " " + System.nanoTime() + " " + "x".repeat(100);
            String put = "'key':'" + text(service.name + "/" + name) + "','value':'" + text(value) + "'";
            json.add(isEtcd ? "{'requestPut':{" + put + "}}" : "{'op':'put'," + put + "}");
        }
        if (wire.exchange(request("POST", isEtcd ? "/v3/kv/txn" : "/txn", json.toString())) != 200) {
            throw new IOException("A change failed: " + wire.body());
        }
    }

    private byte[] request(String method, String path, String json) {
        return Wire.request(method, path, node, "", json.replace('\'', '"').getBytes(UTF_8));
    }

    private String text(String plain) {
        return isEtcd ? Streams.base64(plain) : plain;
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        streams.close();
        wire.close();
    }

    private final class Service {
        final String name;
        int sent;
        volatile int received;
        private volatile @Nullable String violation;
        private Streams.@Nullable Stream stream;
        private String unread = "";
        private String resume = "";

        Service(int number) {
            this.name = "svc/" + number;
        }

        synchronized Streams.Stream connect() {
            if (stream == null) {
                unread = "";
                stream = streams.watch(name, resume, this::read);
            }
            return stream;
        }

        void disconnect() {
            if (stream != null) {
                stream.channel().close().syncUninterruptibly();
                stream = null;
            }
        }

        void check() {
            if (violation != null || (stream != null && !stream.channel().isOpen())) {
                throw new AssertionError("The watch of " + name + " " + (violation == null ? "ended." : violation));
            }
        }

        synchronized void read(String text) {
            unread += text;
            int end = unread.lastIndexOf(isEtcd ? "\n" : "\n\n") + 1;
            String whole = unread.substring(0, end);
            unread = unread.substring(end);
            int id = whole.lastIndexOf("\nid:");
            if (id >= 0) {
                resume = "&after=" + whole.substring(id + 4, whole.indexOf('\n', id + 1));
            }
            for (int at = whole.indexOf(VALUE); at >= 0; at = whole.indexOf(VALUE, at + 1)) {
                String value = whole.substring(at + VALUE.length(), whole.indexOf('"', at + VALUE.length()));
                String[] words = (isEtcd ? new String(Base64.getDecoder().decode(value), UTF_8) : value).split(" ", -1);
                int number = Integer.parseInt(words[0]);
                if (number != received + 1) {
                    violation = "got change " + number + " after " + received + ".";
                }
                received = number;
                delaysMillis.add((System.nanoTime() - Long.parseLong(words[1])) / 1e6);
            }
        }
    }
}
