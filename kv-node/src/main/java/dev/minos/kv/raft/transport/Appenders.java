package dev.minos.kv.raft.transport;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/** The log appenders that a leader runs for nodes that are not members yet. Any thread. */
public final class Appenders {
    private final Map<RaftPeerId, NodeAppender> staged = new ConcurrentHashMap<>();

    void add(NodeAppender appender) {
        staged.put(appender.getFollowerId(), appender);
    }

    public @Nullable NodeAppender of(String id) {
        return staged.get(RaftPeerId.valueOf(id));
    }

    public void remove(String id) {
        staged.remove(RaftPeerId.valueOf(id));
    }
}
