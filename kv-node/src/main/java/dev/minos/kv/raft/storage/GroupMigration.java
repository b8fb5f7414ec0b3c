package dev.minos.kv.raft.storage;

import dev.minos.kv.cluster.ClusterRecord;
import dev.minos.kv.store.Position;
import dev.minos.kv.store.StoreDump;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;

/**
 * Judges what {@link GroupCreation} finds in a group's directory: nothing, a restored backup, or the files of a build before
 * 0.7.0. Those builds did not record that they had created a group, so only here is it inferred from the files.
 */
final class GroupMigration {
    /** The last builds before 0.7.0 made this empty file once the group had stored members. */
    private static final String HAS_MEMBERS = "has-members";

    private GroupMigration() {}

    /**
     * @return whether the group has members of its own; if not, it has never had any
     * @throws IOException in one sentence, when files are missing
     */
    static boolean run(Path group, ClusterRecord record) throws IOException {
        Path current = group.resolve("current");
        Path vote = current.resolve(VoteFile.NAME);
        boolean isRestored = record.backup() != null && record.cluster() == null;
        if (record.wasUpWithOlderBuild() || isRestored || AppliedMark.read(group) >= 0) {
            LogCheck.requireVote(group);
        } else if (Files.exists(vote) && Files.size(vote) == 0 && !AppliedMark.exists(group)) {
            Files.delete(vote); // Ratis failed to write it while it formatted the directory.
        }
        if (!Files.isDirectory(group)) {
            return false;
        }
        SnapshotDirectory.finishExchange(group);
        long snapshot = SnapshotDirectory.newestIndex(group.resolve("sm"));
        if (isRestored && snapshot < 0) {
            throw new IOException("the restored snapshot in " + group + " is missing: restore the backup again");
        }
        boolean showedNoMembers = MembersCopy.discardEmptyFirstList(current);
        MembersCopy.repair(current);
        boolean hasMembers = MembersCopy.hasOriginal(current);
        if (!hasMembers) {
            Log log = Log.read(current);
            boolean hasLog = log.lastIndex() >= Math.max(0, snapshot);
            boolean isNew = !Files.exists(group.resolve(HAS_MEMBERS))
                    && (snapshot < 0 || showedNoMembers || isBackup(snapshot, record));
            if (hasLog ? !log.listsMembers() : !isNew) {
                throw LogCheck.missingMembers(current);
            }
            if (hasLog) {
                MembersCopy.create(current, List.of()); // Those in the log take its place.
                hasMembers = true;
            }
        }
        Files.deleteIfExists(group.resolve(HAS_MEMBERS));
        return hasMembers;
    }

    /** Whether a snapshot is the one that a restore made, which lists no members. */
    private static boolean isBackup(long snapshotIndex, ClusterRecord record) {
        // A backup stays at its own index if the clock is behind it, or if an older build chose no restore index.
        Position snapshot = new Position(1, snapshotIndex);
        boolean mayHaveStayed = StoreDump.moved(snapshot, record.restoreIndex()).equals(snapshot);
        boolean hasRunInCluster = record.wasUpWithOlderBuild() && record.cluster() != null;
        return record.backup() != null
                && (snapshotIndex == record.restoreIndex() || (mayHaveStayed && !hasRunInCluster));
    }

    private record Log(long lastIndex, boolean listsMembers) {
        static Log read(Path current) throws IOException {
            AtomicLong last = new AtomicLong(-1);
            AtomicBoolean listsMembers = new AtomicBoolean();
            for (LogFiles.Segment segment : LogFiles.in(current).segments()) {
                LogSegment.readSegmentFile(
                        segment.file().toFile(),
                        LogSegmentPath.matchLogSegment(segment.file()).getStartEnd(),
                        SizeInBytes.valueOf(Files.size(segment.file())),
                        CorruptionPolicy.WARN_AND_RETURN,
                        null,
                        entry -> {
                            last.set(entry.getIndex());
                            listsMembers.compareAndSet(false, entry.hasConfigurationEntry());
                        });
            }
            return new Log(last.get(), listsMembers.get());
        }
    }
}
