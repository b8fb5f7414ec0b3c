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
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** This machine; with a network of packets each node has a loopback of its own. */
public final class LocalHosts implements NodeHosts {
    /** The start of the name of a temporary directory that holds one file of a configuration. */
    private static final String HIDDEN = "minos-config-";

    /** The entry of a node's directory in which its simulated disk keeps the durable data. */
    public static final String DISK = "disk";

    /** The file in a node's directory that sets its clock. */
    public static final String CLOCK = "clock";

    private final Path directory;
    private final @Nullable NamespaceNetwork network;
    private final ProcessGuard guard;

    /** The masked text of each file that is a link while the nodes run. */
    private final Map<Path, String> maskedFiles = new HashMap<>();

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

    /** Calls {@link ProcessGuard#unhook} on the guard of the nodes. */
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

    /**
     * Writes a file of a node's configuration. A file with a secret becomes a link to a temporary one, which the guard
     * deletes however the testbed exits. The name of that file cannot be listed or guessed, so it may be readable by a
     * node that runs as another user. A simulated disk has no such links.
     */
    @Override
    public synchronized void writeConfiguration(Path file, String text, Secrets secrets) throws IOException {
        String masked = secrets.masked(text);
        if (masked.equals(text)
                || directory.relativize(file).getName(1).toString().equals("data")) {
            Files.writeString(file, text);
            return;
        }
        Path hidden = Files.createTempDirectory(HIDDEN);
        guard.removeAtEnd(hidden);
        Files.setPosixFilePermissions(hidden, PosixFilePermissions.fromString("rwx--x--x"));
        Path target = Files.writeString(hidden.resolve(UUID.randomUUID() + "-" + file.getFileName()), text);
        Files.deleteIfExists(file);
        Files.createSymbolicLink(file, target);
        maskedFiles.put(file, masked);
    }

    /**
     * Deletes the temporary files to which the configurations of dead nodes link. Inside namespaces, the guard is killed
     * with the testbed, and cannot do that.
     */
    public static void deleteConfigurations(Path runs, Consumer<String> told) {
        try (Stream<Path> links = Files.find(runs, Integer.MAX_VALUE, (path, kind) -> kind.isSymbolicLink())) {
            for (Path link : links.toList()) {
                Path target = Files.readSymbolicLink(link);
                Path hidden = target.resolveSibling("");
                if (String.valueOf(hidden.getFileName()).startsWith(HIDDEN)) {
                    Files.deleteIfExists(target);
                    Files.deleteIfExists(hidden);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            told.accept("warning: links in " + runs + " may still lead to secrets: " + e.getMessage());
        }
    }

    @Override
    public synchronized void close() throws IOException {
        guard.close();
        for (Map.Entry<Path, String> file : maskedFiles.entrySet()) {
            if (Files.isSymbolicLink(file.getKey())) {
                Files.delete(file.getKey());
                Files.writeString(file.getKey(), file.getValue());
            }
        }
    }
}
