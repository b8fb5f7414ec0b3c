package dev.minos.system;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as the testbed sees it: nodes that faults can hit, and clients that send requests. Implementations are
 * thread-safe.
 */
public interface SystemUnderTest extends AutoCloseable {
    /** Returns the system's name in reports. */
    String name();

    /** Returns how the nodes are connected: {@code proxy} or {@code namespace}. */
    String networkKind();

    /**
     * Returns whether the cluster's owner runs it, and so may take it down at any time. In a scenario without faults,
     * its outages are then reported, but are no failure of the store.
     */
    default boolean isExternal() {
        return false;
    }

    List<String> nodes();

    /** Returns the nodes that take part, or should. These are all but the spare nodes that have not been added yet. */
    default List<String> members() {
        return nodes();
    }

    /** Returns the nodes of which a majority must be up and connected. Learners and spare nodes are left out. */
    default List<String> voters() {
        return nodes();
    }

    /**
     * Returns the read modes, strongest first. If a {@link SystemFactory} made the system, the factory's declaration
     * applies.
     */
    default List<ReadMode> readModes() {
        return ReadMode.STANDARD;
    }

    /**
     * Returns what the system supports beyond reads and writes. If a {@link SystemFactory} made it, the factory's
     * declaration applies.
     */
    default Set<Capability> capabilities() {
        return Capability.STANDARD;
    }

    /** Returns whether every node serves its node-local read mode, so that replicas can be compared. */
    default boolean showsReplicas() {
        return false;
    }

    /** Starts every node and waits until a leader serves. Stops all nodes if that fails. */
    void start(Duration patience) throws IOException, InterruptedException;

    /** Returns whether every node serves and all name the same leader. */
    boolean isReady();

    /** Returns the status of every node, as text. */
    String states();

    /** Returns the exits of processes that ended unexpectedly. */
    List<NodeProcess.Exit> crashes();

    /** Copies the nodes' logs into the run's directory, unless they are there already. */
    default void fetchLogs() throws IOException {}

    /**
     * Returns why the testbed has lost contact with the nodes, or null while it has contact. A loss implies nothing
     * about their state.
     */
    default @Nullable String loss() {
        return null;
    }

    /** Returns the responses so far that the system's description does not explain, the most frequent first. */
    default List<UnexplainedResponses> unexplained() {
        return List.of();
    }

    /** Returns the rules for which lines of the nodes' logs indicate a crash. */
    default LogRules logRules() {
        return LogRules.general();
    }

    /** Returns the cluster as the fault injector sees it. */
    Cluster cluster();

    /** Creates a client of this node, with this timeout for a response. */
    SystemClient client(String node, Duration timeout);

    /**
     * Opens this node's stream of changes to the keys with a prefix.
     *
     * @param cursor the position after which to resume; {@code 0} for everything that is retained
     */
    default EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        throw new IOException(name() + " does not support watches");
    }

    /** Returns how many of the latest changes every node must be able to deliver to a watcher; 0 if unknown. */
    default long watchHistory() {
        return 0;
    }

    /** Queries a node's status. */
    NodeStatus status(String node) throws IOException;

    /** Stops every node within a bounded time. It is safe to call at any time. */
    @Override
    void close() throws IOException;
}
