package dev.minos.fault.internal.linux;

import com.sun.jna.LastErrorException;
import com.sun.jna.Pointer;
import dev.minos.fault.internal.support.Threads;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes file calls on a FUSE file system that this process serves itself. Not API. Safe for use by many threads.
 *
 * <p>A thread that waits for a FUSE reply cannot be killed until the reply comes or the device is closed. If it shared the
 * descriptor of the device, a killed process would never end. Each call therefore runs in a thread with a descriptor table
 * of its own, which has only what the JVM opened at its start. That thread cannot read a jar, so it must use only the JDK
 * and classes that are already loaded. It must not log or start a thread, which would inherit its table.
 */
public final class FileProbe {
    /** The number is the same on x86-64 and ARM64. */
    private static final long CLOSE_RANGE = 436;

    private static final Pointer CLOSE_RANGE_UNSHARE = new Pointer(2);
    private static final int CLONE_FILES = 0x400;
    /** The JVM opens its runtime image as it starts, and any thread may need to load a class from there. */
    private static final int FIRST_DROPPED = runtimeImage() + 1;
    /** Several faults may each delay an fsync by a minute. */
    private static final int PATIENCE_MINUTES = 10;

    private static final Set<Integer> THREADS = ConcurrentHashMap.newKeySet();

    static {
        // A call that fails loads all that JNA needs later.
        int unused = errno("", descriptor -> {});
    }

    private FileProbe() {}

    /** Whether the thread with this kernel id is making a call for this class. */
    public static boolean isProbing(int thread) {
        return THREADS.contains(thread);
    }

    /** Writes, reads and syncs the first byte of a file, and returns the errno of each call, or 0. */
    public static int[] writeReadAndSync(Path file) throws IOException {
        ByteBuffer one = ByteBuffer.allocateDirect(1);
        return isolated(() -> new int[] {
            errno(file.toString(), descriptor -> Libc.write(descriptor, one, 1)),
            errno(file.toString(), descriptor -> Libc.read(descriptor, one, 1)),
            errno(file.toString(), descriptor -> Libc.fsync(descriptor))
        });
    }

    private static int errno(String file, IntConsumer call) {
        try {
            int descriptor = Libc.open(file, Libc.O_RDWR);
            try {
                call.accept(descriptor);
            } finally {
                Libc.close(descriptor);
            }
            return 0;
        } catch (LastErrorException e) {
            return e.getErrorCode();
        }
    }

    /** Calls fsync on each file, and returns the failures. */
    public static List<IOException> sync(Collection<Path> files) throws IOException {
        return isolated(() -> {
            List<IOException> failures = new ArrayList<>();
            for (Path file : files) {
                try (FileChannel open = FileChannel.open(file)) {
                    open.force(false);
                } catch (IOException e) {
                    failures.add(e);
                }
            }
            return failures;
        });
    }

    /** The size of each regular file, by its path below the directory. */
    public static Map<Path, Long> sizes(Path directory) throws IOException {
        return isolated(() -> {
            Map<Path, Long> sizes = new HashMap<>();
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path file : all.toList()) {
                    if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                        sizes.put(file.subpath(directory.getNameCount(), file.getNameCount()), Files.size(file));
                    }
                }
            }
            return sizes;
        });
    }

    /** The first bytes of a file. */
    public static byte[] head(Path file, int mostBytes) throws IOException {
        return isolated(() -> {
            try (InputStream in = Files.newInputStream(file)) {
                byte[] bytes = new byte[mostBytes];
                return Arrays.copyOf(bytes, in.readNBytes(bytes, 0, mostBytes));
            }
        });
    }

    /** The device number of the file system, which all of its bind mounts share. */
    public static long device(Path file) throws IOException {
        return isolated(() -> (Long) Files.getAttribute(file, "unix:dev"));
    }

    public static long inode(Path file) throws IOException {
        return isolated(() -> (Long) Files.getAttribute(file, "unix:ino"));
    }

    /** Opens and closes a file in the background, in a thread that first stores its kernel id. */
    public static Future<?> startOpening(Path file, AtomicInteger thread) {
        return start(() -> {
            thread.set(currentThread());
            return errno(file.toString(), descriptor -> {});
        });
    }

    /** An interrupt does not end the wait, because faults are also verified during cleanup. */
    private static <T> T isolated(Callable<T> calls) throws IOException {
        try {
            return start(calls).orTimeout(PATIENCE_MINUTES, TimeUnit.MINUTES).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException("cannot probe the disk: " + e.getCause(), e);
        }
    }

    private static <T> CompletableFuture<T> start(Callable<T> calls) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Threads.start("minos-disk-probe", () -> {
            int thread = -1;
            try {
                dropDescriptors();
                thread = currentThread();
                THREADS.add(thread);
                result.complete(calls.call());
            } catch (Exception | Error e) {
                result.completeExceptionally(e);
            } finally {
                THREADS.remove(thread);
            }
        });
        return result;
    }

    private static int currentThread() throws IOException {
        return Integer.parseInt(String.valueOf(
                Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName()));
    }

    /** The lowest descriptor of the JDK's {@code lib/modules}, or that of the standard error if there is none. */
    private static int runtimeImage() {
        try {
            String image = new File(System.getProperty("java.home"), "lib/modules").getCanonicalPath();
            return descriptors().filter(number -> refersTo(number, image)).min().orElse(2);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean refersTo(int descriptor, String file) {
        try {
            // The link has a suffix if the file has been replaced meanwhile.
            return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString()
                    .startsWith(file);
        } catch (IOException closed) {
            return false;
        }
    }

    private static IntStream descriptors() {
        return Stream.of(Objects.requireNonNull(new File("/proc/thread-self/fd").list()))
                .mapToInt(Integer::parseInt);
    }

    private static void dropDescriptors() {
        try {
            Libc.syscall(CLOSE_RANGE, FIRST_DROPPED, -1, CLOSE_RANGE_UNSHARE);
        } catch (LastErrorException olderThanLinux59) {
            Libc.unshare(CLONE_FILES);
            for (int descriptor :
                    descriptors().filter(number -> number >= FIRST_DROPPED).toArray()) {
                try {
                    Libc.close(descriptor);
                } catch (LastErrorException closed) {
                    // The listing includes its own descriptor.
                }
            }
        }
    }
}
