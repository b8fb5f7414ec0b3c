package dev.minos.fault.internal.linux;

import dev.minos.fault.internal.support.Spawners;
import dev.minos.fault.internal.support.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reports each path that certain processes open for writing, or rename or link a file to, before the call takes effect. Not API.
 * Safe for use by many threads.
 */
public final class WriteTrap implements AutoCloseable {
    /** O_WRONLY, O_RDWR, O_CREAT and O_TRUNC. */
    private static final int WRITING = 1 | 2 | 0x40 | 0x200;

    private static final int AT_FDCWD = -100;
    private static final int NONE = -1;
    private static final int OPENAT2 = 437;
    private static final int PATH_MAX = 4096;
    private static final int MOST_LINKS = 40;
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final Path OWN_DESCRIPTORS =
            Path.of("/proc/" + ProcessHandle.current().pid() + "/fd");

    /** open, openat, openat2, creat, rename, renameat, renameat2, link and linkat. */
    private static final List<Signature> CALLS = List.of(
            new Signature(Seccomp.number(2, NONE), NONE, 0, 1),
            new Signature(Seccomp.number(257, 56), 0, 1, 2),
            new Signature(OPENAT2, 0, 1, NONE),
            new Signature(Seccomp.number(85, NONE), NONE, 0, NONE),
            new Signature(Seccomp.number(82, NONE), NONE, 1, NONE),
            new Signature(Seccomp.number(264, 38), 2, 3, NONE),
            new Signature(Seccomp.number(316, 276), 2, 3, NONE),
            new Signature(Seccomp.number(86, NONE), NONE, 1, NONE),
            new Signature(Seccomp.number(265, 37), 2, 3, NONE));

    private final Seccomp filter;
    private final Path directory;
    /** Each cluster has a /dev/shm of its own. A descriptor reaches it even after the nodes have been killed. */
    private final Map<Object, Descriptor> sharedMemories = new HashMap<>();

    private @Nullable Listener listener;
    private volatile @Nullable Exception failure;

    /** Gets one call at a time, while the caller waits. */
    public interface Listener {
        /** @param file a path without symbolic links, which need not exist yet */
        void beforeWrite(Path file) throws IOException;
    }

    /** The positions of a call's arguments. */
    private record Signature(int number, int directory, int path, int flags) {
        Seccomp.Rule rule() {
            return flags == NONE ? Seccomp.Rule.always(number) : new Seccomp.Rule(number, flags, WRITING);
        }
    }

    private WriteTrap(Seccomp filter, Path directory, Listener listener) {
        this.filter = filter;
        this.directory = directory;
        this.listener = listener;
    }

    /** Observes the processes that {@link Spawners} starts in or below the directory from now on, and their descendants. */
    public static WriteTrap below(Path directory, Listener listener) throws IOException {
        List<Seccomp.Rule> rules = CALLS.stream()
                .filter(call -> call.number() != NONE)
                .map(Signature::rule)
                .toList();
        Seccomp filter = Seccomp.install(rules);
        WriteTrap trap = new WriteTrap(filter, directory, listener);
        Threads.start("minos-write-trap", trap::serve);
        Spawners.useBelow(directory, filter);
        return trap;
    }

    /** A reported path as the observed process knows it. */
    public static Path asSeenByWriter(Path file) {
        int depth = OWN_DESCRIPTORS.getNameCount() + 1;
        return file.startsWith(OWN_DESCRIPTORS) && file.getNameCount() > depth
                ? SHARED_MEMORY.resolve(file.subpath(depth, file.getNameCount()))
                : file;
    }

    /** Throws if the listener has failed, or has missed a call. */
    public void requireComplete() throws IOException {
        Exception cause = failure;
        if (cause != null) {
            throw new IOException("a write could not be observed: " + cause, cause);
        }
    }

    /** It never ends, since threads of the JVM that wait for processes have inherited the filter. */
    private void serve() {
        try {
            while (true) {
                Seccomp.Held call = filter.next(() -> {});
                try {
                    report(call);
                } catch (IOException | RuntimeException e) {
                    failure = filter.isWaiting(call.id()) ? e : failure;
                }
                filter.resume(call.id(), 0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void report(Seccomp.Held call) throws IOException {
        if (listener == null || Files.exists(Path.of("/proc/self/task/" + call.thread()))) {
            return;
        }
        Path caller = Path.of("/proc/" + call.thread());
        Path named = target(call, caller);
        Path file = named == null ? null : withoutLinks(named, MOST_LINKS);
        if (file != null && file.startsWith(SHARED_MEMORY)) {
            listener.beforeWrite(sharedMemory(caller).resolve(SHARED_MEMORY.relativize(file)));
        } else if (file != null && !isVirtual(file)) {
            listener.beforeWrite(file);
        }
    }

    /** The absolute path that the call writes to; null if there is none. */
    private static @Nullable Path target(Seccomp.Held call, Path caller) throws IOException {
        Signature signature = CALLS.stream()
                .filter(one -> one.number() == call.number())
                .findFirst()
                .orElseThrow();
        List<Long> arguments = call.arguments();
        if (call.number() == OPENAT2 && (read(caller, arguments.get(2)).getLong(0) & WRITING) == 0) {
            return null;
        }
        ByteBuffer name = read(caller, arguments.get(signature.path()));
        // Only a URI makes a path of any bytes, whatever the locale.
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; name.get(i) != 0; i++) {
            escaped.append(name.get(i) == '/' ? "/" : "%" + HexFormat.of().toHexDigits(name.get(i)));
        }
        Path rooted = Path.of(URI.create("file://" + ("/" + escaped).replaceAll("/+", "/")));
        if (name.get(0) == '/' || rooted.getNameCount() == 0) {
            return rooted;
        }
        int base = signature.directory() == NONE
                ? AT_FDCWD
                : arguments.get(signature.directory()).intValue();
        return Files.readSymbolicLink(caller.resolve(base == AT_FDCWD ? "cwd" : "fd/" + base))
                .resolve(rooted.subpath(0, rooted.getNameCount()));
    }

    /** The caller's memory from this address on, followed by a zero. */
    private static ByteBuffer read(Path caller, long address) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(PATH_MAX + 1).order(ByteOrder.nativeOrder());
        try (FileChannel memory = FileChannel.open(caller.resolve("mem"))) {
            memory.read(bytes.limit(PATH_MAX), address);
        }
        return bytes.clear();
    }

    /** Unlike {@link Path#toRealPath} it needs no existing file, and follows no link that depends on the process. */
    private static Path withoutLinks(Path path, int links) throws IOException {
        Path parent = path.getParent();
        if (parent == null) {
            return path;
        }
        Path file = withoutLinks(parent, links).resolve(path.getFileName()).normalize();
        return links > 0 && !isVirtual(file) && Files.isSymbolicLink(file)
                ? withoutLinks(file.resolveSibling(Files.readSymbolicLink(file)), links - 1)
                : file;
    }

    private static boolean isVirtual(Path file) {
        return file.startsWith("/proc") || file.startsWith("/sys") || file.startsWith("/dev");
    }

    private Path sharedMemory(Path caller) throws IOException {
        Path seen = caller.resolve("root/dev/shm");
        Object device = Files.getAttribute(seen, "unix:dev");
        if (device.equals(Files.getAttribute(SHARED_MEMORY, "unix:dev"))) {
            return SHARED_MEMORY;
        }
        if (!sharedMemories.containsKey(device)) {
            sharedMemories.put(device, Descriptor.openForReading(seen.toString()));
        }
        return OWN_DESCRIPTORS.resolve(String.valueOf(
                Objects.requireNonNull(sharedMemories.get(device)).number()));
    }

    /** The reported paths in /dev/shm become invalid. */
    @Override
    public synchronized void close() {
        Spawners.forget(directory);
        listener = null;
        sharedMemories.values().forEach(Descriptor::close);
        sharedMemories.clear();
    }
}
