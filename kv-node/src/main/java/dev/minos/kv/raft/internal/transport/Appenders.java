package dev.minos.kv.raft.internal.transport;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LeaderState;
import org.jspecify.annotations.Nullable;

/** The log appenders that a leader runs for nodes that are not members yet. Any thread. */
public final class Appenders {
    private final Map<RaftPeerId, Staged> staged = new ConcurrentHashMap<>();

    /** @param chunks the most chunks of one snapshot transfer that the appender has sent */
    public record Staged(LeaderState leader, NodeAppender appender, AtomicLong chunks) {
        public long match() {
            return appender.getFollower().getMatchIndex();
        }

        /**
         * Ratis has no call that cancels a configuration change. It gives up on a new node that has been silent for
         * three election timeouts, but checks that only after a successful append to that node or while the leader is
         * idle. So the appender is stopped, and the check is triggered. Call it until the change has ended.
         */
        public void abort() {
            appender.stopAsync();
            leader.onFollowerSuccessAppendEntries(appender.getFollower());
        }
    }

    void add(Staged one) {
        staged.put(one.appender().getFollowerId(), one);
    }

    public @Nullable Staged of(String id) {
        return staged.get(RaftPeerId.valueOf(id));
    }

    public void remove(String id) {
        staged.remove(RaftPeerId.valueOf(id));
    }
}
