package dev.minos.cli.bench;

import dev.minos.system.internal.host.Ports;
import dev.minos.testbed.minos.NodeCommandLine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Consul servers on loopback, for benchmarks of writes. */
final class ConsulCluster extends BenchCluster {
    static final String API = "/v1/kv/";

    private final List<InetSocketAddress> gossip;

    ConsulCluster(int size, Path directory) throws IOException {
        super(size, directory);
        gossip = Ports.free(size);
    }

    @Override
    String name() {
        return "consul";
    }

    @Override
    List<String> command(String node, Path data) {
        return List.of(
                "consul",
                "agent",
                "-server",
                "-node=" + node,
                "-data-dir=" + data,
                "-bind=127.0.0.1",
                "-client=127.0.0.1",
                "-http-port=" + httpOf(node).getPort(),
                "-server-port=" + peerOf(node).getPort(),
                "-serf-lan-port=" + gossip.get(nodes().indexOf(node)).getPort(),
                "-serf-wan-port=-1",
                "-dns-port=-1",
                "-bootstrap-expect=" + nodes().size(),
                "-retry-join=" + NodeCommandLine.text(gossip.get(0)),
                "-retry-interval=1s",
                "-log-level=err",
                "-hcl=disable_update_check = true",
                "-hcl=performance = { raft_multiplier = 1 }");
    }

    @Override
    boolean isCompiledWhileItRuns() {
        return false;
    }

    @Override
    boolean isReady(String node) {
        return tryWrite(node, Duration.ofSeconds(1));
    }

    @Override
    @Nullable
    String leader() {
        String leader = leaderAccordingTo(httpOf("n1"));
        return nodes().stream()
                .filter(node -> leader.contains(NodeCommandLine.text(peerOf(node)) + '"'))
                .findFirst()
                .orElse(null);
    }

    /** Empty if the node does not serve Consul's API. */
    static String leaderAccordingTo(InetSocketAddress node) {
        try (Wire wire = new Wire(node, ANSWER)) {
            return wire.exchange(Wire.request("GET", "/v1/status/leader", node, "", new byte[0])) == 200
                    ? wire.body()
                    : "";
        } catch (IOException down) {
            return "";
        }
    }

    @Override
    List<String> protocols() {
        return List.of(API);
    }

    @Override
    List<Operation> operations() {
        return List.of(Operation.WRITE);
    }

    @Override
    Session session(String protocol, Operation operation, String node) throws IOException {
        return writer(httpOf(node), ANSWER);
    }

    /** Each value is new, because this API does not store a put that changes nothing. */
    static Session writer(InetSocketAddress node, Duration timeout) throws IOException {
        Wire wire = new Wire(node, timeout);
        return new Session() {
            @Override
            public boolean perform(int key) throws IOException {
                byte[] value =
                        ByteBuffer.allocate(128).putLong(System.nanoTime()).array();
                return wire.exchange(Wire.request("PUT", API + "bench-" + key, node, "", value)) == 200;
            }

            @Override
            public void close() throws IOException {
                wire.close();
            }
        };
    }

    @Override
    boolean tryWrite(String node, Duration timeout) {
        try (Session session = writer(httpOf(node), timeout)) {
            return session.perform(0);
        } catch (IOException down) {
            return false;
        }
    }
}
