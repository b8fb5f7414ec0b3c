package dev.minos.cli.bench;

import dev.minos.fault.LocalProcess;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.ProcessGuard;
import dev.minos.system.internal.host.Ports;
import dev.minos.system.internal.spi.Lifecycle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Nodes of some store as processes of their own, joined directly, on ports and in directories that they keep. */
abstract class BenchCluster implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final Duration ANSWER = Duration.ofSeconds(10);

    private final List<String> nodes;
    private final Path directory;
    private final ProcessGuard guard;
    private final Map<String, InetSocketAddress> http = new LinkedHashMap<>();
    private final Map<String, InetSocketAddress> peer = new LinkedHashMap<>();
    private final Map<String, NodeProcess> processes = new LinkedHashMap<>();
    private List<String> securityOptions = List.of();
    private Credentials credentials = Credentials.NONE;

    BenchCluster(int size, Path directory) throws IOException {
        this.nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
        this.directory = directory;
        List<InetSocketAddress> free = Ports.free(2 * size);
        for (int i = 0; i < size; i++) {
            http.put(nodes.get(i), free.get(2 * i));
            peer.put(nodes.get(i), free.get(2 * i + 1));
        }
        this.guard = ProcessGuard.start();
    }

    abstract String name();

    /** The name, with the version if that is not this build's. */
    String version() throws IOException {
        return name();
    }

    /** What starts a node. */
    abstract List<String> command(String node, Path data);

    /** Whether nodes become faster for a long time; otherwise only their clients here do. */
    abstract boolean isCompiledWhileItRuns();

    /** Whether the node takes part and knows a leader. */
    abstract boolean isReady(String node);

    abstract @Nullable String leader();

    /** The ways in which clients may talk to it. */
    abstract List<String> protocols();

    abstract List<Operation> operations();

    /** A client of its own connection to this node. */
    abstract Session session(String protocol, Operation operation, String node) throws IOException;

    /** One attempt to write at this node, within the time; whether it was acknowledged. */
    abstract boolean tryWrite(String node, Duration timeout);

    /** Adds options to each node's command, before the first start. */
    final void secure(List<String> options, Credentials ofClients) {
        securityOptions = List.copyOf(options);
        credentials = ofClients;
    }

    final Credentials credentials() {
        return credentials;
    }

    final List<String> nodes() {
        return nodes;
    }

    final InetSocketAddress httpOf(String node) {
        return Objects.requireNonNull(http.get(node), node);
    }

    final InetSocketAddress peerOf(String node) {
        return Objects.requireNonNull(peer.get(node), node);
    }

    /** Starts all nodes; how long it took until all are ready. */
    final Duration start() throws IOException, InterruptedException {
        long began = System.nanoTime();
        for (String node : nodes) {
            process(node).start();
        }
        await("all nodes to be ready", () -> nodes.stream().allMatch(this::isReady));
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** Starts a node that was down; how long it took until it was ready. */
    final Duration restart(String node) throws IOException, InterruptedException {
        long began = System.nanoTime();
        process(node).start();
        await(node + " to be ready", () -> isReady(node));
        return Duration.ofNanos(System.nanoTime() - began);
    }

    final void kill(String node) throws IOException {
        process(node).kill();
    }

    private NodeProcess process(String node) throws IOException {
        NodeProcess known = processes.get(node);
        if (known != null) {
            return known;
        }
        Path home = Files.createDirectories(directory.resolve(node));
        List<String> words = new ArrayList<>(command(node, home.resolve("data")));
        words.addAll(securityOptions);
        NodeProcess made = new LocalProcess(
                new NodeProcess.Spec(node, words, environment(), home, home.resolve("node.log")), guard);
        processes.put(node, made);
        return made;
    }

    Map<String, String> environment() {
        return Map.of();
    }

    /** Who leads, as soon as somebody does: on a busy machine nodes that are ready may elect anew. */
    final String awaitLeader() throws IOException, InterruptedException {
        AtomicReference<@Nullable String> found = new AtomicReference<>();
        await("a leader", () -> {
            found.set(leader());
            return found.get() != null;
        });
        return Objects.requireNonNull(found.get());
    }

    final void await(String what, Lifecycle.Condition condition) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException(
                        "Timed out waiting for " + what + " of " + name() + "; logs are in " + directory + ".");
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    @Override
    public void close() throws IOException {
        try (guard) {
            for (NodeProcess process : processes.values()) {
                process.kill();
            }
        }
    }

    /** A client that sends one request for each key over its own connection. */
    static Session session(Wire wire, IntFunction<byte[]> request, IntPredicate isServed) {
        return new Session() {
            @Override
            public boolean perform(int key) throws IOException {
                return isServed.test(wire.exchange(request.apply(key)));
            }

            @Override
            public void close() throws IOException {
                wire.close();
            }
        };
    }

    /** The body of the response to a request on a new connection; null unless its status is 200. */
    final @Nullable String ask(InetSocketAddress node, byte[] request, Duration timeout) {
        try (Wire wire = new Wire(node, timeout, credentials)) {
            return wire.exchange(request) == 200 ? wire.body() : null;
        } catch (IOException down) {
            return null;
        }
    }

    /** The same within a second, and empty for no answer. */
    final String ask(InetSocketAddress node, byte[] request) {
        return Objects.requireNonNullElse(ask(node, request, Duration.ofSeconds(1)), "");
    }
}
