package dev.minos.kv.raft.internal.storage;

import dev.minos.kv.store.Position;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Entries that a member has where a snapshot has others. Who led and was cut off keeps what it never could commit. When it is
 * then sent a snapshot that ends amid these entries, Ratis leaves those that the snapshot covers in the log, where Raft
 * discards them all (§7). This member does not apply them; but once it leads, it would send them to others as if they were
 * committed ({@code docs/findings/README.md}).
 *
 * <p>Ratis deletes whole files only. So they go when the log has gone on behind the snapshot, which ends their file; until
 * then, whoever lacks them is sent the snapshot. Any thread.
 */
public final class OvertakenEntries {
    private volatile @Nullable TermIndex snapshot;

    /** The log may have others up to here than the snapshot; what was known before is over. At the start, nothing is. */
    public void covered(Position position) {
        snapshot = position.index() < 0 ? null : TermIndex.valueOf(position.term(), position.index());
    }

    /** The last entry that the snapshot has in place of those in the log; null when there is none. */
    public @Nullable TermIndex in(RaftLog log) {
        TermIndex covered = snapshot;
        TermIndex held = covered == null ? null : log.getTermIndex(covered.getIndex());
        return held == null || held.equals(covered) ? null : covered;
    }

    /** Whether it is worth looking. */
    public boolean mayBe() {
        return snapshot != null;
    }
}
