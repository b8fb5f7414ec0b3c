package dev.minos.kv.cluster;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A member is an id and a disk, as in Kafka's KIP-853. The Raft configuration has the incarnation of each member's disk in
 * its otherwise unused client address, and each request names the disk that it is meant for. Another disk refuses it, so it
 * can neither vote nor acknowledge under that id.
 *
 * <p>The sender's disk needs no check. To Raft, a replaced disk is a removed member, whose log is too short to win an election.
 */
public final class Disks {
    private static final int RECIPIENT_FIELD = 19_792;

    private Disks() {}

    /** Null until it is recorded: for a founder that has not run yet, and for a member that an older build added. */
    public static @Nullable String of(@Nullable RaftPeer member) {
        String disk = member == null ? null : member.getClientAddress();
        return disk == null || disk.isEmpty() ? null : disk;
    }

    /** The voter or learner with an id; null if there is none. */
    public static @Nullable RaftPeer member(RaftConfiguration members, RaftPeerId id) {
        return members.getPeer(id, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
    }

    /** Whether a disk may act as this member. */
    public static boolean allows(@Nullable RaftPeer member, @Nullable String disk) {
        String recorded = of(member);
        return recorded == null || disk == null || recorded.equals(disk);
    }

    public static RaftPeer with(RaftPeer member, @Nullable String disk) {
        return RaftPeer.newBuilder(member).setClientAddress(disk).build();
    }

    /** Names the recipient's disk in a request, if it is recorded. */
    public static RaftRpcRequestProto addressed(RaftRpcRequestProto header, @Nullable RaftPeer recipient) {
        String disk = of(recipient);
        return disk == null
                ? header
                : header.toBuilder()
                        .mergeUnknownFields(Envelopes.field(RECIPIENT_FIELD, ByteString.copyFromUtf8(disk)))
                        .build();
    }

    /** The disk that a request is meant for; null if it names none. */
    public static @Nullable String recipient(RaftRpcRequestProto header) {
        ByteString disk = Envelopes.fieldIn(header, RECIPIENT_FIELD);
        return disk == null ? null : disk.toStringUtf8();
    }

    /** The disk that sent a request; null from a format 1 build. */
    public static @Nullable String sender(RaftRpcRequestProto header) {
        ByteString stamp = Stamp.encodedIn(header);
        return stamp == null ? null : Stamp.decode(stamp).incarnation();
    }
}
