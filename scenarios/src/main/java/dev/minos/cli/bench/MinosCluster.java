package dev.minos.cli.bench;

import dev.minos.kv.NodeJvm;
import dev.minos.kv.NodeMain;
import dev.minos.testbed.minos.Build;
import dev.minos.testbed.minos.NodeCommandLine;
import dev.minos.testbed.minos.NodeCommandLine.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Our own nodes with their default settings. */
class MinosCluster extends BenchCluster {
    private final byte[] value;
    private final List<String> program;

    /** Nodes with the JVM flags for long service. */
    MinosCluster(int size, Path directory, byte[] value) throws IOException {
        this(size, directory, value, servingProgram());
    }

    /** @param program the command that starts a node, without its settings */
    MinosCluster(int size, Path directory, byte[] value, List<String> program) throws IOException {
        super(size, directory);
        this.value = value.clone();
        this.program = List.copyOf(program);
    }

    private static List<String> servingProgram() {
        Build build = Build.own();
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(NodeJvm.servingFlags(build.archive()));
        words.addAll(List.of("-cp", build.classPath(), NodeMain.class.getName()));
        return words;
    }

    @Override
    String name() {
        return "minos";
    }

    @Override
    boolean isCompiledWhileItRuns() {
        return true;
    }

    @Override
    List<String> protocols() {
        return List.of("HTTP");
    }

    @Override
    List<Operation> operations() {
        return List.of(Operation.values());
    }

    @Override
    List<String> command(String node, Path data) {
        List<PeerAddress> peers = nodes().stream()
                .map(peer -> new PeerAddress(peer, peerOf(peer), httpOf(peer), httpOf(peer)))
                .toList();
        return new NodeCommandLine(node, httpOf(node), peerOf(node), peers, data).words(program, Map.of());
    }

    @Override
    boolean isReady(String node) {
        return status(node).contains("\"ready\":true");
    }

    @Override
    @Nullable
    String leader() {
        return nodes().stream()
                .filter(node -> status(node).contains("\"role\":\"leader\"") && isReady(node))
                .findFirst()
                .orElse(null);
    }

    private String status(String node) {
        InetSocketAddress address = httpOf(node);
        return ask(address, Wire.request("GET", "/status", address, "Connection: close\r\n", new byte[0]));
    }

    @Override
    Session session(String protocol, Operation operation, String node) throws IOException {
        InetSocketAddress address = httpOf(node);
        IntPredicate isServed = status -> status == 200 || (status == 404 && operation != Operation.WRITE);
        return session(new Wire(address, ANSWER, credentials()), key -> request(operation, key, address), isServed);
    }

    private byte[] request(Operation operation, int key, InetSocketAddress address) {
        String path = "/key/bench-" + key;
        String raw = "Accept: application/octet-stream\r\n";
        return switch (operation) {
            case WRITE -> Wire.request("PUT", path, address, "", value);
            case LINEARIZABLE_READ -> Wire.request("GET", path + "?level=consistent", address, raw, new byte[0]);
            case LEADER_READ -> Wire.request("GET", path + "?level=default", address, raw, new byte[0]);
            case LOCAL_READ -> Wire.request("GET", path + "?level=stale", address, raw, new byte[0]);
        };
    }

    @Override
    boolean tryWrite(String node, Duration timeout) {
        return ask(httpOf(node), request(Operation.WRITE, 0, httpOf(node)), timeout) != null;
    }
}
