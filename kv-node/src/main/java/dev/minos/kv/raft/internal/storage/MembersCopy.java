package dev.minos.kv.raft.internal.storage;

import dev.minos.kv.internal.support.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A durable copy of Ratis' list of members, which is the only record of them once the log is compacted. If Ratis cannot
 * write its file, it continues, and leaves the file empty or outdated. The file is then repaired from the copy. A node
 * that cannot write the copy must exit, so the copy lacks at most a change that was not applied. Any thread.
 */
public final class MembersCopy {
    private static final Logger log = LoggerFactory.getLogger(MembersCopy.class);
    private static final String ORIGINAL = "raft-meta.conf";
    private static final String DRAFT = "members.new";

    /**
     * Ratis deletes a file of this name whenever it opens the directory. So a build before 0.6.0, which does not update the
     * copy, cannot leave an outdated one.
     */
    private static final String COPY = "raft-meta.tmp";

    /** This empty file shows that the group has stored members. It lies outside Ratis' directory, and older builds ignore it. */
    private static final String MARK = "has-members";

    /** The copy of a group that has not stored any members yet. */
    private static final LogEntryProto NONE = LogEntryProto.newBuilder()
            .setIndex(-1)
            .setConfigurationEntry(RaftConfigurationProto.getDefaultInstance())
            .build();

    private final Path current;
    private @Nullable RaftConfigurationProto stored;

    private MembersCopy(Path current) {
        this.current = current;
    }

    /** @param current the directory of the log, after {@link #repair} */
    public static MembersCopy open(Path current) throws IOException {
        MembersCopy copy = new MembersCopy(current);

        LogEntryProto original = Objects.requireNonNullElse(read(current.resolve(ORIGINAL)), NONE);
        copy.update(original.getTerm(), original.getIndex(), original.getConfigurationEntry());
        return copy;
    }

    /** Follows each of Ratis' writes. Every new leader logs the same members again, which needs no new copy. */
    public synchronized void update(long term, long index, RaftConfigurationProto members) throws IOException {
        if (!members.equals(stored)) {
            LogEntryProto entry = LogEntryProto.newBuilder()
                    .setTerm(term)
                    .setIndex(index)
                    .setConfigurationEntry(members)
                    .build();
            DurableFiles.replace(current.resolve(COPY), DRAFT, entry.toByteArray());
            stored = members;
        }
        repair(current);
        if (hasOriginal(current) && !hasHadMembers(current)) {
            Path mark = Files.createFile(current.resolveSibling(MARK));
            DurableFiles.sync(mark.resolveSibling("."));
        }
    }

    /**
     * Must also run before Ratis opens the directory. Ratis would ignore a file that it cannot read, and use the members of
     * the command line.
     */
    static void repair(Path current) throws IOException {
        Path file = current.resolve(ORIGINAL);
        LogEntryProto original = read(file);
        LogEntryProto copy = read(current.resolve(COPY));
        if (copy == null) {
            if (original == null && Files.exists(file)) {
                throw new IOException("the list of members in " + file + " cannot be read" + LogCheck.ADVICE);
            }
        } else if (original == null && copy.equals(NONE)) {
            Files.deleteIfExists(file);
        } else if (original == null || isOutdated(original, copy)) {
            DurableFiles.replace(file, DRAFT, copy.toByteArray());
            log.warn("the list of members in {} was damaged or outdated, and is restored from its copy", file);
        }
    }

    /** After {@link #repair}, whether Ratis will find a list of members in its file. */
    static boolean hasOriginal(Path current) {
        return Files.exists(current.resolve(ORIGINAL));
    }

    /** False also for a group that only builds before 0.7.0 have run. */
    static boolean hasHadMembers(Path current) {
        return Files.exists(current.resolveSibling(MARK));
    }

    /** Whether an intact copy shows that the group has never stored any members. */
    static boolean showsNone(Path current) throws IOException {
        return NONE.equals(read(current.resolve(COPY)));
    }

    private static boolean isOutdated(LogEntryProto original, LogEntryProto copy) {
        return original.getIndex() < copy.getIndex()
                && !original.getConfigurationEntry().equals(copy.getConfigurationEntry());
    }

    /** Returns null if the file is missing or damaged. */
    private static @Nullable LogEntryProto read(Path file) throws IOException {
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(Files.readAllBytes(file));
            return entry.hasConfigurationEntry() ? entry : null;
        } catch (NoSuchFileException | InvalidProtocolBufferException e) {
            return null;
        }
    }
}
