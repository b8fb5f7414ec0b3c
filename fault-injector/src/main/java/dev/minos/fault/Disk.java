package dev.minos.fault;

import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.support.DiskSteps;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A disk with fault injection under one node's directory. It tracks which bytes and names have been made durable
 * (fsync), and so what a power failure loses. Safe for use by many threads.
 */
public interface Disk extends AutoCloseable {

    /**
     * The data that a power failure lost.
     *
     * @param torn a description of the write that was left partly done; null if there is none
     * @param isTornInsideSector whether that write left a sector half overwritten
     */
    record Loss(
            int files, int pages, int directories, @Nullable String torn, boolean isTornInsideSector) {
        @Override
        public String toString() {
            String lost = files == 0 && directories == 0
                    ? "no unsynced data"
                    : "lost " + count(pages, "unsynced page", "unsynced pages") + " of " + count(files, "file", "files")
                            + (directories == 0
                                    ? ""
                                    : ", and unsynced entries of " + count(directories, "directory", "directories"));
            return torn == null ? lost : "torn: " + torn + "; " + lost;
        }

        private static String count(int number, String singular, String plural) {
            return number + " " + (number == 1 ? singular : plural);
        }
    }

    /**
     * The results of a probing write, read and fsync, each 0 or an errno (man 3 errno), and how long the fsync took.
     */
    record Look(int write, int read, int fsync, Duration fsyncTook) {}

    /** Is notified of a node's file operations, on the disk's own thread. */
    interface Observer {
        /**
         * Reports that a file or directory has been created, renamed or deleted, or is about to be synced.
         *
         * @param operation {@code create}, {@code rename}, {@code delete} or {@code fsync}
         * @param path the path below the node's directory; for a rename, the new path
         * @return whether the node must still wait for the operation, which it does for at most half a second
         */
        BooleanSupplier sees(String operation, String path);
    }

    /** Replaces the observer; null removes it. Returns false if this disk cannot report operations. */
    default boolean observe(@Nullable Observer observer) {
        return false;
    }

    /** Returns the node's steps on this disk, or null if the disk cannot report them. Not API. */
    default @Nullable DiskSteps steps() {
        return null;
    }

    /** Returns why a node's sync(2) and syncfs(2) do not make its data durable, as a clause; null if they do. */
    default @Nullable String syncObstacle() {
        return "Minos intercepts them only on its own machine";
    }

    /** Returns the calls that have failed only because this disk lacks them, separated by commas; empty if none has. */
    default String unsupportedCalls() throws IOException {
        return "";
    }

    /** Returns the directory as the node sees it. */
    Path directory();

    /** Applies the fault to every request from now on. */
    void impose(DiskTrouble trouble) throws IOException;

    void lift(DiskTrouble trouble) throws IOException;

    Collection<DiskTrouble> troubles();

    /** Probes a file that no node sees and to which every fault applies. */
    Look look() throws IOException;

    /** Simulates a power failure: unsynced data is lost, including the page cache. No process may be using the disk. */
    Loss powerFailure() throws IOException;

    /**
     * Returns whether the node has written anything to this disk. A node whose data lies elsewhere loses nothing here.
     */
    boolean isUsed() throws IOException;

    /**
     * Blocks every fsync from now on, until its process is killed or the power fails. Waits for a blocked fsync that
     * has data to write to a file whose path matches the glob, and returns false if none came.
     */
    boolean holdFsync(String glob, Duration patience) throws IOException;

    /**
     * Blocks fsyncs as {@link #holdFsync} does, but for a disk that overwrites a sector atomically: the data must be an
     * append or span sectors, and {@link #tornPowerFailure} then leaves no sector half overwritten.
     */
    boolean holdFsyncOfSectors(String glob, Duration patience) throws IOException;

    /**
     * Simulates a power failure during the blocked fsync: a part of the unsynced data, chosen by the seed, reaches the
     * disk, and one page is half written.
     */
    Loss tornPowerFailure(long seed) throws IOException;

    /** Lets blocked fsyncs complete normally. */
    void releaseFsync() throws IOException;

    /** Makes everything durable. */
    void sync() throws IOException;

    /**
     * Returns whether the path that the node uses now shows only durable names and sizes, and in a sample of files,
     * data.
     */
    boolean showsOnlyWhatIsDurable() throws IOException;

    /** Returns how many requests, other than those of {@link #look}, such a fault has affected so far. */
    long met(DiskTrouble trouble) throws IOException;

    /** Returns the requests and responses so far, as text. */
    String counters() throws IOException;

    /** Closes the disk; the content that processes saw remains in the directory as ordinary files. */
    @Override
    void close() throws IOException;
}
