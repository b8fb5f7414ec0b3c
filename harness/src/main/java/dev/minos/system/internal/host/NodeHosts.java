package dev.minos.system.internal.host;

import dev.minos.fault.Disk;
import dev.minos.fault.FakeClock;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.process.SharedMemory;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The machines that the nodes of a cluster run on: this one, or others. Safe for use by many threads. */
public interface NodeHosts extends AutoCloseable {

    /** Where a node's log and data are; on another machine a path of that machine's. */
    Path home(String node);

    /** A node's process, not yet started. {@code onExit} hears of each of its ends. */
    NodeProcess process(NodeProcess.Spec spec, Consumer<NodeProcess.Exit> onExit);

    /** Null if the nodes use that of their machine. */
    default @Nullable SharedMemory sharedMemory() {
        return null;
    }

    /** What starts a node of Minos there; null where this testbed's own JVM and classes do. */
    default @Nullable List<String> program(String node) {
        return null;
    }

    /** Why a node's process could not be given a clock to fake there, and what would help; null when it could. */
    @Nullable
    String clockObstacle(String node) throws IOException;

    /** A clock for a node's process, which is right. */
    FakeClock clock(String node) throws IOException;

    /** Why a node's directory could not lie on a disk that can fail there, and what would help; null when it could. */
    @Nullable
    String diskObstacle(String node) throws IOException;

    /** A disk that can fail under {@code data} in the node's home, which must exist; the seed decides which requests fail. */
    Disk disk(String node, long seed) throws IOException;

    /** The way to what a node has opened on the loopback of its own machine. */
    SocketRoute inside(String node, InetSocketAddress address) throws IOException;

    /** Brings the nodes' logs into a directory of this machine, where they are not there already. */
    default void fetchLogs(Path directory, Secrets secrets) throws IOException {}

    /** Writes a file of a node's configuration, which may hold secrets. */
    default void writeConfiguration(Path file, String text, Secrets secrets) throws IOException {
        Files.writeString(file, text);
    }

    /** Why nothing is known any more of what happens there; null as long as something is. */
    default @Nullable String loss() {
        return null;
    }

    /** Ends what still runs there, and takes away what was put there. */
    @Override
    void close() throws IOException;
}
