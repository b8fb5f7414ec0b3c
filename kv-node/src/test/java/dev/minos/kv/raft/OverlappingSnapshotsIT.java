package dev.minos.kv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.internal.cluster.ClusterIdentity;
import dev.minos.kv.internal.cluster.Envelopes;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader that gives up a transfer on a slow link begins another, while chunks of the first are still on their way. The test
 * takes the leader's place, so that it decides the order in which a real follower gets the chunks of a real snapshot.
 */
final class OverlappingSnapshotsIT {
    @TempDir
    Path directory;

    @Test
    @TakesLong
    void onlyTheTransferThatBeganLastIsInstalled() throws Exception {
        try (TestCluster cluster =
                TestCluster.prepare(directory, 3).withProcesses("n3").start()) {
            cluster.makeLeader("n1");
            cluster.await(
                    "the cluster's identity", () -> !cluster.clusterId("n3").isEmpty());
            ClusterIdentity leader = ClusterIdentity.inMemory("n1", "");
            leader.adopt(UUID.fromString(cluster.clusterId("n3")));
            cluster.awaitReady("n3");
            cluster.stop("n3");
            cluster.put("missed", "1");
            cluster.awaitStale("n1", "missed", "1");
            assertEquals(200, cluster.send("n1", "POST", "/snapshot", "").statusCode());
            cluster.stop(List.of("n1", "n2"));
            cluster.launch("n3");
            cluster.await("n3 to serve", () -> cluster.status("n3").contains("\"members\""));

            List<InstallSnapshotRequestProto> chunks = chunks(newestSnapshot(cluster.data("n1")), leader);
            ManagedChannel channel = NettyChannelBuilder.forTarget(cluster.node("n3").raft)
                    .usePlaintext()
                    .build();
            try {
                Transfer first = new Transfer(channel, chunks);
                Transfer second = new Transfer(channel, chunks);
                Transfer third = new Transfer(channel, chunks);
                assertEquals("SUCCESS", first.send(1));
                assertEquals("SUCCESS", second.send(1));
                // Its next chunk has the number that Ratis expects.
                assertEquals("ABORTED", first.send(chunks.size() - 1));
                assertEquals("SUCCESS", second.send(2));
                assertEquals("SUCCESS", third.send(1));
                assertEquals("ABORTED", second.send(1));
                assertEquals("SUCCESS", third.send(chunks.size() - 1));
            } finally {
                channel.shutdownNow();
            }
            cluster.await("the snapshot", () -> cluster.log("n3").contains("snapshot installed"));
            cluster.launch("n1");
            cluster.awaitStale("n3", "missed", "1");
            assertFalse(cluster.log("n3").contains("level=error"), cluster.log("n3"));
        }
    }

    private static Path newestSnapshot(Path data) throws IOException {
        try (Stream<Path> tree = Files.walk(data.resolve("raft"))) {
            return tree.filter(path -> path.getFileName().toString().matches("snapshot\\.\\d+_\\d+"))
                    .max((one, other) -> lastEntry(one).compareTo(lastEntry(other)))
                    .orElseThrow();
        }
    }

    private static TermIndex lastEntry(Path snapshot) {
        String[] words = snapshot.getFileName().toString().split("[._]", -1);
        return TermIndex.valueOf(Long.parseLong(words[1]), Long.parseLong(words[2]));
    }

    /** One chunk for each file. */
    private static List<InstallSnapshotRequestProto> chunks(Path snapshot, ClusterIdentity leader) throws Exception {
        Path group = snapshot.resolve("../..").normalize();
        RaftRpcRequestProto header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8("n1"))
                .setReplyId(ByteString.copyFromUtf8("n3"))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        RaftGroupId.valueOf(UUID.fromString(group.getFileName().toString()))))
                .build();
        List<Path> files;
        try (Stream<Path> children = Files.list(snapshot)) {
            files = children.sorted().toList();
        }
        List<InstallSnapshotRequestProto> chunks = new ArrayList<>();
        for (Path file : files) {
            byte[] content = Files.readAllBytes(file);
            SnapshotChunkProto.Builder chunk = SnapshotChunkProto.newBuilder()
                    .setRequestIndex(chunks.size())
                    .setTermIndex(lastEntry(snapshot).toProto())
                    .setDone(chunks.size() == files.size() - 1)
                    .addFileChunks(FileChunkProto.newBuilder()
                            .setFilename(group.relativize(file).toString())
                            .setData(ByteString.copyFrom(content))
                            .setFileDigest(ByteString.copyFrom(
                                    MessageDigest.getInstance("MD5").digest(content)))
                            .setDone(true));
            InstallSnapshotRequestProto request = InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(header)
                    .setLeaderTerm(lastEntry(snapshot).getTerm() + 1)
                    .setSnapshotChunk(chunk)
                    .build();
            chunks.add(Envelopes.stamped(request, leader, null));
        }
        return chunks;
    }

    private static final class Transfer implements StreamObserver<InstallSnapshotReplyProto> {
        private final String id = UUID.randomUUID().toString();
        private final BlockingQueue<String> results = new LinkedBlockingQueue<>();
        private final List<InstallSnapshotRequestProto> chunks;
        private final StreamObserver<InstallSnapshotRequestProto> stream;
        private int sent;

        Transfer(ManagedChannel channel, List<InstallSnapshotRequestProto> chunks) {
            this.chunks = chunks;
            stream = RaftServerProtocolServiceGrpc.newStub(channel).installSnapshot(this);
        }

        /** Sends further chunks until one fails, and returns the result of the last. */
        String send(int count) throws InterruptedException {
            String result = "SUCCESS";
            for (int i = 0; i < count && result.equals("SUCCESS"); i++) {
                InstallSnapshotRequestProto.Builder request = chunks.get(sent++).toBuilder();
                request.getSnapshotChunkBuilder().setRequestId(id);
                stream.onNext(request.build());
                result = Objects.requireNonNull(results.poll(30, TimeUnit.SECONDS), "no reply");
            }
            return result;
        }

        @Override
        public void onNext(InstallSnapshotReplyProto reply) {
            results.add(reply.getResult().name());
        }

        @Override
        public void onError(Throwable failure) {
            results.add(Status.fromThrowable(failure).getCode().name());
        }

        @Override
        public void onCompleted() {}
    }
}
