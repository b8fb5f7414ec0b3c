package dev.minos.kv.raft.read;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Sends the commit index to a follower whose read waits for it. A heartbeat commits only what that follower has
 * acknowledged, so the notice may have to wait. Any thread.
 */
final class CommitNotices {
    private final Map<RaftPeerId, Long> awaited = new ConcurrentHashMap<>();

    void request(LogAppender appender, long index) {
        awaited.merge(appender.getFollowerId(), index, Math::max);
        sendIfDue(appender);
    }

    /** Also to be called after each reply. At most one heartbeat is sent for a request. */
    void sendIfDue(LogAppender appender) {
        Long index = awaited.isEmpty() ? null : awaited.get(appender.getFollowerId());
        if (index == null) {
            return;
        }
        FollowerInfo follower = appender.getFollower();
        if (follower.getCommitIndex() >= index) {
            awaited.remove(appender.getFollowerId(), index);
        } else if (follower.getMatchIndex() >= index && awaited.remove(appender.getFollowerId(), index)) {
            appender.triggerHeartbeat();
        }
    }
}
