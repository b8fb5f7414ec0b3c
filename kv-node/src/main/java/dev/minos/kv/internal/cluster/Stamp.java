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
 * stamps then finds no such group: a format 1 build can neither vote for nor replicate from such a cluster. Once the
 * cluster uses format 3, a constant is XORed in too, which shuts out builds of format 2 in the same way.
 *
 * @param cluster null while the sender knows no identity
 * @param incarnation of the sender's disk
 * @param http where clients reach the sender; empty when it has no address
 * @param format the newest that the sender's build supports
 * @param usesFormat3 whether the sender knows that its cluster has begun to use format 3
 */
record Stamp(@Nullable UUID cluster, String incarnation, String http, int format, boolean usesFormat3) {
    private static final int FIELD = 19_790;
    private static final int GROUP_BYTES = 16;
    private static final long FORMAT_3_MASK = 0x6d696e6f732d7633L;
    private static final String IN_USE = "used";
    private static final UnknownFieldSet SUPPORTED = field("3");
    private static final UnknownFieldSet USED = field("3 " + IN_USE);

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
        return new Stamp(
                words[0].isEmpty() ? null : UUID.fromString(words[0]),
                words[1],
                words[2],
                words.length > 3 ? Integer.parseInt(words[3]) : 2,
                words.length > 4 && words[4].equals(IN_USE));
    }

    UnknownFieldSet encode() {
        return field((cluster == null ? "" : cluster) + " " + incarnation + " " + http + " " + format
                + (usesFormat3 ? " " + IN_USE : ""));
    }

    private static UnknownFieldSet field(String text) {
        UnknownFieldSet.Field value = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(text))
                .build();
        return UnknownFieldSet.newBuilder().addField(FIELD, value).build();
    }

    /** Masks a plain group id, and unmasks a masked one. */
    RaftGroupIdProto toggleMask(RaftGroupIdProto group) {
        if ((cluster == null && !usesFormat3) || group.getId().size() != GROUP_BYTES) {
            return group;
        }
        ByteBuffer id = group.getId().asReadOnlyByteBuffer();
        UUID mask = cluster == null ? new UUID(0, 0) : cluster;
        ByteBuffer toggled = ByteBuffer.allocate(GROUP_BYTES)
                .putLong(id.getLong() ^ mask.getMostSignificantBits() ^ (usesFormat3 ? FORMAT_3_MASK : 0))
                .putLong(id.getLong() ^ mask.getLeastSignificantBits());
        return RaftGroupIdProto.newBuilder()
                .setId(ByteString.copyFrom(toggled.array()))
                .build();
    }

    /** Marks a reply with the format of this build, and with whether the cluster uses it. */
    static AppendEntriesReplyProto confirm(AppendEntriesReplyProto reply, boolean usesFormat3) {
        return reply.toBuilder()
                .setUnknownFields(usesFormat3 ? USED : SUPPORTED)
                .build();
    }

    /** The format that a reply confirms; 1 if it has no mark. A format 2 build marks none once there is an identity. */
    static int confirmedFormat(AppendEntriesReplyProto reply) {
        String mark = mark(reply);
        return mark.isEmpty() ? 1 : mark.equals("2") ? 2 : 3;
    }

    static boolean confirmsUse(AppendEntriesReplyProto reply) {
        return mark(reply).endsWith(IN_USE);
    }

    private static String mark(AppendEntriesReplyProto reply) {
        List<ByteString> values = reply.getUnknownFields().getField(FIELD).getLengthDelimitedList();
        return values.isEmpty() ? "" : values.get(0).toStringUtf8();
    }
}
