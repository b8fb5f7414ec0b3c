package dev.minos.drivers.driver;

import dev.minos.fault.internal.process.SharedMemory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The nodes of one cluster, as a driver sees them. Thread-safe. */
public interface Nodes {
    List<String> names();

    /** Where the testbed reaches a port of a node, whatever faults are active. */
    InetSocketAddress address(String node, String port);

    /** Returns the address at which the testbed reaches the first client port of a node, whatever faults are active. */
    InetSocketAddress address(String node);

    /** Where the testbed reaches an address that a node announces; unresolved if nowhere. */
    default InetSocketAddress resolve(String host, int port) {
        return new InetSocketAddress(host, port);
    }

    /** Whether an announced address is the node's client port. Looks no name up. */
    default boolean isAt(String node, InetSocketAddress announced) {
        InetSocketAddress address = address(node);
        String host = announced.getHostString();
        return address.getPort() == announced.getPort()
                && (host.equals(address.getHostString())
                        || (!address.isUnresolved()
                                && host.equals(address.getAddress().getHostAddress())));
    }

    /**
     * What the {@linkplain NodeShape#placeholders placeholders} stand for at a node. A Compose project adds its credentials
     * as {@code login.user}, {@code sentinel.password} and so on, which no template can name and so no run records.
     */
    Map<String, String> values(String node);

    /** A program's output or a server's message, without the secrets of a Compose project. */
    default String masked(String text) {
        return text;
    }

    /** What the cluster's clients and commands share with its nodes; null for that of the machine. */
    default @Nullable SharedMemory sharedMemory() {
        return null;
    }

    /** What clients put before every key; empty unless the cluster is external. */
    String keyPrefix();

    /** Whether a node has crashed, so that repeating a start-up request is pointless. */
    boolean hasCrashed();

    /** False for a node that is known to be down or paused. */
    default boolean isRunning(String node) {
        return true;
    }

    /** The node's starts on an empty directory get the {@code rejoin} arguments, and these members, itself included. */
    default void rejoin(String node, List<String> members) {}
}
