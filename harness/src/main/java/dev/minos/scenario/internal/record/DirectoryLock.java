package dev.minos.scenario.internal.record;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * Shows that a command is writing to a directory. The kernel releases the lock when its process ends, so a killed command
 * holds none. The class is thread-safe.
 */
public final class DirectoryLock implements Closeable {
    private static final String FILE = "lock";

    /** The locks of this process. Closing any channel of a file would release them, so a reader must not open these. */
    private static final Set<Path> OWN = new HashSet<>();

    private final Path file;
    private final FileChannel channel;

    private DirectoryLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    public static DirectoryLock take(Path directory) throws IOException {
        Path file = directory.toRealPath().resolve(FILE);
        synchronized (OWN) {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            channel.lock();
            OWN.add(file);
            return new DirectoryLock(file, channel);
        }
    }

    public static boolean isHeld(Path directory) throws IOException {
        synchronized (OWN) {
            try {
                Path file = directory.toRealPath().resolve(FILE);
                return OWN.contains(file) || (Files.isRegularFile(file) && isHeldByAnother(file));
            } catch (NoSuchFileException released) {
                return false;
            }
        }
    }

    /** Returns whether a command took the lock and was killed. */
    public static boolean isAbandoned(Path directory) throws IOException {
        return Files.exists(directory.resolve(FILE)) && !isHeld(directory);
    }

    private static boolean isHeldByAnother(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (OWN) {
            OWN.remove(file);
            try (channel) {
                Files.deleteIfExists(file);
            }
        }
    }
}
