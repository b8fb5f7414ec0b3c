package dev.minos.kv.raft.internal.transport;

import java.util.Iterator;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * The memory in which the chunks of snapshots leave for one follower. Ratis keeps every chunk for some seconds after it
 * was sent, answered or not, so that a snapshot larger than the heap would end the leader ({@code docs/findings/README.md}).
 * Therefore the chunks share a few arrays.
 *
 * <p>Ratis lets {@code unanswered} chunks be on their way at most, and answers come in order. When it takes chunk
 * <i>m</i>, all up to <i>m</i> - {@code unanswered} - 1 have therefore arrived as a whole, and with one array more than may be
 * unanswered, the one that chunk <i>m</i> gets belonged to one of these. Were it otherwise, the follower would refuse the
 * file by its checksum. A snapshot that did not arrive is sent again only when its stream has ended. One thread at a time,
 * the follower's sender.
 */
final class ChunkBuffers {
    private final byte[][] buffers;

    /** @param unanswered how many chunks may have been sent and not answered, at most; at least 1 */
    ChunkBuffers(int unanswered) {
        buffers = new byte[unanswered + 1][0];
    }

    /** The same chunks in this memory, each only until so many more have been taken as there are arrays. */
    Iterable<InstallSnapshotRequestProto> holding(Iterable<InstallSnapshotRequestProto> chunks) {
        return () -> {
            Iterator<InstallSnapshotRequestProto> all = chunks.iterator();
            return new Iterator<>() {
                private int next;

                @Override
                public boolean hasNext() {
                    return all.hasNext();
                }

                @Override
                public InstallSnapshotRequestProto next() {
                    next = (next + 1) % buffers.length;
                    return moved(all.next(), next);
                }
            };
        };
    }

    /** Ratis puts one chunk of one file into a request. */
    private InstallSnapshotRequestProto moved(InstallSnapshotRequestProto request, int number) {
        InstallSnapshotRequestProto.Builder moved = request.toBuilder();
        FileChunkProto.Builder chunk = moved.getSnapshotChunkBuilder().getFileChunksBuilder(0);
        ByteString data = chunk.getData();
        if (buffers[number].length < data.size()) {
            buffers[number] = new byte[data.size()];
        }
        data.copyTo(buffers[number], 0);
        chunk.setData(UnsafeByteOperations.unsafeWrap(buffers[number], 0, data.size()));
        return moved.build();
    }
}
