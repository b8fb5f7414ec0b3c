package dev.minos.testbed;

import dev.minos.scenario.internal.record.MaskedFiles;
import dev.minos.system.internal.spi.Secrets;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/**
 * Masks the secrets in the runs of a directory when it is closed, or through a {@link SecretGuard} if Minos is killed first.
 * Close it after the nodes have stopped, and before the pages are made.
 */
public final class Masking {
    /** Marks a directory that may have secrets. Its command holds a lock on it for as long as it lives. */
    static final String LOCK = ".masking";

    private Masking() {}

    public static Closeable of(Secrets secrets, Path directory, Consumer<String> told) throws IOException {
        if (secrets.isEmpty()) {
            return () -> {};
        }
        Path file = directory.resolve(LOCK);
        FileChannel lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lock.lock();
        Closeable guard = SecretGuard.start(secrets, directory);
        return () -> {
            try (lock;
                    guard) {
                new MaskedFiles(secrets).maskAll(directory, told);
                Files.deleteIfExists(file);
            }
        };
    }
}
