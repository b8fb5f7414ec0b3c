package dev.minos.kv.raft;

import dev.minos.kv.backup.BackupReader;
import dev.minos.kv.backup.BackupWriter;
import dev.minos.kv.raft.storage.SnapshotDirectory;
import dev.minos.kv.raft.storage.VoteFile;
import dev.minos.kv.store.Position;
import dev.minos.kv.store.StoreDump;
import dev.minos.kv.support.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;

/** A snapshot of each group's store, for a backup; and its restoration into Ratis' directories. One thread. */
public final class GroupBackups implements AutoCloseable {
    private final List<KvGroup> groups;
    private final List<Path> frozen = new ArrayList<>();
    private final @Nullable UUID cluster;
    private final Instant created = Instant.now();

    private GroupBackups(List<KvGroup> groups, @Nullable UUID cluster) {
        this.cluster = cluster;
        this.groups = groups;
    }

    /**
     * Hard-links each store into its group's temporary directory, which a node empties when it starts. A slow client then
     * holds disk space, but no lock and no memory.
     */
    public static GroupBackups freeze(RaftNode raft) throws IOException {
        GroupBackups backups = new GroupBackups(raft.groups(), raft.clusterId());
        try {
            for (KvGroup group : raft.groups()) {
                Path temporary = group.division()
                        .getRaftStorage()
                        .getStorageDir()
                        .getTmpDir()
                        .toPath();
                Path directory = Files.createDirectories(temporary).resolve("backup-" + UUID.randomUUID());
                backups.frozen.add(directory);
                group.read(store -> StoreDump.freeze(store, directory));
            }
            return backups;
        } catch (IOException | RuntimeException e) {
            backups.close();
            throw e;
        }
    }

    public void writeTo(OutputStream out) throws IOException {
        write(new BackupWriter(out, frozen.size(), created));
    }

    /** Writes the backup with the mark that it may lack acknowledged writes. */
    public void writePossiblyStaleTo(OutputStream out) throws IOException {
        write(BackupWriter.possiblyStale(out, frozen.size(), created));
    }

    private void write(BackupWriter backup) throws IOException {
        if (cluster != null) {
            backup.nameCluster(cluster);
        }
        for (KvGroup group : groups) {
            try {
                StoreDump.write(frozen.get(group.number()), backup);
            } catch (IOException e) {
                group.stopIfDamaged(e);
                throw e;
            }
        }
        backup.finish();
    }

    @Override
    public void close() throws IOException {
        for (Path directory : frozen) {
            FileUtils.deleteFully(directory);
        }
    }

    /** Before the first start of a restored node: lets the log of every group begin after an index. */
    public static void beginAt(Path raft, int groups, long index) throws IOException {
        KeyGroups keys = new KeyGroups(groups);
        for (int i = 0; i < groups; i++) {
            SnapshotDirectory.moveRestored(
                    raft.resolve(keys.id(i).getUuid().toString()).resolve("sm"), index);
        }
    }

    /**
     * Lays out each group of a backup as a snapshot with an empty log and no members, which the first start supplies.
     *
     * @param raft an empty directory
     */
    public static void restore(BackupReader backup, Path raft) throws IOException {
        KeyGroups keys = new KeyGroups(backup.groups());
        for (int i = 0; i < keys.number(); i++) {
            Path group = raft.resolve(keys.id(i).getUuid().toString());
            Path snapshots = Files.createDirectories(group.resolve("sm"));
            Path work = group.resolve("work");
            Position position = StoreDump.read(backup, work, snapshots.resolve("unfinished"));
            FileUtils.deleteFully(work);
            Files.move(snapshots.resolve("unfinished"), snapshots.resolve(SnapshotDirectory.nameOf(position)));

            // Without this file Ratis formats the directory, and terms must not fall below the snapshot's.
            Path current = Files.createDirectories(group.resolve("current"));
            VoteFile.write(current, RaftStorageMetadata.valueOf(position.term(), null));
            for (Path written : List.of(snapshots, group, raft)) {
                DurableFiles.sync(written);
            }
        }
    }
}
