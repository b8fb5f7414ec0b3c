package dev.minos.system.internal.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import dev.minos.fault.internal.support.Trees;
import dev.minos.system.internal.spi.Secrets;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A temporary directory, readable only by its owner, that takes the place of a run's directory for files that may have
 * secrets. Closing it moves them into the run, masked. For as long as it exists, a note in the run names it.
 */
public final class PrivateDirectory implements Closeable {
    private static final String PREFIX = "minos-private-";
    private static final String NOTE = ".txt";
    private static final Path TEMPORARY =
            Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();

    /** The directories of a node's data. A mask would corrupt their files, so one that has a secret stays private. */
    private static final String DATA = "data(\\.whole|\\.saved)?|" + LocalHosts.DISK;

    private static final int CHUNK_BYTES = 1 << 20;

    /** Each chunk is read with so much of its neighbours, because a secret may cross its borders. */
    private static final int MARGIN_BYTES = 1 << 14;

    private final Path run;
    private final Path root;
    private final Secrets secrets;

    private PrivateDirectory(Path run, Path root, Secrets secrets) {
        this.run = run;
        this.root = root;
        this.secrets = secrets;
    }

    /** Creates nothing if there are no secrets, or if the run is itself in a private directory. */
    public static PrivateDirectory of(Path directory, Secrets secrets) throws IOException {
        Path run = directory.toAbsolutePath();
        if (secrets.isEmpty()
                || run.toString().startsWith(TEMPORARY.resolve(PREFIX).toString())) {
            return new PrivateDirectory(run, run, secrets);
        }
        Files.createDirectories(run);
        PrivateDirectory made = new PrivateDirectory(run, Files.createTempDirectory(TEMPORARY, PREFIX), secrets);
        Files.writeString(
                made.note(),
                "The nodes' files that may have secrets are in this directory. Delete it after the run.\n" + made.root
                        + "\n");
        return made;
    }

    /** Deletes the private directories that the runs at or below a path name, and their notes. */
    public static void discard(Path runs) throws IOException {
        for (File entry : Objects.requireNonNullElse(runs.toFile().listFiles(), new File[0])) {
            String name = entry.getName();
            if (name.matches(PREFIX + "\\d+\\" + NOTE)) {
                Trees.remove(TEMPORARY.resolve(name.replace(NOTE, "")));
                Files.delete(runs.resolve(name));
            } else if (!name.equals("nodes") && entry.isDirectory() && !Files.isSymbolicLink(entry.toPath())) {
                discard(entry.toPath());
            }
        }
    }

    /** Returns where a file or a directory of the run is written. */
    public Path standIn(Path inRun) {
        Path path = inRun.toAbsolutePath();
        return root.equals(run) || !path.startsWith(run) ? path : root.resolve(run.relativize(path));
    }

    Secrets secrets() {
        return secrets;
    }

    private Path note() {
        return run.resolve(root.getFileName() + NOTE);
    }

    /** Call it after the nodes have stopped. The directory and its note stay if a file could not enter the run. */
    @Override
    public void close() throws IOException {
        if (!root.equals(run) && enter(root)) {
            Trees.remove(root);
            Files.deleteIfExists(note());
        }
    }

    /** Returns whether all regular files at or below the path have entered the run. */
    private boolean enter(Path path) {
        Path target = run.resolve(root.relativize(path));
        try {
            if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
                Files.createDirectories(target);
                try (Stream<Path> children = Files.list(path)) {
                    return !children.map(this::enter).toList().contains(false);
                }
            }
            return !Files.isRegularFile(path, NOFOLLOW_LINKS) || enterFile(path, target);
        } catch (IOException | UncheckedIOException staysPrivate) {
            return false;
        }
    }

    private boolean enterFile(Path file, Path target) throws IOException {
        if (!blank(file, OutputStream.nullOutputStream())) {
            Files.move(file, target, REPLACE_EXISTING);
            return true;
        }
        for (Path name : root.relativize(file).resolveSibling("")) {
            if (name.toString().matches(DATA)) {
                return false;
            }
        }
        try (OutputStream out = Files.newOutputStream(target)) {
            return blank(file, out);
        }
    }

    /** Writes a file of any bytes and any size with asterisks for its secrets, and returns whether it has one. */
    private boolean blank(Path file, OutputStream out) throws IOException {
        boolean hasSecret = false;
        long size = Files.size(file);
        for (long position = 0; position < size; position += CHUNK_BYTES) {
            int before = (int) Math.min(position, MARGIN_BYTES);
            try (InputStream in = Files.newInputStream(file)) {
                in.skipNBytes(position - before);
                String window = new String(in.readNBytes(before + CHUNK_BYTES + MARGIN_BYTES), ISO_8859_1);
                String blanked = secrets.blanked(window);
                hasSecret |= !blanked.equals(window);
                out.write(blanked.getBytes(ISO_8859_1), before, Math.min(CHUNK_BYTES, blanked.length() - before));
            }
        }
        return hasSecret;
    }
}
