package dev.minos.kv.raft.transport;

import dev.minos.kv.cluster.Envelopes;
import dev.minos.kv.store.Position;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * What a leader adds to an append request, so that a follower can find {@link Contradictions}.
 *
 * @param committed the newest entry that the leader has applied
 * @param authors of the leader's own term, and of the entry that the follower is to compare with its log
 */
record LeaderHistory(Position committed, List<Author> authors) {
    private static final int FIELD = 19_793;
    private static final int PROCESS_BYTES = 16;
    private static final int AUTHOR_BYTES = Long.BYTES + PROCESS_BYTES;

    /** Builds before 0.7.0 tell nothing. */
    static LeaderHistory in(AppendEntriesRequestProto request) {
        ByteString encoded = Envelopes.fieldIn(request, FIELD);
        if (encoded == null) {
            return new LeaderHistory(Position.START, List.of());
        }
        ByteBuffer bytes = encoded.asReadOnlyByteBuffer();
        Position committed = new Position(bytes.getLong(), bytes.getLong());
        List<Author> authors = new ArrayList<>(2);
        while (bytes.remaining() >= AUTHOR_BYTES) {
            authors.add(new Author(bytes.getLong(), ByteString.copyFrom(bytes, PROCESS_BYTES)));
        }
        return new LeaderHistory(committed, authors);
    }

    UnknownFieldSet encode() {
        ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES + authors.size() * AUTHOR_BYTES);
        bytes.putLong(committed.term()).putLong(committed.index());
        authors.forEach(author -> author.process().copyTo(bytes.putLong(author.term())));
        return Envelopes.field(FIELD, ByteString.copyFrom(bytes.flip()));
    }
}
