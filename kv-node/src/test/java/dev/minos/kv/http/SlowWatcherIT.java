package dev.minos.kv.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Event;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Watch;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All watchers of a node share what may be on its way to them, and some of them never read. */
@Timeout(180)
final class SlowWatcherIT {
    private static final int IDLERS = 6;
    private static final int VALUES = 12;
    private static final String VALUE = "x".repeat(1_000_000);

    @TempDir
    Path directory;

    @Test
    @TakesLong
    void whoDoesNotReadDoesNotKeepOthersWaitingForEver() throws Exception {
        try (TestCluster cluster = TestCluster.processes(directory, 1)) {
            String address = cluster.node("n1").http;
            List<Socket> idlers = new ArrayList<>();
            try (KvClient client = KvClient.connect(address);
                    Watch watch = client.watch("k")) {
                for (int i = 0; i < IDLERS; i++) {
                    idlers.add(watcherThatReadsNothing(address));
                }
                for (int i = 0; i < VALUES; i++) {
                    client.put("k" + i, VALUE);
                }
                for (int i = 0; i < VALUES; i++) {
                    Event event = watch.next(Duration.ofSeconds(60)).orElseThrow();
                    assertEquals(Bytes.of("k" + i), event.key());
                }
            } finally {
                for (Socket idler : idlers) {
                    idler.close();
                }
            }
        }
    }

    private static Socket watcherThatReadsNothing(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        Socket socket = new Socket();
        socket.setReceiveBufferSize(4096);
        socket.connect(
                new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
        socket.getOutputStream()
                .write(("GET /watch?prefix=k HTTP/1.1\r\nHost: " + address + "\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
        assertTrue(socket.getInputStream().read() > 0); // it has begun
        return socket;
    }
}
