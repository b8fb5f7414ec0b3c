package dev.minos.kv.raft.internal.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;

/**
 * Looks at the directory of a group before Ratis opens it. Ratis refuses a file with a wrong checksum, but it refuses a
 * half-written last record, too, which is no damage; and it takes a log whose end is missing for a shorter log, with
 * which a node could outvote those that remember what it forgot. Here the first is mended and the second refused.
 */
public final class LogCheck {
    static final String ADVICE = "; remove this member and add a new one under another id";

    private final Path group;
    private long firstIndex = Long.MAX_VALUE;
    private long lastIndex = -1;
    private @Nullable OpenSegment torn;

    private LogCheck(Path group) {
        this.group = group;
    }

    /**
     * Mends what an interrupted write left behind.
     *
     * @param holdsOnlyBackup whether the snapshot with a given index is the one that a restore made
     * @return what was mended, in a sentence; null when all was well
     * @throws IOException in one sentence, when the group's data is damaged or incomplete
     */
    public static @Nullable String run(Path group, LongPredicate holdsOnlyBackup) throws IOException {
        return Files.isDirectory(group) ? new LogCheck(group).run(holdsOnlyBackup) : null;
    }

    private @Nullable String run(LongPredicate holdsOnlyBackup) throws IOException {
        SnapshotDirectory.finishExchange(group);
        Path current = group.resolve("current");
        long applied = AppliedMark.read(group);
        if (applied >= 0 && !Files.exists(current.resolve(VoteFile.NAME))) {
            throw new IOException("the Raft log in " + group
                    + " is missing, though the node had applied it up to index " + applied + ADVICE);
        }
        VoteFile.discardIfNeverUsed(group);
        MembersCopy.repair(current);
        List<LogFiles.Segment> files = LogFiles.in(current).segments();
        for (LogFiles.Segment file : files) {
            look(file);
        }
        long snapshot = SnapshotDirectory.newestIndex(group.resolve("sm"));
        if (firstIndex != Long.MAX_VALUE && firstIndex > snapshot + 1) {
            throw new IOException("the Raft log in " + group + " begins at index " + firstIndex
                    + " and no snapshot covers the earlier entries" + ADVICE);
        }
        if (Math.max(lastIndex, snapshot) < applied) {
            throw new IOException("the Raft log in " + group + " ends at index " + lastIndex
                    + ", though the node had applied it up to index " + applied + ": its last part is missing"
                    + ADVICE);
        }
        if (!MembersCopy.hasOriginal(current)) {
            boolean hasLog = lastIndex >= Math.max(0, snapshot);
            boolean neverHadMembers = !MembersCopy.hasHadMembers(current)
                    && (snapshot < 0 || MembersCopy.showsNone(current) || holdsOnlyBackup.test(snapshot));
            if (hasLog ? !listsMembers(files) : !neverHadMembers) {
                // Ratis would take the members of the command line, which may be this node alone.
                throw new IOException("the list of members in " + current + " is missing" + ADVICE);
            }
        }
        if (0 <= lastIndex && lastIndex < snapshot) {
            // Ratis had put in place what the leader sent, and was about to delete these. It would keep the newest, and
            // then refuse every entry behind the snapshot for the gap between them.
            for (LogFiles.Segment file : files) {
                Files.delete(file.file());
            }
            return "the Raft log in " + group + " ended at index " + lastIndex
                    + ", before the snapshot that goes up to " + snapshot + ": it is not needed any more";
        }
        if (torn == null) {
            return null;
        }
        torn.cutTornRecord();
        return "the Raft log in " + group + " ended in a half-written record behind index " + torn.lastIndex()
                + ": it was never acknowledged, and is cut off";
    }

    private static boolean listsMembers(List<LogFiles.Segment> files) throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        for (LogFiles.Segment segment : files) {
            LogSegment.readSegmentFile(
                    segment.file().toFile(),
                    LogSegmentPath.matchLogSegment(segment.file()).getStartEnd(),
                    SizeInBytes.valueOf(Files.size(segment.file())),
                    CorruptionPolicy.WARN_AND_RETURN,
                    null,
                    entry -> found.compareAndSet(false, entry.hasConfigurationEntry()));
        }
        return found.get();
    }

    private void look(LogFiles.Segment file) throws IOException {
        long last = file.last();
        if (file.isOpen()) {
            OpenSegment segment = OpenSegment.read(file.file());
            segment.writeAgain();
            last = segment.lastIndex();
            torn = segment.isTorn() ? segment : torn;
        }
        if (last >= 0) {
            firstIndex = Math.min(firstIndex, file.first());
            lastIndex = Math.max(lastIndex, last);
        }
    }
}
