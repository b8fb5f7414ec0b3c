package dev.minos.kv.cluster;

import java.nio.ByteBuffer;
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
 * cluster uses format 3 or later, that number is XORed in too, which shuts out older builds in the same way.
 *
 * @param cluster null while the sender knows no identity
 * @param incarnation of the sender's disk
 * @param http where clients reach the sender; empty when it has no address
 * @param format the newest that the sender's build supports
 * @param used the newest format from 3 on that the sender knows its cluster to use, or 0
 */
record Stamp(@Nullable UUID cluster, String incarnation, String http, int format, int used) {
    private static final int FIELD = 19_790;
    private static final int GROUP_BYTES = 16;
    private static final long FORMAT_MASK = 0x6d696e6f732d7630L;
    private static final String IN_USE = "used";

    /** The encoded stamp of a request; null from a format 1 build. */
    static @Nullable ByteString encodedIn(RaftRpcRequestProto request) {
        return Envelopes.fieldIn(request, FIELD);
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
                used(words, 4));
    }

    /** Format 3 is a bare {@link #IN_USE}, as its builds expect. A later one adds its number. */
    private static String usedSuffix(int used) {
        return used == 0 ? "" : " " + IN_USE + (used == 3 ? "" : " " + used);
    }

    private static int used(String[] words, int at) {
        if (words.length <= at || !words[at].equals(IN_USE)) {
            return 0;
        }
        return words.length > at + 1 ? Integer.parseInt(words[at + 1]) : 3;
    }

    UnknownFieldSet encode() {
        return field(
                (cluster == null ? "" : cluster) + " " + incarnation + " " + http + " " + format + usedSuffix(used));
    }

    private static UnknownFieldSet field(String text) {
        return Envelopes.field(FIELD, ByteString.copyFromUtf8(text));
    }

    /** Masks a plain group id, and unmasks a masked one. */
    RaftGroupIdProto toggleMask(RaftGroupIdProto group) {
        if ((cluster == null && used == 0) || group.getId().size() != GROUP_BYTES) {
            return group;
        }
        ByteBuffer id = group.getId().asReadOnlyByteBuffer();
        UUID mask = cluster == null ? new UUID(0, 0) : cluster;
        ByteBuffer toggled = ByteBuffer.allocate(GROUP_BYTES)
                .putLong(id.getLong() ^ mask.getMostSignificantBits() ^ (used == 0 ? 0 : FORMAT_MASK + used))
                .putLong(id.getLong() ^ mask.getLeastSignificantBits());
        return RaftGroupIdProto.newBuilder()
                .setId(ByteString.copyFrom(toggled.array()))
                .build();
    }

    /** Marks a reply with the format of this build, and with the one that the cluster uses. */
    static AppendEntriesReplyProto confirm(AppendEntriesReplyProto reply, int used) {
        return reply.toBuilder()
                .setUnknownFields(field(BuildVersion.FORMAT + usedSuffix(used)))
                .build();
    }

    /** The format that a reply confirms; 1 if it has no mark. A build marks none once its own format is in use. */
    static int confirmedFormat(AppendEntriesReplyProto reply) {
        String mark = mark(reply);
        return mark.isEmpty() ? 1 : Integer.parseInt(mark.split(" ", -1)[0]);
    }

    static int confirmedUse(AppendEntriesReplyProto reply) {
        return used(mark(reply).split(" ", -1), 1);
    }

    private static String mark(AppendEntriesReplyProto reply) {
        ByteString mark = Envelopes.fieldIn(reply, FIELD);
        return mark == null ? "" : mark.toStringUtf8();
    }
}
