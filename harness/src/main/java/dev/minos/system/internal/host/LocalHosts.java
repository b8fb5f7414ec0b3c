package dev.minos.system.internal.host;

import dev.minos.fault.Disk;
import dev.minos.fault.FakeClock;
import dev.minos.fault.LocalProcess;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.ProcessGuard;
import dev.minos.fault.internal.disk.VolatileDisk;
import dev.minos.fault.internal.namespace.NamespaceNetwork;
import dev.minos.fault.internal.process.LocalClock;
import dev.minos.fault.internal.process.SharedMemory;
import dev.minos.fault.internal.support.Threads;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** This machine; with a network of packets each node has a loopback of its own. */
public final class LocalHosts implements NodeHosts {
    private static final Duration LOG_PERIOD = Duration.ofMillis(100);

    /** The entry of a node's directory in which its simulated disk keeps the durable data. */
    public static final String DISK = "disk";

    /** The file in a node's directory that sets its clock. */
    public static final String CLOCK = "clock";

    private final List<String> nodes;
    private final Path directory;
    private final PrivateDirectory files;
    private final @Nullable NamespaceNetwork network;
    private final ProcessGuard guard;
    private final @Nullable SharedMemory memory;

    private volatile boolean isClosed;

    /** @param directory gets a directory a node */
    public LocalHosts(List<String> nodes, Path directory, PrivateDirectory files, @Nullable NamespaceNetwork network)
            throws IOException {
        // A node runs in its own directory, where a relative path would mean another place.
        this.directory = Files.createDirectories(directory.toAbsolutePath());
        this.nodes = List.copyOf(nodes);
        this.files = files;
        this.network = network;
        this.guard = ProcessGuard.start();
        this.memory = SharedMemory.open(guard);
        if (!files.standIn(directory).equals(this.directory)) {
            Threads.start("minos-logs", this::followLogs);
        }
    }

    @Override
    public @Nullable SharedMemory sharedMemory() {
        return memory;
    }

    /** Calls {@link ProcessGuard#unhook} on the guard of the nodes. */
    public void unhook() {
        guard.unhook();
    }

    @Override
    public Path home(String node) {
        return files.standIn(directory.resolve(node));
    }

    @Override
    public NodeProcess process(NodeProcess.Spec spec, Consumer<NodeProcess.Exit> onExit) {
        return new LocalProcess(spec, guard, onExit).using(memory);
    }

    @Override
    public @Nullable String clockObstacle(String node) {
        return FakeClock.obstacle();
    }

    @Override
    public FakeClock clock(String node) throws IOException {
        return FakeClock.on(LocalClock.at(Files.createDirectories(home(node)).resolve(CLOCK), memory));
    }

    @Override
    public @Nullable String diskObstacle(String node) {
        return VolatileDisk.obstacle();
    }

    @Override
    public Disk disk(String node, long seed) throws IOException {
        return VolatileDisk.over(home(node).resolve("data"), home(node).resolve(DISK), seed);
    }

    /**
     * Returns a route to an address in the node's namespace. A socket that is made in the namespace stays there,
     * whichever thread uses it.
     */
    @Override
    public SocketRoute inside(String node, InetSocketAddress address) {
        NamespaceNetwork packets = network;
        if (packets == null) {
            return () -> address;
        }
        return new SocketRoute() {
            @Override
            public InetSocketAddress address() {
                return address;
            }

            @Override
            public Socket newSocket() throws IOException {
                return packets.call(node, () -> {
                    Socket socket = new Socket();
                    // The kernel makes the socket, and so puts it in the namespace, only when it is bound.
                    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                    return socket;
                });
            }
        };
    }

    @Override
    public synchronized void fetchLogs(Path copies, Secrets secrets) throws IOException {
        for (String node : nodes) {
            if (!isClosed && !home(node).equals(copies.resolve(node))) {
                LogCopy.update(new NodeOutput(home(node)), new NodeOutput(copies.resolve(node)), secrets);
            }
        }
    }

    /** Keeps the run's copies of the logs current, so that a killed run has them. */
    private void followLogs() {
        while (!isClosed) {
            LockSupport.parkNanos(LOG_PERIOD.toNanos());
            try {
                fetchLogs(directory, files.secrets());
            } catch (IOException e) {
                // The run fetches the logs again before it is judged, and reports the error then.
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        guard.close();
        if (!isClosed) {
            isClosed = true;
            files.close();
        }
    }
}
