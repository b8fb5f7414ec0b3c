package dev.minos.kv.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Event;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Watch;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import dev.minos.kv.fixture.TestCluster;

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

    /** Undertow forgets to say that it has taken an event which fills its buffer of 1 KiB to the last byte. */
    @Test
    void noSizeOfAnEventSilencesAWatch() throws Exception {
        try (TestCluster cluster = TestCluster.processes(directory, 1);
                KvClient client = KvClient.connect(cluster.node("n1").http);
                Watch watch = client.watch("k")) {
            for (int size = 880; size < 1024; size++) {
                client.put("k", "x".repeat(size));
                Event event = watch.next(Duration.ofSeconds(30)).orElseThrow();
                assertEquals(size, Objects.requireNonNull(event.value()).size());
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
