package dev.minos.kv.raft.internal.transport;

import dev.minos.kv.internal.support.Daemons;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;

/**
 * Holds an acknowledgement back until everything that it acknowledges is on this member's disk. Where a leader sends entries a
 * second time while the first copy is being written, Ratis finds them in its log and acknowledges them at once.
 *
 * @param logs of the groups of this member
 */
public record FlushBeforeAck(Function<RaftGroupId, RaftLog> logs) implements ServerInterceptor {
    /** One thread of their own: on a small machine the JDK would start another one for each look. */
    private static final Executor SOON = CompletableFuture.delayedExecutor(
            1, TimeUnit.MILLISECONDS, Executors.newSingleThreadExecutor(Daemons.named("minos-replies")));

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return next.startCall(new Holding<>(call), headers);
    }

    /** Other replies, those to heartbeats among them, may pass one that is held back: the leader knows them by their numbers. */
    private final class Holding<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private boolean closed;

        Holding(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public void sendMessage(A message) {
            if (!(message instanceof AppendEntriesReplyProto reply)
                    || reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS
                    || reply.getMatchIndex() < 0) {
                send(message);
                return;
            }
            RaftLog log =
                    logs.apply(ProtoUtils.toRaftGroupId(reply.getServerReply().getRaftGroupId()));
            sendWhenSynced(message, reply.getMatchIndex(), log);
        }

        private void sendWhenSynced(A message, long last, RaftLog log) {
            if (log.getFlushIndex() >= last) {
                send(message);
            } else if (!isCancelled() && log.getNextIndex() > last) {
                SOON.execute(() -> sendWhenSynced(message, last, log));
            }
        }

        /** gRPC takes one at a time. */
        private synchronized void send(A message) {
            if (!closed) {
                super.sendMessage(message);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            closed = true;
            super.close(status, trailers);
        }
    }
}
