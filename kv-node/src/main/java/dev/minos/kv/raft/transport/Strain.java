package dev.minos.kv.raft.transport;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * Which members of a group are short of CPU time. To a leader that is, all followers look slow, so they say it themselves, in
 * a field of their replies that Ratis and older builds ignore. Any thread.
 */
public final class Strain {
    private static final int FIELD = 19_791;
    private static final UnknownFieldSet MARK =
            UnknownFieldSet.newBuilder().mergeVarintField(FIELD, 1).build();

    private final Map<String, Boolean> followers = new ConcurrentHashMap<>();
    private volatile boolean own;

    public void report(boolean isStrained) {
        own = isStrained;
    }

    public boolean isReportedBy(String follower) {
        return followers.getOrDefault(follower, false);
    }

    public AppendEntriesReplyProto mark(AppendEntriesReplyProto reply) {
        return own
                ? reply.toBuilder()
                        .setServerReply(reply.getServerReply().toBuilder().setUnknownFields(MARK))
                        .build()
                : reply;
    }

    public void replied(String follower, AppendEntriesReplyProto reply) {
        followers.put(follower, reply.getServerReply().getUnknownFields().hasField(FIELD));
    }
}
