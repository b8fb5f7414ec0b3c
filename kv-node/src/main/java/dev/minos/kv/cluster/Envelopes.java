package dev.minos.kv.cluster;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/** Reads and replaces the header that each of the five requests between Raft servers has. */
public final class Envelopes {
    private static final int LEADER_FIELD = 19_794;

    private Envelopes() {}

    /** The header of a request from this node to a peer, without a stamp. */
    public static RaftRpcRequestProto.Builder header(RaftServer.Division from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.getId().toByteString())
                .setReplyId(to.toByteString())
                .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(from.getMemberId().getGroupId()));
    }

    /** The header of the reply to a request. */
    public static RaftRpcReplyProto.Builder reply(RaftRpcRequestProto request, boolean isSuccess) {
        return RaftRpcReplyProto.newBuilder()
                .setRequestorId(request.getRequestorId())
                .setReplyId(request.getReplyId())
                .setRaftGroupId(request.getRaftGroupId())
                .setCallId(request.getCallId())
                .setSuccess(isSuccess);
    }

    public static RequestVoteReplyProto namingLeader(RequestVoteReplyProto.Builder reply, RaftPeer leader) {
        return reply.setUnknownFields(
                        field(LEADER_FIELD, leader.getRaftPeerProto().toByteString()))
                .build();
    }

    /** Null if the voter knows no leader, or runs a build before 0.8.0. */
    public static @Nullable RaftPeer leaderIn(RequestVoteReplyProto reply) {
        ByteString leader = fieldIn(reply, LEADER_FIELD);
        try {
            return leader == null ? null : ProtoUtils.toRaftPeer(RaftPeerProto.parseFrom(leader));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("a reply names a malformed leader", e);
        }
    }

    /** A copy of a request with this node's stamp, for the disk of a member if that is known. */
    public static <Q> Q stamped(Q request, ClusterIdentity identity, @Nullable RaftPeer recipient) {
        RaftRpcRequestProto header = header(request);
        if (header == null) {
            throw new IllegalArgumentException("not a request between Raft servers: " + request.getClass());
        }
        return withHeader(request, Disks.addressed(identity.stamp(header), recipient));
    }

    /** A field that Ratis does not define. Protobuf carries it along, and builds that do not know it ignore it. */
    public static UnknownFieldSet field(int number, ByteString value) {
        return UnknownFieldSet.newBuilder()
                .mergeLengthDelimitedField(number, value)
                .build();
    }

    /** The value of such a field; null if the message lacks it. */
    public static @Nullable ByteString fieldIn(Message message, int number) {
        List<ByteString> values = message.getUnknownFields().getField(number).getLengthDelimitedList();
        return values.isEmpty() ? null : values.get(0);
    }

    /** Null for any other message. */
    public static @Nullable RaftRpcRequestProto header(Object message) {
        if (message instanceof AppendEntriesRequestProto append) {
            return append.getServerRequest();
        }
        if (message instanceof RequestVoteRequestProto vote) {
            return vote.getServerRequest();
        }
        if (message instanceof InstallSnapshotRequestProto install) {
            return install.getServerRequest();
        }
        if (message instanceof StartLeaderElectionRequestProto start) {
            return start.getServerRequest();
        }
        return message instanceof ReadIndexRequestProto read ? read.getServerRequest() : null;
    }

    @SuppressWarnings("unchecked") // Each branch builds a message of the class that it was given.
    static <Q> Q withHeader(Q message, RaftRpcRequestProto header) {
        if (message instanceof AppendEntriesRequestProto append) {
            return (Q) append.toBuilder().setServerRequest(header).build();
        }
        if (message instanceof RequestVoteRequestProto vote) {
            return (Q) vote.toBuilder().setServerRequest(header).build();
        }
        if (message instanceof InstallSnapshotRequestProto install) {
            return (Q) install.toBuilder().setServerRequest(header).build();
        }
        if (message instanceof StartLeaderElectionRequestProto start) {
            return (Q) start.toBuilder().setServerRequest(header).build();
        }
        return (Q) ((ReadIndexRequestProto) message)
                .toBuilder().setServerRequest(header).build();
    }
}
