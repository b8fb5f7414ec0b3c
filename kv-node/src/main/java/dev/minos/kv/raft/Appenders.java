package dev.minos.kv.raft;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LeaderState;
import org.jspecify.annotations.Nullable;

/** The log appenders that a leader runs for nodes that are not members yet. Any thread. */
final class Appenders {
    private final Map<RaftPeerId, Staged> staged = new ConcurrentHashMap<>();

    /** @param chunks the most chunks of one snapshot transfer that the appender has sent */
    record Staged(LeaderState leader, NodeAppender appender, AtomicLong chunks) {
        long match() {
            return appender.getFollower().getMatchIndex();
        }

        /**
         * Ratis has no call that cancels a configuration change. It gives up on a new node that has been silent for
         * three election timeouts, but checks that only after a successful append to that node or while the leader is
         * idle. So the appender is stopped, and the check is triggered. Call it until the change has ended.
         */
        void abort() {
            appender.stopAsync();
            leader.onFollowerSuccessAppendEntries(appender.getFollower());
        }
    }

    void add(Staged one) {
        staged.put(one.appender().getFollowerId(), one);
    }

    @Nullable
    Staged of(String id) {
        return staged.get(RaftPeerId.valueOf(id));
    }

    void remove(String id) {
        staged.remove(RaftPeerId.valueOf(id));
    }
}
