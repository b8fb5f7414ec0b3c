package dev.minos.kv.raft.transport;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;

/** Refuses entries, but no heartbeats, while a group's {@code Backlog} is full. The leader sends them again. */
public record BacklogCheck(Observers observers) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new RefusingListener<>(
                call,
                next.startCall(call, headers),
                message -> isRefused(message)
                        ? Status.FAILED_PRECONDITION.withDescription(
                                "this node must apply its log before it takes more")
                        : null);
    }

    private boolean isRefused(Object message) {
        return message instanceof AppendEntriesRequestProto append
                && append.getEntriesCount() > 0
                && observers.isBacklogFull(
                        ProtoUtils.toRaftGroupId(append.getServerRequest().getRaftGroupId()));
    }
}
