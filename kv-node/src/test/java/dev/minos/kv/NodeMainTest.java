package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A node that cannot start says why in one line. */
final class NodeMainTest {
    @TempDir
    Path directory;

    private final StringWriter err = new StringWriter();

    private int run(String... args) {
        CommandLine line = NodeMain.commandLine();
        line.setErr(new PrintWriter(err, true));
        return NodeMain.execute(line, args);
    }

    private void assertSays(String part) {
        assertTrue(err.toString().contains(part), err.toString());
        assertEquals(1, err.toString().lines().count(), err.toString());
    }

    @Test
    void badFlagsAreNamed() {
        assertEquals(64, run("--id", "n1"));
        assertSays("--data");
    }

    @Test
    void anUnknownFlagIsNamed() {
        assertEquals(64, run("--frob"));
        assertSays("--frob");
    }

    @Test
    void badPeersAreNamed() {
        assertEquals(64, run("--id", "n1", "--data", directory.toString(), "--peers", "n1"));
        assertSays("'n1'");
    }

    @Test
    void aClusterWithoutThisNodeIsRefused() {
        String peers = "n2=127.0.0.1:1/127.0.0.1:2";
        assertEquals(64, run("--id", "n1", "--data", directory.toString(), "--peers", peers));
        assertSays("does not list this node");
    }

    @Test
    void badTimesAreNamed() {
        assertEquals(64, run("--id", "n1", "--data", directory.toString(), "--election-timeout", "500"));
        assertSays("500");
    }

    @Test
    void aTakenAddressIsNamed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            assertEquals(69, run("--id", "n1", "--data", directory.toString(), "--http", address, "--raft", free()));
            assertSays("--http " + address + ": ");
        }
    }

    @Test
    void aTakenAddressOfRaftIsNamedToo() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            assertEquals(69, run("--id", "n1", "--data", directory.toString(), "--http", free(), "--raft", address));
            assertSays("--raft " + address + ": ");
        }
    }

    @Test
    void anAddressOfAnotherMachineIsNamed() throws IOException {
        // Documentation addresses (RFC 5737) are nobody's.
        String elsewhere = "192.0.2.1:8080";
        assertEquals(
                69,
                run("--id", "n1", "--data", directory.toString(), "--http", elsewhere, "--raft", free(), "--insecure"));
        assertSays("--http " + elsewhere + ": ");
    }

    /** Brackets around a name make it fail to resolve without a DNS query. */
    @ParameterizedTest
    @ValueSource(strings = {"http", "raft", "advertise-http", "advertise-raft"})
    void anUnknownHostHasACodeThatIsRetried(String option) throws IOException {
        assertEquals(69, run("--id", "n1", "--data", directory.toString(), "--" + option, "[kv1]:1"));
        assertSays("--" + option + " [kv1]: unknown host");
        Path file = Files.writeString(directory.resolve("node.yaml"), option + ": '[kv1]:1'\n");
        assertEquals(69, run("--id", "n1", "--data", directory.toString(), "--config", file.toString()));
    }

    @Test
    void foreignDataIsRefused() throws IOException {
        Files.writeString(directory.resolve("letter.txt"), "dear");
        assertEquals(65, run("--id", "n1", "--data", directory.toString(), "--http", free(), "--raft", free()));
        assertSays("does not belong to a node");
    }

    @Test
    void anotherNodesDataIsRefused() throws IOException {
        Files.writeString(directory.resolve("node.properties"), "format=1\nid=n2\n");
        assertEquals(65, run("--id", "n1", "--data", directory.toString(), "--http", free(), "--raft", free()));
        assertSays("belongs to node n2");
    }

    @Test
    void dataOfALaterReleaseIsRefused() throws IOException {
        Files.writeString(directory.resolve("node.properties"), "format=99\nid=n1\n");
        assertEquals(65, run("--id", "n1", "--data", directory.toString(), "--http", free(), "--raft", free()));
        assertSays("has format 99");
    }

    private static String free() {
        return "127.0.0.1:" + FreePorts.next();
    }
}
