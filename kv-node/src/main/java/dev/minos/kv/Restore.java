package dev.minos.kv;

import dev.minos.kv.backup.BackupReader;
import dev.minos.kv.backup.InvalidBackupException;
import dev.minos.kv.raft.GroupBackups;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.startup.DataDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;

/**
 * Makes the data directory of a node from a backup. Nodes that are restored from the same backup and started with the
 * same {@code --peers} form a new cluster with a new identity.
 *
 * @param created when the backup was taken
 * @param groups the number of Raft groups, which the restored cluster keeps
 * @param sha256 the backup's checksum, in hexadecimal
 * @param possiblyStale whether the backup was taken without a quorum's confirmation, and may lack acknowledged writes
 */
public record Restore(Instant created, int groups, String sha256, boolean possiblyStale) {
    /**
     * Reads a backup once, in bounded memory. If that fails, the file system is left as it was.
     *
     * @param name the backup's name in messages
     * @param directory must be absent or empty, apart from {@code lost+found}
     * @param id the node's id in the new cluster
     * @throws IllegalArgumentException in one sentence, when the id or the directory cannot be used
     * @throws RefusedException when the input is not a complete, intact backup
     */
    public static Restore run(InputStream backup, String name, Path directory, String id) throws IOException {
        Peer node = new Peer(id, InetSocketAddress.createUnresolved("unused", 0), null);
        List<Path> missing = requireEmpty(directory);
        try {
            BackupReader reader = new BackupReader(backup);
            DataDirectory.createPrivate(directory);
            // Creating it claims the directory: a node refuses a directory that has files and no node.properties.
            Path raft =
                    Files.createDirectory(directory.resolve(DataDirectory.RAFT), DataDirectory.ownerOnly(directory));
            try {
                GroupBackups.restore(reader, raft);
                String checksum = reader.finish();
                DataDirectory.markRestored(directory, node.id(), reader.groups(), checksum);
                return new Restore(reader.created(), reader.groups(), checksum, reader.isPossiblyStale());
            } catch (IOException | RuntimeException e) {
                undo(directory, missing, e);
                throw e;
            }
        } catch (InvalidBackupException e) {
            throw new RefusedException(name + " " + e.getMessage() + "; nothing was restored");
        }
    }

    /** Returns the directories that have to be created, the innermost first. */
    private static List<Path> requireEmpty(Path directory) throws IOException {
        List<Path> missing = new ArrayList<>();
        Path existing = directory.toAbsolutePath();
        while (existing != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            missing.add(existing);
            existing = existing.getParent();
        }
        if (existing != null && !Files.isDirectory(existing)) {
            throw new IllegalArgumentException("the path " + existing + " is not a directory");
        }
        if (missing.isEmpty() && !contents(directory).isEmpty()) {
            throw new IllegalArgumentException(
                    "the data directory " + directory + " is not empty: restore into a new one");
        }
        return missing;
    }

    private static List<Path> contents(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(child -> !DataDirectory.isLostAndFound(child))
                    .toList();
        }
    }

    private static void undo(Path directory, List<Path> created, Exception failure) {
        try {
            for (Path child : contents(directory)) {
                FileUtils.deleteFully(child);
            }
            for (Path path : created) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** The input is truncated, damaged or no backup at all. The message is one sentence. */
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        RefusedException(String message) {
            super(message);
        }
    }
}
