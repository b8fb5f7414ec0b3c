package dev.minos.kv.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.util.ProtoUtils;

/**
 * Ratis' gRPC transport with a {@link Stamp} on each request. Ratis' log appender streams past this interface to
 * {@link #grpc}, so it stamps its requests itself. Any thread.
 */
public record StampingRpc(
        GrpcServices grpc, ClusterIdentity identity, ClusterCheck.Members members, Elections elections)
        implements GrpcServices, RaftServerAsynchronousProtocol {
    /** Sees the requests that can elect a leader before they are sent. */
    public interface Elections {
        /** Returns the request to send, once it may be sent. */
        RequestVoteRequestProto campaigning(RequestVoteRequestProto request) throws IOException;

        void handingOver(StartLeaderElectionRequestProto request);
    }

    private <Q> Q stamped(Q request) {
        RaftRpcRequestProto header = Objects.requireNonNull(Envelopes.header(request));
        RaftPeer recipient = members.find(
                ProtoUtils.toRaftGroupId(header.getRaftGroupId()), RaftPeerId.valueOf(header.getReplyId()));
        return Envelopes.stamped(request, identity, recipient);
    }

    /** Ratis would close the group at any leader's order to shut down, even while this node joins. */
    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return askForVote(elections.campaigning(request)).toBuilder()
                .clearShouldShutdown()
                .build();
    }

    /** Returns the reply as it is. */
    public RequestVoteReplyProto askForVote(RequestVoteRequestProto request) throws IOException {
        return grpc.requestVote(stamped(request));
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return grpc.appendEntries(stamped(request));
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return grpc.installSnapshot(stamped(request));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        elections.handingOver(request);
        return grpc.startLeaderElection(stamped(request));
    }

    @Override
    public RaftServerAsynchronousProtocol async() {
        return this;
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto request)
            throws IOException {
        return grpc.async().appendEntriesAsync(stamped(request));
    }

    @Override
    public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) throws IOException {
        return grpc.async().readIndexAsync(stamped(request));
    }

    @Override
    public void start() throws IOException {
        grpc.start();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return grpc.getInetSocketAddress();
    }

    @Override
    public RpcType getRpcType() {
        return grpc.getRpcType();
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        grpc.addRaftPeers(peers);
    }

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {
        grpc.handleException(peer, failure, reconnect);
    }

    @Override
    public void notifyNotLeader(RaftGroupId group) {
        grpc.notifyNotLeader(group);
    }

    @Override
    public void close() throws IOException {
        grpc.close();
    }
}
