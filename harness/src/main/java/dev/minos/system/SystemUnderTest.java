package dev.minos.system;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A running store as the testbed sees it: nodes to break, clients to drive it. Safe for use by many threads. */
public interface SystemUnderTest extends AutoCloseable {
    /** What it is called in reports. */
    String name();

    /** How its nodes are joined: {@code proxy} or {@code namespace}. */
    String networkKind();

    /**
     * Whether its owner runs it, and may take it down at any time. In a scenario without faults, its outages are then
     * reported, but are no failure of the store.
     */
    default boolean isExternal() {
        return false;
    }

    List<String> nodes();

    /** The nodes that take part, or should: all but spare ones that have not been added yet. */
    default List<String> members() {
        return nodes();
    }

    /** The nodes of which a majority must be up and connected: neither learners nor spare nodes. */
    default List<String> voters() {
        return nodes();
    }

    /** Its read modes, strongest first. If a {@link SystemFactory} made it, the factory's declaration applies. */
    default List<ReadMode> readModes() {
        return ReadMode.STANDARD;
    }

    /** What it supports beyond reads and writes. If a {@link SystemFactory} made it, the factory's declaration applies. */
    default Set<Capability> capabilities() {
        return Capability.STANDARD;
    }

    /** Whether every node serves its node-local read mode, so that replicas can be compared. */
    default boolean showsReplicas() {
        return false;
    }

    /** Starts every node and waits until a leader serves. Stops all nodes if that fails. */
    void start(Duration patience) throws IOException, InterruptedException;

    /** Whether every node serves and all name the same leader. */
    boolean isReady();

    /** The status of every node, as text. */
    String states();

    /** Processes that exited unexpectedly. */
    List<NodeProcess.Exit> crashes();

    /** Copies the nodes' logs into the run's directory, unless they are there already. */
    default void fetchLogs() throws IOException {}

    /**
     * Why the testbed has lost contact with its nodes, which implies nothing about their state; null while it has
     * contact.
     */
    default @Nullable String loss() {
        return null;
    }

    /** The responses to its clients so far that its description does not explain, the most frequent first. */
    default List<UnexplainedResponses> unexplained() {
        return List.of();
    }

    /** Which lines of the nodes' logs indicate a crash. */
    default LogRules logRules() {
        return LogRules.general();
    }

    /** The cluster as the fault injector sees it. */
    Cluster cluster();

    /** A client of this node, with this timeout for a response. */
    SystemClient client(String node, Duration timeout);

    /**
     * The changes of keys with a prefix as this node streams them.
     *
     * @param cursor the position after which to resume; {@code 0} for everything that is retained
     */
    default EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        throw new IOException(name() + " does not support watches");
    }

    /** How many of the latest changes every node must be able to deliver to a watcher; 0 if unknown. */
    default long watchHistory() {
        return 0;
    }

    /** Queries a node's status. */
    NodeStatus status(String node) throws IOException;

    /** Stops every node; bounded, and safe to call at any time. */
    @Override
    void close() throws IOException;
}
