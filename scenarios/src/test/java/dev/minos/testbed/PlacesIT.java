package dev.minos.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Timeout;

/** Every place passes the {@link PlaceContract}. */
@TakesLong
@Timeout(600)
final class PlacesIT {
    private static final Path PROGRAMS = Path.of("src/test/resources/places").toAbsolutePath();
    private static final String SYSTEM = """
            name: idle
            description: Nodes that store nothing.
            %s
            status: {get: /status}
            requests:
              read: {consistent: {get: '/kv/{key}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}}
              write: {put: '/kv/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
            """;

    private static Path program(String name) {
        assumeTrue(Tools.find(name).isPresent(), name + " is not installed");
        return Tools.find(name).orElseThrow();
    }

    private static Place described(Path directory, String nodes) throws IOException {
        return Places.of(Files.writeString(directory.resolve("idle.yaml"), SYSTEM.formatted(nodes))
                .toString());
    }

    private static Place processes(Path directory) throws IOException {
        return described(
                directory,
                "command: ['%s', '%s', '{data}', '{http}', '{raft}']"
                        .formatted(program("python3"), PROGRAMS.resolve("node.py")));
    }

    private static List<String> namesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(Path::toString).toList();
        }
    }

    @Nested
    final class Local extends PlaceContract {
        @Override
        Place place() throws IOException {
            return processes(directory);
        }

        @Override
        Set<String> promised() {
            return Set.of(
                    "partition", "cut", "slow", "throttle", "reset", "kill", "pause", "strobe", "flip-bit", "restore");
        }
    }

    @Nested
    final class OverSsh extends PlaceContract {
        private @Nullable Process hosts;

        @Override
        Place place() throws IOException {
            assumeTrue("root".equals(System.getProperty("user.name")), "only root makes hosts in network namespaces");
            List.of("sshd", "ssh-keygen", "ip", "nft").forEach(PlacesIT::program);
            Place local = processes(directory);
            hosts = new ProcessBuilder("../packaging/hosts-here.sh", "3", directory.toString(), "unused")
                    .redirectError(directory.resolve("hosts.log").toFile())
                    .start();
            assertEquals("ready", hosts.inputReader().readLine());
            return Places.on(local, directory.resolve("hosts.yaml"));
        }

        @Override
        Set<String> promised() {
            return Set.of("partition", "cut", "kill", "pause", "flip-bit");
        }

        @Override
        List<String> leftovers() throws IOException {
            List<String> left = new ArrayList<>(namesIn(directory.resolve("nodes")));
            for (int i = 1; i <= 3; i++) {
                String space = "minos-" + Objects.requireNonNull(hosts).pid() + "-" + i;
                Tools.run(List.of("ip", "netns", "exec", space, "nft", "list", "tables"))
                        .lines()
                        .forEach(left::add);
            }
            return left;
        }

        @AfterEach
        void endHosts() throws IOException, InterruptedException {
            if (hosts != null) {
                hosts.getOutputStream().close();
                if (!hosts.waitFor(30, TimeUnit.SECONDS)) {
                    hosts.destroy();
                }
            }
        }
    }

    @Nested
    final class InContainers extends PlaceContract {
        @Override
        Place place() throws IOException {
            assumeTrue(System.getenv("MINOS_SANDBOX") != null, "containers run only inside .ci/podman-sandbox");
            program("etcd");
            Path project = Files.copy(Path.of("../.ci/compose-etcd.yaml"), directory.resolve("compose.yaml"));
            Files.createDirectory(directory.resolve("data-c"));
            return Places.in(Places.of("etcd"), new ComposeChoice(List.of(project), List.of(), false));
        }

        @Override
        Set<String> promised() {
            return Set.of("partition", "cut", "kill", "pause", "stop");
        }

        @Override
        List<String> leftovers() throws IOException {
            List<String> left = new ArrayList<>();
            for (String listing : List.of("ps --all", "volume ls", "network ls")) {
                Tools.run(List.of(("podman " + listing + " --quiet").split(" ")))
                        .lines()
                        .forEach(left::add);
            }
            left.remove("podman");
            return left;
        }
    }

    /** Three servers in the test, each of which drops every request while a file of its name exists. */
    @Nested
    final class AlreadyRunning extends PlaceContract {
        private final List<HttpServer> servers = new ArrayList<>();

        @Override
        Place place() throws IOException {
            Path down = Files.createDirectory(directory.resolve("down"));
            List<String> endpoints = new ArrayList<>();
            for (String node : List.of("n1", "n2", "n3")) {
                HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
                server.createContext("/", exchange -> {
                    try (exchange) {
                        if (!Files.exists(down.resolve(node))) {
                            exchange.sendResponseHeaders(200, -1);
                        }
                    }
                });
                server.start();
                servers.add(server);
                endpoints.add(node + ": '127.0.0.1:" + server.getAddress().getPort() + "'");
            }
            return described(
                    directory,
                    "endpoints: {%s}\nfaults: {kill: [touch, '%2$s/{id}'], start: [rm, -f, '%2$s/{id}']}"
                            .formatted(String.join(", ", endpoints), down));
        }

        @Override
        Set<String> promised() {
            return Set.of("kill");
        }

        @Override
        List<String> leftovers() throws IOException {
            return namesIn(directory.resolve("down"));
        }

        @AfterEach
        void stop() {
            servers.forEach(server -> server.stop(0));
        }
    }

    @Nested
    final class WithMessages extends PlaceContract {
        @Override
        Place place() {
            NodeProgram.Latency none =
                    new NodeProgram.Latency(Duration.ZERO, NodeProgram.Latency.Distribution.CONSTANT);
            List<String> script = List.of(PROGRAMS.resolve("maelstrom.py").toString());
            return Places.of(new NodeProgram(program("python3"), script, none, NodeProgram.Trace.NONE));
        }

        @Override
        Set<String> promised() {
            return Set.of("partition", "cut", "slow", "lose", "duplicate", "kill", "pause");
        }
    }
}
