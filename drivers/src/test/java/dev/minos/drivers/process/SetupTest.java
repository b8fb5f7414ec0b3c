package dev.minos.drivers.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.drivers.driver.Endpoints;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SetupTest {
    @TempDir
    private Path directory = Path.of("");

    private ProcessDriver driver(String setup) {
        String text = "setup: " + setup + "\nclient: {command: sh, environment: {RUNS: '" + runs() + "'}}";
        NodeShape node = new NodeShape(ProcessKind.KIND.ports(), Endpoints.placeholders("client"));
        return (ProcessDriver) ProcessKind.KIND.read(YamlMap.parse("mine.yaml", text), node);
    }

    private Path runs() {
        return directory.resolve("runs");
    }

    private static ServerSocket node() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static Endpoints nodes(ServerSocket first, ServerSocket second) {
        Map<String, InetSocketAddress> addresses = Map.of(
                "n1", new InetSocketAddress("127.0.0.1", first.getLocalPort()),
                "n2", new InetSocketAddress("127.0.0.1", second.getLocalPort()));
        return new Endpoints(new TreeMap<>(addresses), "client", "");
    }

    @Test
    void itIsRepeatedUntilItSucceedsAndNeverAfterwards() throws IOException {
        ProcessDriver driver = driver("[sh, -c, 'echo {id} {endpoints} {peers} >>$RUNS; test $(wc -l <$RUNS) -ge 2']");
        try (ServerSocket first = node();
                ServerSocket second = node();
                ProcessConnector connector = new ProcessConnector(driver, nodes(first, second))) {
            String both = "127.0.0.1:" + first.getLocalPort() + ",127.0.0.1:" + second.getLocalPort();
            String line = "n1 " + both + " " + both;
            connector.bootstrap();
            assertEquals(List.of(line), Files.readAllLines(runs()));
            connector.setUp();
            connector.bootstrap();
            connector.setUp();
            assertEquals(List.of(line, line), Files.readAllLines(runs()));
        }
    }

    @Test
    void itWaitsUntilEveryNodeListens() throws IOException {
        ServerSocket down = node();
        try (ServerSocket up = node();
                ProcessConnector connector = new ProcessConnector(driver("[sh, -c, 'touch $RUNS']"), nodes(up, down))) {
            down.close();
            connector.bootstrap();
            assertFalse(Files.exists(runs()));
        }
    }

    @Test
    void aFailureHasItsLineAndTheEndOfTheOutput() throws IOException {
        assertEquals(
                "The cluster could not be set up (mine.yaml:1): 'setup' exited with code 4. Its output ends with:\n"
                        + "  no quorum",
                failure("[sh, -c, 'echo no quorum >&2; exit 4']", Duration.ofSeconds(2)));
        assertEquals(
                "The cluster could not be set up (mine.yaml:1): 'setup' did not exit within 0 s.",
                failure("[sleep, 600]", Duration.ZERO));
        assertEquals(
                "mine.yaml:1: The program 'no-such-program' was not found.",
                driver("no-such-program").obstacle());
    }

    private String failure(String command, Duration patience) throws IOException {
        ProcessDriver driver = driver(command);
        try (ServerSocket node = node();
                Programs programs = new Programs(driver, nodes(node, node), new Patience(patience))) {
            Setup setup = new Setup(driver.setup(), programs, nodes(node, node), patience);
            return String.valueOf(assertThrows(IOException.class, setup::finish).getMessage());
        }
    }
}
