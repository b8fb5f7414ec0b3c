package dev.minos.kv.raft.internal.transport;

import dev.minos.kv.raft.internal.storage.SnapshotDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What must be seen to when a leader sends a snapshot. When its first piece has been taken, those of others that had begun
 * are deleted ({@link SnapshotDirectory#forgetUnfinished}); this needs the turn of the group ({@link SerializingInterceptor}).
 *
 * <p>And before that this member must be able to print a configuration: with each piece, Ratis forgets the configuration, prints the one that
 * came with the piece, and takes that over. The first time, printing loads half of
 * Protobuf, up to a second on a busy machine, in which a member that was started again belongs to nothing: should it stand for
 * election then, it closes for ever ({@code docs/findings/README.md}).
 *
 * <p>A snapshot that arrives while the one before is still being loaded is refused, and the leader sends it again. Ratis
 * would pause the state machine a second time, and replace the files that it is reading.
 *
 * @param temporary where a group keeps the pieces
 * @param isLoading whether a group has received a snapshot and not loaded it yet
 */
public record BeforeSnapshots(Function<RaftGroupId, Path> temporary, Predicate<RaftGroupId> isLoading)
        implements ServerInterceptor {
    private static final Logger log = LoggerFactory.getLogger(BeforeSnapshots.class);
    private static final LogEntryProto ANY = LogEntryProto.newBuilder()
            .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                    .addPeers(RaftPeerProto.newBuilder().setAddress("127.0.0.1:1")))
            .build();

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!call.getMethodDescriptor()
                .getFullMethodName()
                .equals(RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        loadPrinter();
        ServerCall.Listener<Q> receiving = new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q message) {
                super.onMessage(message);
                if (message instanceof InstallSnapshotRequestProto install
                        && install.hasSnapshotChunk()
                        && install.getSnapshotChunk().getRequestIndex() == 0) {
                    begun(install);
                }
            }
        };
        return new RefusingListener<>(
                call,
                receiving,
                message -> message instanceof InstallSnapshotRequestProto install && isLoading.test(group(install))
                        ? Status.ABORTED.withDescription("the previous snapshot is still being loaded")
                        : null);
    }

    private static RaftGroupId group(InstallSnapshotRequestProto request) {
        return ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
    }

    private void begun(InstallSnapshotRequestProto first) {
        try {
            SnapshotDirectory.forgetUnfinished(
                    temporary.apply(group(first)), first.getSnapshotChunk().getRequestId());
        } catch (IOException e) {
            log.warn("could not delete the chunks of an older snapshot", e);
        }
    }

    static void loadPrinter() {
        ProtoUtils.shortDebugString(ANY);
    }
}
