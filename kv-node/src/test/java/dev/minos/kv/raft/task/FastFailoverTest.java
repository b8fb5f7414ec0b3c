package dev.minos.kv.raft.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.ConfiguredProxy;
import dev.minos.kv.fixture.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FastFailoverTest {
    @Test
    void onlyAPortAtWhichNobodyListensRefuses() throws IOException {
        InetSocketAddress address;
        try (ServerSocket listening = new ServerSocket(FreePorts.next(), 1, InetAddress.getLoopbackAddress())) {
            address = new InetSocketAddress("127.0.0.1", listening.getLocalPort());
            // Nobody accepts: so it is with a process that is stopped.
            assertFalse(FastFailover.isRefused(address));
        }
        assertTrue(FastFailover.isRefused(address));
    }

    @Test
    void aProxyThatClosesAtOnceRefusesAndAServerThatGreetsDoesNot() throws Exception {
        assertTrue(isRefusedBy(new byte[0]));
        assertFalse(isRefusedBy(new byte[] {0}));
    }

    /** Retries a silence, which is all that a busy machine may show in the time of one attempt. */
    private static boolean isRefusedBy(byte[] greeting) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread accepting = new Thread(() -> {
                while (!server.isClosed()) {
                    try (Socket accepted = server.accept()) {
                        accepted.getOutputStream().write(greeting);
                    } catch (IOException closed) {
                        // The loop's condition decides.
                    }
                }
            });
            accepting.start();
            InetSocketAddress address = new InetSocketAddress("127.0.0.1", server.getLocalPort());
            return IntStream.range(0, 20).anyMatch(attempt -> FastFailover.isRefused(address));
        }
    }

    @Test
    void theProbeIgnoresTheProxyOfTheJvm() {
        int port = FreePorts.next();
        try (ConfiguredProxy proxy = new ConfiguredProxy(port)) {
            assertTrue(FastFailover.isRefused(new InetSocketAddress("127.0.0.1", port)));
            assertEquals(List.of(), proxy.asked());
        }
    }
}
