package dev.minos.scenario.internal.execute;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps files as they were before the nodes wrote to them. The class is thread-safe. */
final class EarlierFiles {
    private final Path directory;
    private final Path empty;
    private final Map<Path, Path> copies = new HashMap<>();
    private final Set<Path> absent = new HashSet<>();

    /** @param directory takes the copies; the caller must remove it */
    EarlierFiles(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.empty = Files.createFile(directory.resolve("empty"));
    }

    /** Keeps a copy of a file. Only the first call for a file counts. */
    synchronized void keep(Path file) throws IOException {
        if (copyOf(file) != null) {
            return;
        }
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            absent.add(file);
        } else if (OutsideFiles.isWritableFile(file)) {
            Path copy = directory.resolve(String.valueOf(copies.size()));
            OutsideFiles.copy(file, copy);
            copies.put(file, copy);
        }
    }

    /**
     * Returns the earlier copy of a file, or null if its past is unknown. A file that did not exist has an empty copy,
     * as a power failure may leave it.
     */
    synchronized @Nullable Path copyOf(Path file) {
        return absent.stream().anyMatch(file::startsWith) ? empty : copies.get(file);
    }

    /**
     * Returns the paths that were absent and exist now, including the contents of a directory that was moved into
     * place.
     */
    synchronized List<Path> created() throws IOException {
        List<Path> created = new ArrayList<>();
        for (Path path : absent) {
            created.addAll(Files.exists(path) ? tree(path) : List.of());
        }
        return created;
    }

    static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            return tree.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
