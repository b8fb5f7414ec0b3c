package dev.minos.kv.raft.storage;

import dev.minos.kv.store.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When a group takes a snapshot, and how much of its log it then needs. Ratis reads the whole log when it starts, and
 * counts only entries, which may have a hundred bytes or a megabyte. So a snapshot is taken after a number of entries
 * <em>or</em> of bytes; two are kept, and the log behind the older one. That is what a member that was away can catch up
 * by, and what the store can be made anew from, should it be unusable.
 *
 * <p>A node that starts takes a snapshot of its store at once, which costs some links: Ratis applies the log from the
 * newest snapshot on, and the store is usually ahead of that. The thread that applies alone.
 */
public final class Checkpoints {
    static final long MOST_BYTES = 64L << 20;
    private static final long LEAST_BYTES = 16L << 20;
    private static final int TRANSFER_INTERVALS = 8;

    private static final Logger log = LoggerFactory.getLogger(Checkpoints.class);
    private static final long LEAST_ENTRIES = 100;
    /** A follower that lacks no more than this is not waited for. */
    private static final long NEAR_ENTRIES = 1000;
    /** Ratis keeps some 270 bytes in the heap for each entry that is in the log; a quarter of the heap is for them. */
    private static final long MOST_KEPT = Runtime.getRuntime().maxMemory() / 4 / 300;

    private final long mostKept;

    private final SnapshotDirectory snapshots;
    private final LiveStore store;
    private final Transfers transfers;
    private final long mostEntries;
    private long countedFrom;
    private long bytes;

    /** @param groups that share the heap */
    public Checkpoints(
            SnapshotDirectory snapshots, LiveStore store, Transfers transfers, long mostEntries, int groups) {
        this.snapshots = snapshots;
        this.store = store;
        this.transfers = transfers;
        this.mostKept = MOST_KEPT / groups;
        this.mostEntries = Math.min(mostEntries, mostKept / 2);
    }

    /** Opens the store of the last run, or makes it anew, before Ratis opens the log; where the log is to be applied from. */
    public Position open(RaftStorage storage, Path live) throws IOException {
        snapshots.init(storage);
        store.open(live, snapshots.latestDirectory(), snapshots.position());
        Position held = store.current().applied();
        if (held.index() > snapshots.position().index()) {
            take(held);
        }
        LogFiles.in(storage.getStorageDir().getCurrentDir().toPath()).drop(snapshots.olderIndex(), held.index());
        return held;
    }

    /** Begins to count anew: everything up to this index is in the newest snapshot. */
    public void startFrom(long index) {
        countedFrom = index;
        bytes = 0;
    }

    /** Counts an entry that has been applied. */
    public boolean isDue(long index, int size) {
        bytes += size;
        return index - countedFrom >= mostEntries || bytes >= intervalBytes();
    }

    private long intervalBytes() {
        long quota = store.current().quotaBytes();
        return quota == 0 ? MOST_BYTES : Math.max(LEAST_BYTES, Math.min(quota, MOST_BYTES));
    }

    /**
     * @param position of everything that has been applied, and nothing else
     * @return false when the snapshots must be left as they are for now
     */
    public boolean takeUnlessSending(Position position) throws IOException {
        if (awaitsTransfer(position)) {
            return false;
        }
        takeIfNewer(position);
        return true;
    }

    private boolean awaitsTransfer(Position position) {
        if (transfers.areUnderWay(position.index() - NEAR_ENTRIES)) {
            if (!isFull(position.index())) {
                return true;
            }
            log.warn("the log outgrew its share of heap or disk during a snapshot transfer; restarting the transfer");
        }
        return false;
    }

    private void takeIfNewer(Position position) throws IOException {
        if (snapshots.position().index() < position.index()) {
            take(position);
        }
    }

    /** Whether the log may not wait for a transfer any longer. A larger snapshot takes longer, so it gets more room. */
    boolean isFull(long index) {
        long excess = bytes - TRANSFER_INTERVALS * intervalBytes();
        return index - countedFrom > mostKept || (excess > 0 && excess > snapshots.latestBytes());
    }

    /** Takes one of everything that has been applied, whatever else is under way. */
    public void take(Position position) throws IOException {
        snapshots.take(position, directory -> store.checkpoint(position, directory));
        log.atInfo().addKeyValue("index", position.index()).log("snapshot taken");
    }

    /** The log up to here is not needed any more; -1 when all of it is. */
    long dispensable() throws IOException {
        return snapshots.olderIndex();
    }

    /** Takes the snapshot that is due, and purges the log. Manual snapshots may purge nothing, so they do not put this off. */
    public void shorten(Position position, RaftLog log) throws IOException {
        if (!awaitsTransfer(position)) {
            long entries = Math.min(position.index() - countedFrom, mostEntries);
            // Should it fail, the next is due as late as if it had not.
            startFrom(position.index());
            takeIfNewer(position);
            purge(log, dispensable(), entries);
        }
    }

    /**
     * Deletes whole files of a log up to an index. A few entries always stay: who lags a little needs no snapshot for it.
     *
     * @param mostEntries between two snapshots
     */
    public static CompletableFuture<Long> purge(RaftLog log, long upTo, long mostEntries) {
        return log.purge(Math.min(upTo, log.getNextIndex() - 1 - Math.min(LEAST_ENTRIES, mostEntries)));
    }

    /** Deletes the files of the log before a snapshot, except for the newest that fit into these bytes. Any thread. */
    public static void purgeAllBut(long keptBytes, RaftServer.Division division, Position snapshot) throws IOException {
        Path current = division.getRaftStorage().getStorageDir().getCurrentDir().toPath();
        long upTo = LogFiles.in(current).lastIndexBeyond(keptBytes);
        division.getRaftLog().purge(Math.min(upTo, snapshot.index() - 1));
    }
}
