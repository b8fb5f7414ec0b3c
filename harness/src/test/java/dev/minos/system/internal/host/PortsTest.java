package dev.minos.system.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PortsTest {
    private static final int FIRST_SPARE_PORT = 32_000;
    private static final int SPARE_PORTS = 768;

    @Test
    void givesNoPortTwice() throws IOException {
        Set<InetSocketAddress> given = new HashSet<>();
        for (int cluster = 0; cluster < 10; cluster++) {
            List<InetSocketAddress> addresses = Ports.free(10);
            assertEquals(10, addresses.size());
            given.addAll(addresses);
        }
        assertEquals(100, given.size());
    }

    @Test
    void aLargerMachineKeepsMorePortsButLeavesMostToOtherTestbeds() {
        assertEquals(List.of(200, 400, 1_000), List.of(Ports.mostGiven(2), Ports.mostGiven(16), Ports.mostGiven(256)));
    }

    @Test
    void leavesAloneWhereSomebodyListens() throws IOException {
        try (ServerSocket somebody = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertFalse(Ports.take(somebody.getLocalPort()));
        }
    }

    @Test
    void leavesAloneWhatAnotherTestbedHasForANodeThatIsDown() throws IOException {
        int port = unusedPort();
        try (DatagramSocket another = new DatagramSocket(new InetSocketAddress("127.77.77.77", port))) {
            assertFalse(Ports.take(another.getLocalPort()));
        }
        assertTrue(Ports.take(port));
    }

    /**
     * A port above those of testbeds and below those of outgoing connections. The search begins at the process id, so that
     * two builds choose different ones.
     */
    private static int unusedPort() throws IOException {
        for (int i = 0; i < SPARE_PORTS; i++) {
            int port = FIRST_SPARE_PORT + Math.floorMod(ProcessHandle.current().pid() + i, SPARE_PORTS);
            try (DatagramSocket mark = new DatagramSocket(new InetSocketAddress("127.77.77.77", port));
                    ServerSocket server = new ServerSocket(mark.getLocalPort(), 1, InetAddress.getLoopbackAddress())) {
                return server.getLocalPort();
            } catch (BindException taken) {
                // The next port may be free.
            }
        }
        throw new IOException("no port is free");
    }
}
