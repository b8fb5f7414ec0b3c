package dev.minos.kv.startup;

import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.Ending;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stops a node whose data directory was deleted, moved or unmounted. Its open files would go on accepting writes that no restart
 * can find.
 */
public final class VolumeWatch extends Chore {
    private final Path root;
    private final @Nullable Object key;
    private final List<Path> files;
    private final Ending ending;

    /** @param files below the root, which exist for as long as the node does */
    public VolumeWatch(Path root, List<Path> files, Ending ending) throws IOException {
        super("minos-volume", Duration.ofMillis(500));
        this.root = root;
        this.key = keyOf(root);
        this.files = files;
        this.ending = ending;
    }

    @Override
    protected void look() {
        if (isReplaced()) {
            stop("the data directory " + root);
        } else {
            files.stream().filter(Files::notExists).findFirst().ifPresent(file -> stop("the file " + file));
        }
    }

    private boolean isReplaced() {
        try {
            return !Objects.equals(key, keyOf(root));
        } catch (IOException e) {
            // Any other error says nothing about the directory, and the next write reports a disk that fails.
            return e instanceof NoSuchFileException;
        }
    }

    private void stop(String what) {
        ending.wrong(what + " has vanished while the node ran: is the volume mounted? If the data is lost, remove this"
                + " member, and let it --join with an empty directory");
    }

    private static @Nullable Object keyOf(Path directory) throws IOException {
        return Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
    }
}
