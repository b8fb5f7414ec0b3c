package dev.minos.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PortsTest {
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
        int port;
        try (DatagramSocket another = new DatagramSocket(new InetSocketAddress("127.77.77.77", 0))) {
            port = another.getLocalPort();
            assertFalse(Ports.take(port));
        }
        assertTrue(Ports.take(port));
    }
}
