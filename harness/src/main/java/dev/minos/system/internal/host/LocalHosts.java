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
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** This machine; with a network of packets each node has a loopback of its own. */
public final class LocalHosts implements NodeHosts {
    /** In a node's directory: where its simulated disk keeps the durable data. */
    public static final String DISK = "disk";

    /** In a node's directory: the file that sets its clock. */
    public static final String CLOCK = "clock";

    private final Path directory;
    private final @Nullable NamespaceNetwork network;
    private final ProcessGuard guard;
    private final @Nullable SharedMemory memory;

    /** @param directory gets a directory a node */
    public LocalHosts(Path directory, @Nullable NamespaceNetwork network) throws IOException {
        // A node runs in its own directory, where a relative path would mean another place.
        this.directory = Files.createDirectories(directory.toAbsolutePath());
        this.network = network;
        this.guard = ProcessGuard.start();
        this.memory = SharedMemory.open(guard);
    }

    @Override
    public @Nullable SharedMemory sharedMemory() {
        return memory;
    }

    /** See {@link ProcessGuard#unhook}. */
    public void unhook() {
        guard.unhook();
    }

    @Override
    public Path home(String node) {
        return directory.resolve(node);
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

    /** A socket that is made in the node's namespace stands there, whoever uses it. */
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
                    // Not before it is bound is it one of the kernel's, and so of the namespace.
                    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                    return socket;
                });
            }
        };
    }

    @Override
    public void close() throws IOException {
        guard.close();
    }
}
