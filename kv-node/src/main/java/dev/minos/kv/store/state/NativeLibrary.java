package dev.minos.kv.store.state;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads RocksDB's native code. RocksDB itself unpacks 17 MB into the temporary directory at every start, slowly, and
 * leaves them there when the process is killed; here they are unpacked once per user.
 */
public final class NativeLibrary {
    private static boolean loaded;

    private NativeLibrary() {}

    public static synchronized void load() throws IOException {
        if (loaded) {
            return;
        }
        Path kept = unpacked(caches());
        try {
            if (kept != null) {
                RocksDB.loadLibrary(List.of(kept.toString()));
            } else {
                loadOnce(Files.createTempDirectory("minos-rocksdb"));
            }
        } catch (LinkageError e) {
            // Without its cause, which is all that would be told.
            throw new IOException("RocksDB's library cannot be loaded (is its file system mounted noexec?): " + e);
        }
        loaded = true;
    }

    /** The directory that holds the library, in the first of these that can have one; null when none can. */
    static @Nullable Path unpacked(List<Path> caches) throws IOException {
        for (Path cache : caches) {
            try {
                return unpacked(cache);
            } catch (FileSystemException notThere) {
                // The next one.
            }
        }
        return null;
    }

    /** What is loaded needs its file no more, so nothing is left of the directory, however the process ends. */
    static void loadOnce(Path temporary) throws IOException {
        Path directory = unpacked(temporary);
        RocksDB.loadLibrary(List.of(directory.toString()));
        Files.delete(directory.resolve(libraryName()));
        Files.delete(directory);
        Files.delete(temporary);
    }

    /** Named by its size, so that another release gets another directory. */
    private static Path unpacked(Path cache) throws IOException {
        String name = Environment.getJniLibraryFileName("rocksdb");
        URL resource = RocksDB.class.getClassLoader().getResource(name);
        if (resource == null) {
            throw new IOException("RocksDB has no native library " + name + " for this machine");
        }
        URLConnection connection = resource.openConnection();
        long bytes = connection.getContentLengthLong();
        Path directory = cache.resolve("rocksdb-" + bytes);
        Path library = directory.resolve(libraryName());
        if (Files.exists(library) && Files.size(library) == bytes) {
            return directory;
        }
        Files.createDirectories(directory);
        Path unfinished = Files.createTempFile(directory, name, ".tmp");
        try (InputStream in = connection.getInputStream()) {
            Files.copy(in, unfinished, StandardCopyOption.REPLACE_EXISTING);
            // Several nodes may do this at once: each renames its own complete file.
            Files.move(unfinished, library, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        return directory;
    }

    /** RocksDB looks for it under another name than the one it has in the jar. */
    private static String libraryName() {
        return Environment.getJniLibraryFileName("rocksdbjni");
    }

    /**
     * In a user namespace the user is root, and only {@code HOME} names their own home. Relative paths are ignored: a
     * user without an account has the home {@code ?}.
     */
    private static List<Path> caches() {
        String configured = System.getenv("XDG_CACHE_HOME");
        if (configured != null && Path.of(configured).isAbsolute()) {
            return List.of(Path.of(configured, "minos"));
        }
        return Stream.of(System.getProperty("user.home"), System.getenv("HOME"))
                .filter(home -> home != null && Path.of(home).isAbsolute())
                .map(home -> Path.of(home, ".cache", "minos"))
                .toList();
    }
}
