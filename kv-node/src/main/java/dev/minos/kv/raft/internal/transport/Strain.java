package dev.minos.kv.raft.internal.transport;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ProtoUtils;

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

    /** Marks the replies of a server's groups. */
    public record Marking(Observers observers) implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            ServerCall<Q, A> marking = new SimpleForwardingServerCall<>(call) {
                @Override
                @SuppressWarnings("unchecked") // The message keeps its class.
                public void sendMessage(A message) {
                    super.sendMessage(
                            message instanceof AppendEntriesReplyProto reply
                                    ? (A) of(reply).mark(reply)
                                    : message);
                }
            };
            return next.startCall(marking, headers);
        }

        private Strain of(AppendEntriesReplyProto reply) {
            return observers
                    .of(ProtoUtils.toRaftGroupId(reply.getServerReply().getRaftGroupId()))
                    .strain();
        }
    }
}
