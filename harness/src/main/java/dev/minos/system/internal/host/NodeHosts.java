package dev.minos.system.internal.host;

import dev.minos.fault.Disk;
import dev.minos.fault.FakeClock;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.process.SharedMemory;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The machines that the nodes of a cluster run on: this one, or others. The class is thread-safe. */
public interface NodeHosts extends AutoCloseable {

    /** Returns the directory of a node's log and data. For a node on another machine, it is a path of that machine. */
    Path home(String node);

    /** Returns a node's process, not yet started. {@code onExit} is called at each of its exits. */
    NodeProcess process(NodeProcess.Spec spec, Consumer<NodeProcess.Exit> onExit);

    /** Returns the nodes' own shared memory, or null if they use that of their machine. */
    default @Nullable SharedMemory sharedMemory() {
        return null;
    }

    /**
     * Returns the command that starts a Minos node on the node's host, or null where this testbed's own JVM and classes
     * are used.
     */
    default @Nullable List<String> program(String node) {
        return null;
    }

    /** Returns why a node's process cannot get a fake clock on its host, and what would help, or null if it can. */
    @Nullable
    String clockObstacle(String node) throws IOException;

    /** Returns a fake clock for a node's process, which shows the right time at first. */
    FakeClock clock(String node) throws IOException;

    /** Returns why a node's directory cannot lie on a disk that can fail, and what would help, or null if it can. */
    @Nullable
    String diskObstacle(String node) throws IOException;

    /**
     * Returns a disk that can fail under {@code data} in the node's home, which must exist; the seed decides which
     * requests fail.
     */
    Disk disk(String node, long seed) throws IOException;

    /** Returns the route to an address that a node has opened on the loopback of its own machine. */
    SocketRoute inside(String node, InetSocketAddress address) throws IOException;

    /** Brings the nodes' logs into a directory of this machine, where they are not there already. */
    default void fetchLogs(Path directory, Secrets secrets) throws IOException {}

    /** Returns why nothing more is known of what happens on the hosts, or null as long as something is. */
    default @Nullable String loss() {
        return null;
    }

    /** Ends what still runs there, and takes away what was put there. */
    @Override
    void close() throws IOException;
}
