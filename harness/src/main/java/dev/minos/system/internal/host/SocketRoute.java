package dev.minos.system.internal.host;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A way to an address that an ordinary socket cannot reach: connect a {@link #newSocket} to {@link #address}. */
public interface SocketRoute {
    InetSocketAddress address();

    /** An unconnected socket, which the caller closes. */
    default Socket newSocket() throws IOException {
        return new Socket();
    }
}
