package dev.minos.kv.internal.cluster;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a Raft request. It travels in a protobuf field that Ratis does not define, so a format 1 build ignores
 * it, and a cluster of mixed builds works.
 *
 * <p>Once the cluster has an identity, the request's group id is XORed with it as well. A receiver that does not check
 * stamps then finds no such group: a format 1 build can neither vote for nor replicate from such a cluster.
 *
 * @param cluster null while the sender knows no identity
 * @param incarnation of the sender's disk
 * @param http where clients reach the sender; empty when it has no address
 */
record Stamp(@Nullable UUID cluster, String incarnation, String http) {
    private static final int FIELD = 19_790;
    private static final int GROUP_BYTES = 16;
    private static final UnknownFieldSet CONFIRMATION = field("2");

    /** The encoded stamp of a request; null from a format 1 build. */
    static @Nullable ByteString encodedIn(RaftRpcRequestProto request) {
        List<ByteString> values = request.getUnknownFields().getField(FIELD).getLengthDelimitedList();
        return values.isEmpty() ? null : values.get(0);
    }

    /** @throws IllegalArgumentException when it is malformed. A later format may append words. */
    static Stamp decode(ByteString encoded) {
        String[] words = encoded.toStringUtf8().split(" ", -1);
        if (words.length < 3) {
            throw new IllegalArgumentException("malformed stamp");
        }
        return new Stamp(words[0].isEmpty() ? null : UUID.fromString(words[0]), words[1], words[2]);
    }

    UnknownFieldSet encode() {
        return field((cluster == null ? "" : cluster) + " " + incarnation + " " + http);
    }

    private static UnknownFieldSet field(String text) {
        UnknownFieldSet.Field value = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(text))
                .build();
        return UnknownFieldSet.newBuilder().addField(FIELD, value).build();
    }

    /** Masks a plain group id, and unmasks a masked one. */
    RaftGroupIdProto toggleMask(RaftGroupIdProto group) {
        if (cluster == null || group.getId().size() != GROUP_BYTES) {
            return group;
        }
        ByteBuffer id = group.getId().asReadOnlyByteBuffer();
        ByteBuffer toggled = ByteBuffer.allocate(GROUP_BYTES)
                .putLong(id.getLong() ^ cluster.getMostSignificantBits())
                .putLong(id.getLong() ^ cluster.getLeastSignificantBits());
        return RaftGroupIdProto.newBuilder()
                .setId(ByteString.copyFrom(toggled.array()))
                .build();
    }

    /** Marks a reply as that of a format 2 build. */
    static AppendEntriesReplyProto confirm(AppendEntriesReplyProto reply) {
        return reply.toBuilder().setUnknownFields(CONFIRMATION).build();
    }

    static boolean isConfirmed(AppendEntriesReplyProto reply) {
        return reply.getUnknownFields().hasField(FIELD);
    }
}
