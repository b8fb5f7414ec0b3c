package dev.minos.kv.raft.transport;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The process that led in a term. Raft takes two entries with the same index and term for equal (§5.3), because a term has one
 * leader, but members that have forgotten their votes can elect a second one.
 *
 * @param process the random client id that Ratis stores with each write of that process
 */
record Author(long term, ByteString process) {
    /** How many entries of elections and membership changes are skipped to find a write. */
    private static final int MOST_SKIPPED = 16;

    /** Of the last write up to an index; null if the log has none there. */
    static @Nullable Author upTo(RaftLog log, long index) {
        try {
            for (long at = index; at >= Math.max(0, index - MOST_SKIPPED); at--) {
                LogEntryProto entry = log.get(at);
                if (entry == null) {
                    return null;
                }
                if (entry.hasStateMachineLogEntry()) {
                    return new Author(
                            entry.getTerm(), entry.getStateMachineLogEntry().getClientId());
                }
            }
            return null;
        } catch (RaftLogIOException purgedMeanwhile) {
            return null;
        }
    }

    boolean contradicts(@Nullable Author other) {
        return other != null && term == other.term && !process.equals(other.process);
    }
}
