package dev.minos.kv.raft.internal.transport;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Refuses pre-votes while this node stops. If its successor's first heartbeats are late, it would help another member
 * to depose that. The election of a hand-over has no pre-vote.
 */
public record Abstention(AtomicBoolean isStopping) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new RefusingListener<>(
                call,
                next.startCall(call, headers),
                message -> message instanceof RequestVoteRequestProto vote && vote.getPreVote() && isStopping.get()
                        ? Status.FAILED_PRECONDITION.withDescription("this node is stopping")
                        : null);
    }
}
