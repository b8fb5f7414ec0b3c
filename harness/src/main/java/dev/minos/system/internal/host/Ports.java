package dev.minos.system.internal.host;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Free ports on loopback, from below the range that the kernel gives to outgoing connections: otherwise some client's
 * connection could occupy a node's port while the node is down.
 */
public final class Ports {
    private static final int FROM = 20_000;
    private static final int TO = 32_000;
    private static final int TRIES = 2_000;
    /** Nothing listens here: a datagram socket tells other testbeds that the port of its number is given, until it ends. */
    private static final String MARKS = "127.77.77.77";

    private static final int MOST_GIVEN = mostGiven(Runtime.getRuntime().availableProcessors());
    private static final Deque<DatagramSocket> GIVEN = new ArrayDeque<>();

    private Ports() {}

    /**
     * How many marks are kept: more than what is in use at once, since a node that is down holds no port itself. A search
     * runs more clusters on more cores. But each mark takes a file descriptor, and a port from other testbeds.
     */
    static int mostGiven(int cores) {
        return Math.min((TO - FROM) / 12, Math.max(200, 25 * cores));
    }

    public static synchronized List<InetSocketAddress> free(int number) throws IOException {
        Set<Integer> found = new TreeSet<>();
        for (int i = 0; i < TRIES && found.size() < number; i++) {
            int port = ThreadLocalRandom.current().nextInt(FROM, TO);
            if (take(port)) {
                found.add(port);
            }
        }
        if (found.size() < number) {
            throw new IOException(
                    "Cannot find " + number + " free ports between " + FROM + " and " + TO + " on this machine.");
        }
        List<InetSocketAddress> addresses = new ArrayList<>();
        found.forEach(port -> addresses.add(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        return addresses;
    }

    /** Whether the port was free, and is this process's now. */
    static synchronized boolean take(int port) {
        DatagramSocket mark;
        try {
            mark = new DatagramSocket(new InetSocketAddress(MARKS, port));
        } catch (SocketException given) {
            return false;
        }
        if (!isFree(port)) {
            mark.close();
            return false;
        }
        GIVEN.add(mark);
        if (GIVEN.size() > MOST_GIVEN) {
            GIVEN.remove().close();
        }
        return true;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
