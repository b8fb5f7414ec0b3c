package dev.minos.kv.raft.transport;

import dev.minos.kv.store.Position;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Compares a leader's request with what this replica has committed. No two members commit different entries, and a current
 * leader has every committed entry (Raft §5.4), unless a majority has forgotten some. Ratis would then keep both histories, and
 * serve from either.
 *
 * <p>A leader that merely lacks entries is found too: its first entry is then at a committed index, with another term or author.
 *
 * @param committed the newest position that the replica has applied, also before its last start
 * @param term the replica's current term
 */
record Contradictions(RaftLog log, Position committed, long term) {
    /** What a message contradicts, in a few words; null if nothing. */
    @Nullable
    String in(Object message) {
        if (message instanceof InstallSnapshotRequestProto install && install.hasSnapshotChunk()) {
            TermIndexProto last = install.getSnapshotChunk().getTermIndex();
            return differs(last.getTerm(), last.getIndex()) ? entries() : null;
        }
        return message instanceof AppendEntriesRequestProto append ? inAppend(append) : null;
    }

    private @Nullable String inAppend(AppendEntriesRequestProto request) {
        LeaderHistory theirs = LeaderHistory.in(request);
        // A deposed leader may have entries that were never committed.
        if (differs(theirs.committed().term(), theirs.committed().index())
                || (request.getLeaderTerm() >= term && entriesDiffer(request))) {
            return entries();
        }
        long end = log.getNextIndex() - 1;
        long previous = request.hasPreviousLog() ? request.getPreviousLog().getIndex() : end;
        Author last = Author.upTo(log, end);
        Author compared = previous < end ? Author.upTo(log, previous) : null;
        for (Author author : theirs.authors()) {
            if (author.contradicts(last) || author.contradicts(compared)) {
                return "this node's writes of term " + author.term() + ", which had another leader";
            }
        }
        return null;
    }

    private boolean entriesDiffer(AppendEntriesRequestProto request) {
        for (LogEntryProto entry : request.getEntriesList()) {
            if (differs(entry.getTerm(), entry.getIndex())) {
                return true;
            }
        }
        TermIndexProto previous = request.getPreviousLog();
        return request.hasPreviousLog() && differs(previous.getTerm(), previous.getIndex());
    }

    /** Whether no log can have both this entry and the committed one. Terms never decrease along a log. */
    private boolean differs(long entryTerm, long index) {
        if (index >= committed.index()) {
            return index == committed.index() ? entryTerm != committed.term() : entryTerm < committed.term();
        }
        // Up to its snapshot, the log may hold entries that were being replaced at a crash.
        boolean isLogCommitted =
                index > log.getSnapshotIndex() && log.contains(TermIndex.valueOf(committed.term(), committed.index()));
        TermIndex own = isLogCommitted ? log.getTermIndex(index) : null;
        return own == null ? entryTerm > committed.term() : entryTerm != own.getTerm();
    }

    private String entries() {
        return "the log that this node has committed up to index " + committed.index();
    }
}
