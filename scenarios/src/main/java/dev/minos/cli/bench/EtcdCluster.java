package dev.minos.cli.bench;

import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testbed.minos.NodeCommandLine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * etcd as Debian packages it, with its default settings. Its clients usually speak gRPC; a client without gRPC uses the
 * JSON gateway, which costs the server a second turn. Both are measured.
 */
final class EtcdCluster extends BenchCluster {
    private static final String GRPC = "gRPC";

    private final Path program;
    private final byte[] value;

    EtcdCluster(int size, Path directory, byte[] value) throws IOException {
        super(size, directory);
        this.program = program();
        this.value = value.clone();
    }

    static Path program() throws IOException {
        return Tools.find("etcd")
                .orElseThrow(() -> new IOException(
                        "etcd is not on the PATH; on Debian, install it with 'apt-get install etcd-server'."));
    }

    @Override
    String name() {
        return "etcd";
    }

    @Override
    String version() throws IOException {
        String said = Commands.run(List.of(program.toString(), "--version")).out();
        return said.lines().findFirst().orElse(name()).replace(" Version:", "");
    }

    @Override
    boolean isCompiledWhileItRuns() {
        return false;
    }

    @Override
    List<String> protocols() {
        return List.of(GRPC, "HTTP");
    }

    @Override
    List<Operation> operations() {
        return List.of(Operation.WRITE, Operation.LINEARIZABLE_READ, Operation.LOCAL_READ);
    }

    @Override
    List<String> command(String node, Path data) {
        String client = credentials().scheme() + NodeCommandLine.text(httpOf(node));
        String peer = credentials().scheme() + NodeCommandLine.text(peerOf(node));
        List<String> words =
                new ArrayList<>(List.of(program.toString(), "--name", node, "--data-dir", data.toString()));
        words.addAll(List.of("--listen-client-urls", client, "--advertise-client-urls", client));
        words.addAll(List.of("--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer));
        words.addAll(List.of("--initial-cluster-state", "new", "--log-level", "error", "--initial-cluster"));
        words.add(nodes().stream()
                .map(other -> other + "=" + credentials().scheme() + NodeCommandLine.text(peerOf(other)))
                .collect(Collectors.joining(",")));
        return words;
    }

    @Override
    boolean isReady(String node) {
        InetSocketAddress address = httpOf(node);
        return ask(address, Wire.request("GET", "/health", address, "", new byte[0]))
                .contains("true");
    }

    @Override
    @Nullable
    String leader() {
        return nodes().stream().filter(this::leads).findFirst().orElse(null);
    }

    private boolean leads(String node) {
        String status = ask(httpOf(node), post("/v3/maintenance/status", httpOf(node), "{}"));
        String self = number(status, "member_id");
        return !self.isEmpty() && self.equals(number(status, "leader"));
    }

    private static String number(String json, String name) {
        int at = json.indexOf("\"" + name + "\":\"");
        return at < 0 ? "" : json.substring(at + name.length() + 4, json.indexOf('"', at + name.length() + 4));
    }

    @Override
    Session session(String protocol, Operation operation, String node) throws IOException {
        InetSocketAddress address = httpOf(node);
        if (protocol.equals(GRPC)) {
            return new EtcdGrpc(address, operation, value, credentials().authority());
        }
        return session(
                new Wire(address, ANSWER, credentials()),
                key -> request(operation, key, address),
                status -> status == 200);
    }

    private byte[] request(Operation operation, int key, InetSocketAddress address) {
        String name = base64(("bench-" + key).getBytes(StandardCharsets.US_ASCII));
        return switch (operation) {
            case WRITE -> post("/v3/kv/put", address, "{\"key\":\"" + name + "\",\"value\":\"" + base64(value) + "\"}");
            case LOCAL_READ -> post("/v3/kv/range", address, "{\"key\":\"" + name + "\",\"serializable\":true}");
            default -> post("/v3/kv/range", address, "{\"key\":\"" + name + "\"}");
        };
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] post(String path, InetSocketAddress address, String json) {
        return Wire.request(
                "POST", path, address, "Content-Type: application/json\r\n", json.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    boolean tryWrite(String node, Duration timeout) {
        return ask(httpOf(node), request(Operation.WRITE, 0, httpOf(node)), timeout) != null;
    }
}
