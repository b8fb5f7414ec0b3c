package dev.minos.kv.raft.transport;

import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Refuses what is meant for another member. A cluster goes on writing to the address of a member that is gone, and whoever has
 * the address now may be a member under a new id, or of another cluster. Ratis looks at the group only, which many clusters
 * have in common: it would count one answer for two members, or put the other cluster's data in place of its own.
 *
 * @param self who this is
 */
public record RecipientCheck(Supplier<RaftPeerId> self) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new RefusingListener<>(call, next.startCall(call, headers), message -> {
            RaftRpcRequestProto request = SerializingInterceptor.request(message);
            return request == null || isMeant(request.getReplyId())
                    ? null
                    : Status.FAILED_PRECONDITION.withDescription("this is " + self.get());
        });
    }

    private boolean isMeant(ByteString member) {
        return member.isEmpty() || member.equals(self.get().toByteString());
    }
}
