package dev.minos.system;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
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

    List<String> nodes();

    /** The nodes that take part, or should: all but spare ones that nobody has added yet. */
    default List<String> members() {
        return nodes();
    }

    /** The nodes of which a majority must be up and connected: not those that only hold the data, nor spare ones. */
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

    /** Starts every node and waits until a leader serves. Ends everything again when that fails. */
    void start(Duration patience) throws IOException, InterruptedException;

    /** Whether every node serves and all name the same leader. */
    boolean isReady();

    /** What every node says of itself, for people. */
    String states();

    /** Processes that ended although nobody had asked them to. */
    List<NodeProcess.Exit> crashes();

    /** Brings the nodes' logs to where the run is kept, where they are not there already. */
    default void fetchLogs() throws IOException {}

    /** Why the testbed knows nothing any more of its nodes, which says nothing of them; null as long as it does. */
    default @Nullable String loss() {
        return null;
    }

    /** The responses to its clients so far that its description does not explain, the most frequent first. */
    default List<UnexplainedResponses> unexplained() {
        return List.of();
    }

    /** What in the nodes' logs tells of a crash. */
    default LogRules logRules() {
        return LogRules.general();
    }

    /** The cluster as the fault injector sees it. */
    Cluster cluster();

    /** A client that talks to this node and waits so long for an answer. */
    SystemClient client(String node, Duration timeout);

    /**
     * The changes of keys with a prefix as this node tells them.
     *
     * @param cursor behind which to go on; {@code 0} for everything that is remembered
     */
    default EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        throw new IOException(name() + " does not support watches");
    }

    /** How many of the latest changes every node must be able to tell a watcher; 0 where nobody knows. */
    default long watchHistory() {
        return 0;
    }

    /** Asks a node. */
    NodeStatus status(String node) throws IOException;

    /** Ends every node; bounded, and safe to call at any time. */
    @Override
    void close() throws IOException;
}
