package dev.minos.kv.raft.transport;

import dev.minos.kv.cluster.Envelopes;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Lets one message at a time into a group. Ratis looks at the term of new entries, lets go of its lock, waits perhaps for an
 * election of its own to end, and only then writes them. A vote that this member gives in between can elect a leader that
 * lacks the entries which it goes on to acknowledge (Raft §5.4).
 *
 * @param turns whose turn it is, by group; who campaigns takes it, too
 */
public record SerializingInterceptor(Function<RaftGroupId, Lock> turns) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private @Nullable Lock turn;

            @Override
            public void onMessage(Q message) {
                // The last chunk of a snapshot takes the turn itself, once the files are verified.
                RaftRpcRequestProto request = message instanceof InstallSnapshotRequestProto ? null : request(message);
                turn = request == null ? null : turns.apply(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
                inTurn(() -> super.onMessage(message));
            }

            /** A request that is the only one of its call is handled here. */
            @Override
            public void onHalfClose() {
                inTurn(super::onHalfClose);
            }

            private void inTurn(Runnable task) {
                Lock lock = turn;
                if (lock == null) {
                    task.run();
                    return;
                }
                lock.lock();
                try {
                    task.run();
                } finally {
                    lock.unlock();
                }
            }
        };
    }

    /** Of messages that change a term, a vote or the log; null for others. */
    static @Nullable RaftRpcRequestProto request(Object message) {
        return message instanceof ReadIndexRequestProto ? null : Envelopes.header(message);
    }
}
