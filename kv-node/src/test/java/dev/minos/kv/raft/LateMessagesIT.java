package dev.minos.kv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.cluster.Envelopes;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.raft.transport.PeerStream;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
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
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.MetadataUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The test takes the place of n1 and n2, so that it decides the order in which the real follower n3 gets their messages. That
 * follower has missed a write, which is in a real snapshot.
 */
@SuppressWarnings("NullAway.Init") // before each test
final class LateMessagesIT {
    private static final Pattern TERM = Pattern.compile("\"term\":(\\d+)");
    private static final Pattern LAST = Pattern.compile("(?m)^minos_last_log_index\\S* (\\d+)");

    private final ClusterIdentity identity = ClusterIdentity.inMemory("n1", "");
    private TestCluster cluster;
    private ManagedChannel channel;
    /** Keeps n1's port open, since a follower campaigns at once when its leader's process has ended. */
    private ServerSocket leaderPort;

    private Path snapshot;
    /** Of n3's log. */
    private TermIndex last;
    /** Of the leader that the test plays. */
    private long term;

    @BeforeEach
    void leaveAFollowerAlone(@TempDir Path directory) throws Exception {
        cluster = TestCluster.prepare(directory, 3);
        cluster.node("n3").runWithFailpoints();
        cluster.start().makeLeader("n1");
        cluster.put("had", "1");
        cluster.awaitStale("n3", "had", "1");
        identity.adopt(UUID.fromString(cluster.clusterId("n3")));
        cluster.stop("n3");
        cluster.put("missed", "1");
        cluster.awaitStale("n1", "missed", "1");
        assertEquals(200, cluster.send("n1", "POST", "/snapshot", "").statusCode());
        cluster.stop(List.of("n1", "n2"));
        URI leader = URI.create("//" + cluster.node("n1").raft);
        leaderPort = new ServerSocket(leader.getPort(), 1000, InetAddress.getByName(leader.getHost()));
        cluster.launch("n3");
        cluster.await("n3 to serve", () -> cluster.status("n3").contains("\"members\""));
        last = TermIndex.valueOf(number(TERM, "/status"), number(LAST, "/metrics"));
        snapshot = newestSnapshot(cluster.data("n1"));
        term = lastEntry(snapshot).getTerm() + 1;
        channel = NettyChannelBuilder.forTarget(cluster.node("n3").raft)
                .usePlaintext()
                .build();
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        if (leaderPort != null) {
            leaderPort.close();
        }
        if (channel != null) {
            channel.shutdownNow();
        }
        cluster.close();
    }

    @Test
    @TakesLong
    void onlyTheTransferThatWasBegunLastIsInstalledWhicheverArrivesLast() throws Exception {
        List<InstallSnapshotRequestProto> chunks = chunks();
        Transfer first = new Transfer(1, chunks);
        Transfer late = new Transfer(2, chunks);
        Transfer third = new Transfer(3, chunks);

        assertEquals("SUCCESS", first.send(1));
        assertEquals("SUCCESS", third.send(1));
        // Its next chunk has the number that Ratis expects.
        assertEquals("ABORTED", first.send(chunks.size() - 1));
        assertEquals("ABORTED", late.send(1));
        assertEquals("SUCCESS", third.send(chunks.size() - 1));

        cluster.awaitStale("n3", "missed", "1");
        assertFalse(cluster.log("n3").contains("level=error"), cluster.log("n3"));
    }

    @Test
    @TakesLong
    void aDamagedSnapshotIsNotInstalled() throws Exception {
        try (Stream<Path> files = Files.list(snapshot)) {
            Path table = files.filter(file -> file.toString().endsWith(".sst"))
                    .findFirst()
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(table);
            bytes[10] ^= 1;
            Files.write(table, bytes);
        }
        List<InstallSnapshotRequestProto> chunks = chunks();

        assertEquals("ABORTED", new Transfer(1, chunks).send(chunks.size()));

        cluster.awaitStale("n3", "had", "1");
        assertFalse(cluster.log("n3").contains("snapshot installed"), cluster.log("n3"));
    }

    @Test
    @TakesLong
    void repeatedEntriesAndADeposedLeadersChunkLeaveTheMembersAlone() throws Exception {
        LogEntryProto before = members(term, 1, "n1", "n2", "n3");
        List<InstallSnapshotRequestProto> chunks = chunks().stream()
                .map(chunk -> chunk.toBuilder()
                        .setLeaderTerm(term - 1)
                        .setLastRaftConfigurationLogEntryProto(before)
                        .build())
                .toList();
        assertEquals("SUCCESS", await(append(term, before, members(term, 2, "n1", "n2", "n3", "n4"))));

        assertEquals("SUCCESS", await(append(term, before)));
        assertTrue(cluster.status("n3").contains("\"n4\""), cluster.status("n3"));

        assertNotEquals("SUCCESS", new Transfer(1, chunks).send(1));
        assertTrue(cluster.status("n3").contains("\"n4\""), cluster.status("n3"));
    }

    @Test
    @TakesLong
    void aCandidateThatIsNotKnownGetsTheOneVoteOfItsTermIfItsLogIsLongEnough() {
        assertFalse(votesFor("n7", TermIndex.valueOf(last.getTerm(), last.getIndex() - 1)));
        assertTrue(votesFor("n8", last));
        assertFalse(votesFor("n9", last));
        assertFalse(votesFor("n2", last));
    }

    @Test
    @TakesLong
    void aVoteWaitsUntilTheLeaseOfTheLastLeaderHasEnded() throws Exception {
        long sent = System.nanoTime();
        assertEquals("SUCCESS", await(append(term++)));

        assertTrue(votesFor("n2", last));

        assertTrue(System.nanoTime() - sent >= TimeUnit.MILLISECONDS.toNanos(350));
    }

    @Test
    @TakesLong
    void aRequestToCampaignIsRefusedOnceItsLeaderHasGoneOn() throws Exception {
        LogEntryProto first = members(term, 1, "n1", "n2", "n3");
        assertEquals("SUCCESS", await(append(term, first, members(term, 2, "n1", "n2", "n3"))));
        StartLeaderElectionRequestProto late = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(header("n1"))
                .setLeaderLastEntry(TermIndex.valueOf(first).toProto())
                .build();

        assertThrows(
                StatusRuntimeException.class,
                () -> RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                        .startLeaderElection(Envelopes.stamped(late, identity, null)));
        assertEquals(term, number(TERM, "/status"));
    }

    @Test
    @TakesLong
    void anEntryThatReplacesASyncedOneIsAcknowledgedOnlyOnceItIsSyncedItself() throws Exception {
        LogEntryProto synced = members(term, 1, "n1", "n2", "n3");
        assertEquals("SUCCESS", await(append(term, synced)));
        cluster.rules("n3", "PUT", "/disk", "{\"point\":\"log-sync\",\"action\":\"block\"}");
        append(term, synced, members(term, 2, "n1", "n2", "n3"));
        cluster.await("an entry that holds the disk up", () -> number(LAST, "/metrics") == last.getIndex() + 2);
        LogEntryProto replacing = members(term + 1, 1, "n1", "n2", "n3", "n4");
        append(term + 1, replacing);
        cluster.await("the replacement", () -> cluster.status("n3").contains("\"n4\""));

        BlockingQueue<String> repeated = append(term + 1, replacing);

        assertNull(repeated.poll(1, TimeUnit.SECONDS));
        cluster.rules("n3", "DELETE", "/disk", null);
        assertEquals("SUCCESS", await(repeated));
    }

    private long number(Pattern pattern, String path) throws IOException {
        Matcher found = pattern.matcher(cluster.get("n3", path).body());
        assertTrue(found.find());
        return Long.parseLong(found.group(1));
    }

    private RaftRpcRequestProto header(String sender) {
        UUID group =
                UUID.fromString(snapshot.getName(snapshot.getNameCount() - 3).toString());
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(sender))
                .setReplyId(ByteString.copyFromUtf8("n3"))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.valueOf(group)))
                .build();
    }

    /** @param offset from the end of the log that n3 has started with */
    private LogEntryProto members(long entryTerm, int offset, String... ids) {
        RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
        for (String id : ids) {
            String address = cluster.node(cluster.ids().contains(id) ? id : "n1").raft;
            members.addPeersBuilder().setId(ByteString.copyFromUtf8(id)).setAddress(address);
        }
        return LogEntryProto.newBuilder()
                .setTerm(entryTerm)
                .setIndex(last.getIndex() + offset)
                .setConfigurationEntry(members)
                .build();
    }

    /** Each request has a stream of its own. */
    private BlockingQueue<String> append(long leaderTerm, LogEntryProto... entries) {
        AppendEntriesRequestProto request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header("n1"))
                .setLeaderTerm(leaderTerm)
                .setPreviousLog(last.toProto())
                .addAllEntries(List.of(entries))
                .build();
        Results<AppendEntriesReplyProto> results = new Results<>(AppendEntriesReplyProto::getResult);
        RaftServerProtocolServiceGrpc.newStub(channel)
                .appendEntries(results)
                .onNext(Envelopes.stamped(request, identity, null));
        return results.names;
    }

    private static String await(BlockingQueue<String> results) throws InterruptedException {
        return Objects.requireNonNull(results.poll(30, TimeUnit.SECONDS), "no reply");
    }

    private boolean votesFor(String candidate, TermIndex itsLast) {
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(header(candidate))
                .setCandidateTerm(term)
                .setCandidateLastEntry(itsLast.toProto())
                .build();
        return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                .requestVote(Envelopes.stamped(request, identity, null))
                .getServerReply()
                .getSuccess();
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
    private List<InstallSnapshotRequestProto> chunks() throws Exception {
        Path group = snapshot.resolve("../..").normalize();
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
                    .setServerRequest(header("n1"))
                    .setLeaderTerm(term)
                    .setSnapshotChunk(chunk)
                    .build();
            chunks.add(Envelopes.stamped(request, identity, null));
        }
        return chunks;
    }

    private final class Transfer {
        private final String id = UUID.randomUUID().toString();
        private final Results<InstallSnapshotReplyProto> results = new Results<>(InstallSnapshotReplyProto::getResult);
        private final List<InstallSnapshotRequestProto> chunks;
        private final StreamObserver<InstallSnapshotRequestProto> stream;
        private int sent;

        Transfer(int number, List<InstallSnapshotRequestProto> chunks) {
            this.chunks = chunks;
            Metadata headers = new Metadata();
            headers.put(PeerStream.NUMBER, String.valueOf(number));
            stream = RaftServerProtocolServiceGrpc.newStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .installSnapshot(results);
        }

        /** Sends further chunks until one fails, and returns the result of the last. */
        String send(int count) throws InterruptedException {
            String result = "SUCCESS";
            for (int i = 0; i < count && result.equals("SUCCESS"); i++) {
                InstallSnapshotRequestProto.Builder request = chunks.get(sent++).toBuilder();
                request.getSnapshotChunkBuilder().setRequestId(id);
                stream.onNext(request.build());
                result = await(results.names);
            }
            return result;
        }
    }

    /** The results of a stream's replies, without its receipts, and then its error. */
    private static final class Results<A extends MessageLite> implements StreamObserver<A> {
        private final BlockingQueue<String> names = new LinkedBlockingQueue<>();
        private final Function<A, Enum<?>> result;

        Results(Function<A, Enum<?>> result) {
            this.result = result;
        }

        @Override
        public void onNext(A reply) {
            if (reply.getSerializedSize() > 0) {
                names.add(result.apply(reply).name());
            }
        }

        @Override
        public void onError(Throwable failure) {
            names.add(Status.fromThrowable(failure).getCode().name());
        }

        @Override
        public void onCompleted() {}
    }
}
