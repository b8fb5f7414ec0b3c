package dev.minos.kv.raft.internal.transport;

import dev.minos.kv.raft.internal.read.ReadIndex;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;

/** The leader's state as Ratis made it; only replies are looked at, after Ratis has handled them. */
record ObservedLeader(LeaderState leader, ReadIndex index, Consumer<AppendEntriesReplyProto> replies)
        implements LeaderState {

    @Override
    public void restart(LogAppender appender) {
        leader.restart(appender);
    }

    @Override
    public AppendEntriesRequestProto newAppendEntriesRequestProto(
            FollowerInfo follower, List<LogEntryProto> entries, TermIndex previous, long callId) {
        return leader.newAppendEntriesRequestProto(follower, entries, previous, callId);
    }

    @Override
    public void checkHealth(FollowerInfo follower) {
        leader.checkHealth(follower);
    }

    @Override
    public boolean onFollowerTerm(FollowerInfo follower, long followerTerm) {
        return leader.onFollowerTerm(follower, followerTerm);
    }

    @Override
    public void onFollowerCommitIndex(FollowerInfo follower, long commitIndex) {
        leader.onFollowerCommitIndex(follower, commitIndex);
    }

    @Override
    public void onFollowerSuccessAppendEntries(FollowerInfo follower) {
        leader.onFollowerSuccessAppendEntries(follower);
    }

    @Override
    public boolean isFollowerBootstrapping(FollowerInfo follower) {
        return leader.isFollowerBootstrapping(follower);
    }

    @Override
    public void onAppendEntriesReply(LogAppender appender, AppendEntriesReplyProto reply) {
        leader.onAppendEntriesReply(appender, reply);
        replies.accept(reply);
        believe(appender.getFollower(), reply);
        index.replied(appender, reply);
    }

    /**
     * When the reply to some entries was lost, the follower has them, and refuses them the second time. Ratis then sends
     * what comes next, but does not note that the follower has what it refused: until somebody writes again it takes a
     * new member for empty and does not let it in. What a follower calls committed it has on its disk, and so has any
     * leader of its term or a later one (Raft §5.4). Only a refusal says that safely: it reads what is committed before
     * the follower recognises this leader, other replies after that, when a later leader may have spoken, too.
     */
    private void believe(FollowerInfo follower, AppendEntriesReplyProto reply) {
        if (reply.getResult() == AppendEntriesReplyProto.AppendResult.INCONSISTENCY
                && follower.updateMatchIndex(reply.getFollowerCommit())) {
            leader.onFollowerSuccessAppendEntries(follower);
        }
    }
}
