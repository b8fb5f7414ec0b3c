package dev.minos.drivers.driver;

import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.fault.RaftControl;
import dev.minos.system.EventStream;
import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A driver at work on one cluster. Thread-safe. */
public interface Connector extends AutoCloseable {
    /**
     * A client of one node. It connects with its first request, and again after it has lost its connection.
     *
     * @param unexplained counts the responses that neither the driver nor the file explains
     */
    DriverClient client(String node, Duration timeout, UnexplainedTally unexplained);

    /** Asks a node, for about a second at most. */
    NodeStatus status(String node) throws IOException;

    /** Adds a node that has just started to the cluster of the first one. */
    default void join(String node) throws IOException {}

    /** Called repeatedly while all nodes have started and the cluster is not ready, to do what it needs to form. */
    default void bootstrap() throws IOException {}

    /** Runs once, when the cluster serves for the first time. */
    default void setUp() throws IOException {}

    /** Fails if the latest statuses of these nodes cannot fit the file. Only the starting thread calls it. */
    default void requireFit(List<String> started) throws DescriptionMismatchException {}

    /** Why these nodes are not ready, on lines of their own; empty if there is nothing to add. */
    default String explain(List<String> started) {
        return "";
    }

    /** See {@link dev.minos.system.SystemUnderTest#watch}. */
    default EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        throw new IOException("the system file describes no watch");
    }

    /** Null unless members can be added and removed. */
    default @Nullable RaftControl membership() {
        return null;
    }

    @Override
    default void close() {}
}
