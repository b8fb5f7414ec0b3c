package dev.minos.kv.raft.storage;

import dev.minos.kv.store.Position;
import dev.minos.kv.store.StoreDump;
import dev.minos.kv.support.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of one group: each is a directory {@code snapshot.TERM_INDEX} with the files of a store. A snapshot
 * gets its name only when it is complete. Ratis replaces the whole directory when it installs one from the leader, so
 * nothing else lives here. Taken by the thread that applies, looked at by any.
 */
public final class SnapshotDirectory implements StateMachineStorage {
    private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");

    private static final int KEPT = 2;

    private @Nullable Path directory;
    private volatile @Nullable SnapshotInfo latest;
    private final AtomicBoolean keepsOnlyTheNext = new AtomicBoolean();

    /** Makes the files of a snapshot in a directory that does not exist yet. */
    interface Writer {
        void writeTo(Path directory) throws IOException;
    }

    @Override
    public void init(RaftStorage storage) throws IOException {
        directory = storage.getStorageDir().getStateMachineDir().toPath();
        Files.createDirectories(directory);
        // What a snapshot that never arrived whole has left behind; its sender begins anew.
        FileUtils.deleteFully(storage.getStorageDir().getTmpDir().toPath());
        reload();
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return latest;
    }

    long latestBytes() {
        SnapshotInfo newest = latest;
        return newest == null
                ? 0
                : newest.getFiles().stream().mapToLong(FileInfo::getFileSize).sum();
    }

    /** Up to where the newest snapshot goes. */
    public Position position() {
        SnapshotInfo newest = latest;
        return newest == null ? Position.START : new Position(newest.getTerm(), newest.getIndex());
    }

    @Override
    public void format() {
        // A new group has an empty directory.
    }

    /** Looks at the disk again: Ratis has put a snapshot of the leader there. */
    public @Nullable SnapshotInfo reload() throws IOException {
        List<Path> snapshots = snapshots();
        latest = snapshots.isEmpty() ? null : info(snapshots.get(snapshots.size() - 1));
        return latest;
    }

    /**
     * Ratis moves the whole directory aside before it puts the one that it was sent in its place, and deletes it then. When a
     * member is killed in between, either may be left to do.
     */
    static void finishExchange(Path group) throws IOException {
        Path home = group.resolve("sm");
        try (Stream<Path> children = Files.list(group)) {
            for (Path aside : children.filter(path -> name(path).startsWith("sm.tmp"))
                    .sorted()
                    .toList()) {
                if (Files.exists(home)) {
                    FileUtils.deleteFully(aside);
                } else {
                    Files.move(aside, home);
                }
            }
        }
    }

    /** The index of the newest complete snapshot in a directory, -1 where there is none. */
    static long newestIndex(Path directory) throws IOException {
        return newest(directory).getIndex();
    }

    static TermIndex newest(Path directory) throws IOException {
        List<Path> snapshots = Files.isDirectory(directory) ? snapshots(directory) : List.of();
        return snapshots.isEmpty() ? TermIndex.INITIAL_VALUE : termIndex(snapshots.get(snapshots.size() - 1));
    }

    /** Where the files of the newest snapshot are, or null. */
    public @Nullable Path latestDirectory() throws IOException {
        List<Path> snapshots = snapshots();
        return snapshots.isEmpty() ? null : snapshots.get(snapshots.size() - 1);
    }

    /**
     * Moves the snapshot of a restored group that has never run to the index at which its cluster begins. After a crash,
     * calling it again completes the move.
     */
    public static void moveRestored(Path home, long index) throws IOException {
        List<Path> found = snapshots(home);
        if (found.isEmpty()) {
            throw new IOException("the restored snapshot in " + home + " is missing");
        }
        TermIndex restored = termIndex(found.get(0));
        Position position = StoreDump.moved(new Position(restored.getTerm(), restored.getIndex()), index);
        Path moved = home.resolve(nameOf(position));
        if (!found.contains(moved)) {
            Path unfinished = home.resolve("unfinished");
            FileUtils.deleteFully(unfinished);
            StoreDump.move(found.get(0), position, unfinished);
            Files.move(unfinished, moved);
            DurableFiles.sync(home);
        }
        for (Path old : found) {
            if (!old.equals(moved)) {
                FileUtils.deleteFully(old);
            }
        }
        DurableFiles.sync(home);
    }

    public static String nameOf(Position position) {
        return "snapshot." + position.term() + "_" + position.index();
    }

    /** The snapshots hold tables that the store has replaced, so the next one that is begun replaces both. Any thread. */
    public void keepOnlyTheNext() {
        keepsOnlyTheNext.set(true);
    }

    /** Whether {@link #keepOnlyTheNext} has not had its effect yet. */
    public boolean awaitsTheNext() {
        return keepsOnlyTheNext.get();
    }

    /** Two are kept: while a new one is taken the last may be on its way to another member. */
    void take(Position position, Writer writer) throws IOException {
        Path home = Objects.requireNonNull(directory, "initialised before use");
        Path unfinished = home.resolve("unfinished");
        FileUtils.deleteFully(unfinished);
        boolean isAlone = keepsOnlyTheNext.get();
        writer.writeTo(unfinished);
        Path finished = home.resolve(nameOf(position));
        Files.move(unfinished, finished);
        DurableFiles.sync(home);
        latest = info(finished);
        List<Path> snapshots = snapshots();
        for (Path old : snapshots.subList(0, Math.max(0, snapshots.size() - (isAlone ? 1 : KEPT)))) {
            // Half a snapshot under its name would look damaged.
            FileUtils.deleteFully(Files.move(old, unfinished));
        }
        if (isAlone) {
            keepsOnlyTheNext.set(false);
        }
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
        // Done whenever one is taken.
    }

    /** The index of the older snapshot that is kept, -1 where there is none. */
    long olderIndex() throws IOException {
        List<Path> snapshots = snapshots();
        return snapshots.size() < KEPT
                ? -1
                : termIndex(snapshots.get(snapshots.size() - KEPT)).getIndex();
    }

    /** Complete snapshots, oldest first. */
    private List<Path> snapshots() throws IOException {
        return snapshots(Objects.requireNonNull(directory, "initialised before use"));
    }

    private static List<Path> snapshots(Path home) throws IOException {
        try (Stream<Path> children = Files.list(home)) {
            return children.filter(path -> NAME.matcher(name(path)).matches())
                    .sorted(Comparator.comparing(path -> termIndex(path)))
                    .toList();
        }
    }

    private static SnapshotInfo info(Path snapshot) throws IOException {
        try (Stream<Path> children = Files.list(snapshot)) {
            List<FileInfo> files = children.filter(SnapshotDirectory::belongsToStore)
                    .sorted()
                    .map(path -> new FileInfo(path, null))
                    .toList();
            return new FileListSnapshotInfo(files, termIndex(snapshot));
        }
    }

    /** Ratis leaves checksum files beside the files that it received. */
    static boolean belongsToStore(Path file) {
        return !name(file).endsWith(".md5") && !name(file).equals("LOCK");
    }

    private static TermIndex termIndex(Path snapshot) {
        Matcher matcher = NAME.matcher(name(snapshot));
        if (!matcher.matches()) {
            throw new IllegalArgumentException(snapshot + " is not a snapshot");
        }
        return TermIndex.valueOf(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
    }

    private static String name(Path path) {
        return Objects.requireNonNull(path.getFileName()).toString();
    }
}
