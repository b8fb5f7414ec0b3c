package dev.minos.kv;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Inspects, copies and deletes the data directories of nodes. */
public final class DataFiles {
    private DataFiles() {}

    static long firstLogIndex(Path data) {
        try (Stream<Path> files = Files.walk(data.resolve("raft"))) {
            return files.map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> name.matches("log_\\d+-\\d+|log_inprogress_\\d+"))
                    .mapToLong(name -> Long.parseLong(name.replaceAll("log_(inprogress_)?(\\d+).*", "$2")))
                    .min()
                    .orElse(-1);
        } catch (IOException | UncheckedIOException e) {
            return -1;
        }
    }

    static boolean hasJoined(Path data) throws IOException {
        return Files.readAllLines(data.resolve("node.properties")).contains("joined=true");
    }

    /** The source may be in another file system, such as a zip file. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                Path target = to.resolve(from.relativize(path).toString());
                if (Files.isDirectory(path)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(path, target);
                }
            }
        }
    }

    public static void delete(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
