package dev.minos.kv.operator;

import dev.minos.kv.fixture.DataFiles;
import dev.minos.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What an operator does to the files of a node. */
final class Volumes {
    private Volumes() {}

    /** Copies the directory at one instant, as a snapshot of a volume does: it repeats a copy during which a file changed. */
    static void snapshot(Path from, Path to) {
        Await.until("a copy of " + from + " at rest", () -> {
            delete(to);
            try {
                List<String> before = versions(from);
                DataFiles.copy(from, to);
                return before.equals(versions(from));
            } catch (NoSuchFileException | UncheckedIOException changed) {
                return false;
            }
        });
    }

    private static List<String> versions(Path directory) throws IOException {
        List<String> versions = new ArrayList<>();
        for (Path file : files(directory)) {
            versions.add(file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file));
        }
        return versions;
    }

    static void delete(Path path) throws IOException {
        if (Files.exists(path)) {
            DataFiles.delete(path);
        }
    }

    /** Leaves only the directories, as a cleaner of old files or an interrupted copy can. */
    static void deleteFiles(Path directory) throws IOException {
        for (Path file : files(directory)) {
            Files.delete(file);
        }
    }

    static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> tree = Files.walk(directory)) {
            return tree.filter(Files::isRegularFile).sorted().toList();
        }
    }

    static List<Path> groups(Path data) throws IOException {
        try (Stream<Path> children = Files.list(data.resolve("raft"))) {
            return children.filter(Files::isDirectory).sorted().toList();
        }
    }
}
