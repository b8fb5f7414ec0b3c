package dev.minos.drivers.launch;

import dev.minos.drivers.preflight.Excerpt;
import dev.minos.drivers.startup.LoggedException;
import dev.minos.system.LogRules;
import dev.minos.system.Port;
import dev.minos.system.Wiring;
import dev.minos.system.internal.host.NodeOutput;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;

/** Says what can be seen from outside of a node that runs but does not become ready. */
public final class Symptoms {
    private static final int CONNECT_MILLIS = 1000;

    private Symptoms() {}

    /** Lines that each begin with a line break. */
    public static String of(String node, Wiring wiring, Path home) {
        StringBuilder lines = new StringBuilder();
        for (Port port : wiring.ports()) {
            InetSocketAddress address = wiring.address(node, port.name());
            if (port.kind() == Port.Kind.CLIENT && !accepts(address)) {
                lines.append("\n  " + node + ": nothing listens on {" + port.name() + "} ("
                        + address.getAddress().getHostAddress() + ":" + address.getPort()
                        + "); a node must listen on {host}, at {" + port.name() + "-port}");
            }
        }

        LoggedException.of(node, home, LogRules.general()).ifPresent(text -> lines.append("\n  " + text));
        return lines + "\n  " + node + ": end of node.log: " + Excerpt.of(new NodeOutput(home).lastWords());
    }

    /** Whether something listens at the address. */
    public static boolean accepts(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
