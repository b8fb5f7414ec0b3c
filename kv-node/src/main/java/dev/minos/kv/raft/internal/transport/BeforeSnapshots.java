package dev.minos.kv.raft.internal.transport;

import dev.minos.kv.raft.internal.storage.SnapshotDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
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
import org.jspecify.annotations.Nullable;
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
 * <p>Only the transfer that began last may go on. Ratis has one count of chunks for all transfers of a group, so it would take a
 * late chunk of an earlier one whose number fits, and could install a snapshot that lacks files.
 */
public final class BeforeSnapshots implements ServerInterceptor {
    private static final Logger log = LoggerFactory.getLogger(BeforeSnapshots.class);
    private static final LogEntryProto ANY = LogEntryProto.newBuilder()
            .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                    .addPeers(RaftPeerProto.newBuilder().setAddress("127.0.0.1:1")))
            .build();

    private final Function<RaftGroupId, Path> temporary;
    private final Predicate<RaftGroupId> isLoading;
    /** The request id of the transfer that began last. */
    private final Map<RaftGroupId, String> latest = new ConcurrentHashMap<>();

    /**
     * @param temporary where a group keeps the pieces
     * @param isLoading whether a group has received a snapshot and not loaded it yet
     */
    public BeforeSnapshots(Function<RaftGroupId, Path> temporary, Predicate<RaftGroupId> isLoading) {
        this.temporary = temporary;
        this.isLoading = isLoading;
    }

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
                message -> message instanceof InstallSnapshotRequestProto install ? objection(install) : null);
    }

    private @Nullable Status objection(InstallSnapshotRequestProto request) {
        RaftGroupId group = group(request);
        if (isLoading.test(group)) {
            return Status.ABORTED.withDescription("the previous snapshot is still being loaded");
        }
        SnapshotChunkProto chunk = request.getSnapshotChunk();
        return chunk.getRequestIndex() == 0 || chunk.getRequestId().equals(latest.get(group))
                ? null
                : Status.ABORTED.withDescription("another transfer of a snapshot has begun");
    }

    private static RaftGroupId group(InstallSnapshotRequestProto request) {
        return ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
    }

    private void begun(InstallSnapshotRequestProto first) {
        String requestId = first.getSnapshotChunk().getRequestId();
        latest.put(group(first), requestId);
        try {
            SnapshotDirectory.forgetUnfinished(temporary.apply(group(first)), requestId);
        } catch (IOException e) {
            log.warn("could not delete the chunks of an older snapshot", e);
        }
    }

    static void loadPrinter() {
        ProtoUtils.shortDebugString(ANY);
    }
}
