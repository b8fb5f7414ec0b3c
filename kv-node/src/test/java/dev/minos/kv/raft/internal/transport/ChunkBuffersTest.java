package dev.minos.kv.raft.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

final class ChunkBuffersTest {
    /**
     * Sends as Ratis does: a chunk is taken, then waits until fewer than the limit are unanswered. The follower reads each
     * as late as it may, right before it answers.
     */
    @Property(tries = 200)
    void everyChunkIsWholeUntilItIsAnswered(
            @ForAll @IntRange(min = 1, max = 9) int unanswered,
            @ForAll @IntRange(min = 1, max = 40) int chunks,
            @ForAll Random random) {
        ChunkBuffers buffers = new ChunkBuffers(unanswered);
        for (int snapshot = 0; snapshot < 2; snapshot++) {
            List<ByteString> sent = IntStream.range(0, chunks)
                    .mapToObj(i -> {
                        byte[] data = new byte[random.nextInt(50)];
                        random.nextBytes(data);
                        return ByteString.copyFrom(data);
                    })
                    .toList();
            List<ByteString> arrived = new ArrayList<>();
            Queue<ByteString> onTheirWay = new ArrayDeque<>();
            for (InstallSnapshotRequestProto request : buffers.holding(requests(sent))) {
                if (onTheirWay.size() == unanswered) {
                    arrived.add(copy(onTheirWay.remove()));
                }
                onTheirWay.add(data(request));
            }
            onTheirWay.forEach(data -> arrived.add(copy(data)));
            assertEquals(sent, arrived);
        }
    }

    /** Whoever keeps them all keeps no more than the arrays: in the end it sees the last chunks, again and again. */
    @Example
    void chunksThatAreKeptCostNothing() {
        List<ByteString> sent = IntStream.range(0, 100)
                .mapToObj(i -> ByteString.copyFrom(new byte[] {(byte) i}))
                .toList();
        List<ByteString> kept = new ArrayList<>();
        new ChunkBuffers(3).holding(requests(sent)).forEach(request -> kept.add(data(request)));
        assertEquals(
                Set.copyOf(sent.subList(96, 100)),
                kept.stream().map(ChunkBuffersTest::copy).collect(Collectors.toSet()));
    }

    private static List<InstallSnapshotRequestProto> requests(List<ByteString> chunks) {
        return chunks.stream()
                .map(data -> {
                    InstallSnapshotRequestProto.Builder request = InstallSnapshotRequestProto.newBuilder();
                    request.getSnapshotChunkBuilder()
                            .addFileChunks(FileChunkProto.newBuilder().setData(data));
                    return request.build();
                })
                .toList();
    }

    private static ByteString data(InstallSnapshotRequestProto request) {
        return request.getSnapshotChunk().getFileChunks(0).getData();
    }

    private static ByteString copy(ByteString data) {
        return ByteString.copyFrom(data.toByteArray());
    }
}
