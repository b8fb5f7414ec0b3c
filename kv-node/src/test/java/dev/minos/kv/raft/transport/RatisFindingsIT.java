package dev.minos.kv.raft.transport;

import static dev.minos.kv.raft.PlainRatis.GROUP;
import static dev.minos.kv.raft.PlainRatis.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.raft.PlainCounter;
import dev.minos.kv.raft.PlainRatis;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Entries of docs/findings/README.md that no scenario shows, since Minos' nodes keep away from them or they are too rare. Each test asserts what is
 * wrong: one that fails with a newer Ratis says that its entry is history.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@TakesLong
final class RatisFindingsIT {
    private final RaftProperties settings = new RaftProperties();

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aLeaseOutlivesATransferThatSucceedsLate() throws Exception {
        RaftServerConfigKeys.Read.setOption(settings, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServerConfigKeys.Read.setLeaderLeaseEnabled(settings, true);
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division old = ratis.start("a", "b", "c");
            assertEquals("1", answer(old, write(old, "")));

            CompletableFuture<Boolean> late = transferInVain(ratis, old, "b");
            ratis.deliver(message -> !concerns(old.getId(), message));
            late.complete(true);
            Division heir = ratis.leader("b");
            assertEquals("2", answer(heir, write(heir, "")));

            // No read has been confirmed before, so it is the lease that answers, and not an acknowledged index.
            assertEquals("1", answer(old, request(old, RaftClientRequest.readRequestType(), Message.EMPTY)));
        }
    }

    /** A transfer that times out while its request to stand for election is on the way; that arrives when it is told to. */
    private static CompletableFuture<Boolean> transferInVain(PlainRatis ratis, Division leader, String heir)
            throws Exception {
        CompletableFuture<Boolean> sent = new CompletableFuture<>();
        CompletableFuture<Boolean> arrives =
                new CompletableFuture<Boolean>().completeOnTimeout(false, PATIENCE.toSeconds(), TimeUnit.SECONDS);
        ratis.deliver(message ->
                !(message instanceof StartLeaderElectionRequestProto) || (sent.complete(true) && arrives.join()));
        Await.until("the transfer request", () -> {
            TransferLeadershipRequest transfer = new TransferLeadershipRequest(
                    ClientId.randomId(), leader.getId(), GROUP, 1, RaftPeerId.valueOf(heir), 1000);
            assertFalse(leader.getRaftServer().transferLeadership(transfer).isSuccess());
            return sent.isDone();
        });
        return arrives;
    }

    private static boolean concerns(RaftPeerId member, Object message) {
        RaftRpcRequestProto request = SerializingInterceptor.request(message);
        return request != null
                && List.of(request.getRequestorId(), request.getReplyId()).contains(member.toByteString());
    }

    @Test
    void aRetryIsAppliedAgainAfterARestartFromASnapshot() throws Exception {
        RaftServerConfigKeys.RetryCache.setExpiryTime(settings, TimeDuration.ONE_DAY);
        RaftServerConfigKeys.Snapshot.setCreationGap(settings, 1);
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division leader = ratis.start("a");
            RaftClientRequest once = write(leader, "");
            assertEquals("1", answer(leader, once));
            assertEquals("1", answer(leader, once));

            snapshot(leader);
            leader.getRaftServer().close();
            assertEquals("2", answer(ratis.start("a"), once));
        }
    }

    @Test
    void aWriteThatIsAppliedWhileItsLeaderStepsDownIsNeverAnswered() throws Exception {
        RaftServerConfigKeys.Snapshot.setCreationGap(settings, 1);
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division leader = ratis.start("a");
            Held write = new Held();
            CompletableFuture<RaftClientReply> reply = leader.getRaftServer()
                    .submitClientRequestAsync(request(leader, RaftClientRequest.writeRequestType(), write));
            write.applied.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            succeeded(leader.getRaftServer()
                    .transferLeadership(new TransferLeadershipRequest(
                            ClientId.randomId(), leader.getId(), GROUP, 1, null, PATIENCE.toMillis())));
            write.goesOn.complete(true);

            // Taken by the thread that would answer, when it is done with the write.
            snapshot(leader);
            assertFalse(reply.isDone());
        }
    }

    /** Holds up the thread that answers it: that asks for its size between forgetting the request and releasing its permit. */
    private static final class Held implements Message {
        private final CompletableFuture<Boolean> applied = new CompletableFuture<>();
        private final CompletableFuture<Boolean> goesOn =
                new CompletableFuture<Boolean>().completeOnTimeout(false, PATIENCE.toSeconds(), TimeUnit.SECONDS);

        @Override
        public ByteString getContent() {
            return ByteString.EMPTY;
        }

        @Override
        public int size() {
            if (Thread.currentThread().getName().endsWith("StateMachineUpdater")) {
                applied.complete(true);
                goesOn.join();
            }
            return 0;
        }
    }

    @ParameterizedTest
    @CsvSource({"false, INCONSISTENCY, 1", "true, SUCCESS, 2"})
    void aHeartbeatCommitsAFirstEntryOfAnotherLeader(boolean isGuarded, AppendResult repair, long term)
            throws Exception {
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division follower = ratis.follower("b");
            RaftServer server = follower.getRaftServer();
            server.appendEntries(append(1, -1).addEntries(firstEntry(1)).build());
            Await.until("the entry to be flushed", () -> follower.getRaftLog().getFlushIndex() == 0);

            AppendEntriesRequestProto.Builder heartbeat = append(2, 0);
            server.appendEntries(heartbeat.setLeaderCommit(isGuarded ? -1 : 0).build());

            AppendEntriesRequestProto own =
                    append(2, 0).addEntries(firstEntry(2)).build();
            assertEquals(repair, server.appendEntries(own).getResult());
            assertEquals(term, follower.getRaftLog().getTermIndex(0).getTerm());
        }
    }

    @Test
    void aRepeatedEntryUndoesALaterChangeOfMembers() throws Exception {
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division follower = ratis.follower("b");
            AppendEntriesRequestProto.Builder first = append(1, -1).addEntries(firstEntry(1));
            follower.getRaftServer()
                    .appendEntries(
                            first.clone().addEntries(members(1, "a", "b", "c")).build());
            assertEquals(3, members(follower, RaftPeerRole.FOLLOWER).size());

            follower.getRaftServer().appendEntries(first.build());

            assertEquals(2, follower.getRaftLog().getNextIndex());
            assertEquals(2, members(follower, RaftPeerRole.FOLLOWER).size());
        }
    }

    @Test
    void aRejectedChunkSetsTheMembers() throws Exception {
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division follower = ratis.follower("b");
            follower.getRaftServer().appendEntries(append(2, -1).build());
            InstallSnapshotRequestProto late = InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(append(1, -1).getServerRequest())
                    .setLeaderTerm(1)
                    .setSnapshotChunk(InstallSnapshotRequestProto.SnapshotChunkProto.getDefaultInstance())
                    .setLastRaftConfigurationLogEntryProto(members(0, "a", "b", "c"))
                    .build();

            assertEquals(
                    InstallSnapshotResult.NOT_LEADER,
                    follower.getRaftServer().installSnapshot(late).getResult());
            assertEquals(3, members(follower, RaftPeerRole.FOLLOWER).size());
        }
    }

    @Test
    void aChangeOfMembersThatReplacesAnEntryIsIgnored() throws Exception {
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division follower = ratis.follower("b");
            RaftServer server = follower.getRaftServer();
            server.appendEntries(append(1, -1).addEntries(firstEntry(1)).build());
            LogEntryProto change =
                    members(0, "a", "b", "c", "d").toBuilder().setTerm(2).build();
            int before = members(follower, RaftPeerRole.FOLLOWER).size();

            server.appendEntries(append(2, -1).addEntries(change).build());

            assertEquals(change, follower.getRaftLog().get(0));
            assertEquals(before, members(follower, RaftPeerRole.FOLLOWER).size());
            assertNotEquals(4, before);
        }
    }

    @Test
    void theFlushIndexCountsEntriesThatHaveBeenReplaced() throws Exception {
        CompletableFuture<Void> disk = new CompletableFuture<>();
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(settings, false);
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division follower = ratis.follower("b");
            RaftServer server = follower.getRaftServer();
            server.appendEntries(append(1, -1).addEntries(firstEntry(1)).build());
            ((PlainCounter) follower.getStateMachine()).stallSyncsUntil(disk);
            try {
                server.appendEntriesAsync(append(1, -1)
                        .addEntries(firstEntry(1))
                        .addEntries(members(1, "a", "b"))
                        .build());
                RaftLog log = follower.getRaftLog();
                Await.until("an entry that holds the disk up", () -> log.getNextIndex() == 2);
                AppendEntriesRequestProto replacing =
                        append(2, -1).addEntries(firstEntry(2)).build();
                server.appendEntriesAsync(replacing);
                Await.until("the replacement", () -> log.contains(TermIndex.valueOf(2, 0)));

                assertEquals(
                        AppendResult.SUCCESS,
                        server.appendEntriesAsync(replacing)
                                .get(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                                .getResult());
                assertEquals(0, follower.getRaftLog().getFlushIndex());
            } finally {
                disk.complete(null);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"a, true", "c, false"})
    void onlyAKnownCandidateGetsAVote(String candidate, boolean isGranted) throws Exception {
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                    .setServerRequest(
                            append(1, -1).getServerRequestBuilder().setRequestorId(ByteString.copyFromUtf8(candidate)))
                    .setCandidateTerm(2)
                    .setCandidateLastEntry(TermIndex.valueOf(1, 5).toProto())
                    .build();

            RaftServer voter = ratis.follower("b").getRaftServer();

            assertEquals(isGranted, voter.requestVote(request).getServerReply().getSuccess());
        }
    }

    private static LogEntryProto members(long index, String... ids) {
        RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
        for (String id : ids) {
            members.addPeersBuilder().setId(ByteString.copyFromUtf8(id)).setAddress("127.0.0.1:1");
        }
        return LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(index)
                .setConfigurationEntry(members)
                .build();
    }

    private static AppendEntriesRequestProto.Builder append(long term, long commit) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8("a"))
                        .setReplyId(ByteString.copyFromUtf8("b"))
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP)))
                .setLeaderTerm(term)
                .setLeaderCommit(commit);
    }

    private static LogEntryProto.Builder firstEntry(long term) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(-1));
    }

    @Test
    void addingAVoterDropsTheListeners() throws Exception {
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division leader = ratis.start("a", "b");
            RaftPeer listener = ratis.spare("listener");
            add(leader, List.of(), List.of(listener));
            assertEquals(List.of(listener), members(leader, RaftPeerRole.LISTENER));

            add(leader, List.of(ratis.spare("c")), List.of());
            assertEquals(3, members(leader, RaftPeerRole.FOLLOWER).size());
            assertEquals(List.of(), members(leader, RaftPeerRole.LISTENER));
        }
    }

    private static void add(Division leader, List<RaftPeer> voters, List<RaftPeer> listeners) throws IOException {
        SetConfigurationRequest.Arguments more = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.ADD)
                .setServersInNewConf(voters)
                .setListenersInNewConf(listeners)
                .build();
        succeeded(leader.getRaftServer()
                .setConfiguration(new SetConfigurationRequest(ClientId.randomId(), leader.getId(), GROUP, 1, more)));
    }

    private static List<RaftPeer> members(Division leader, RaftPeerRole role) {
        return List.copyOf(leader.getRaftConf().getCurrentPeers(role));
    }

    @Test
    void aWriteThatIsTooLargeDeposesTheLeader() throws Exception {
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division leader = ratis.start("a");
            long term = leader.getInfo().getCurrentTerm();
            RaftClientRequest large = write(leader, "x".repeat(5 << 20));
            assertFalse(leader.getRaftServer().submitClientRequest(large).isSuccess());
            Await.until(
                    "the leader to step down",
                    () -> !leader.getInfo().isLeader() || leader.getInfo().getCurrentTerm() > term);
        }
    }

    @Test
    void aLeaderThatWasClosedSaysThatItLeads() throws Exception {
        try (PlainRatis ratis = new PlainRatis(directory, settings)) {
            Division leader = ratis.start("a");
            leader.close();
            assertFalse(leader.getInfo().isAlive());
            assertTrue(leader.getInfo().isLeader());
        }
    }

    private static void snapshot(Division at) throws IOException {
        succeeded(at.getRaftServer()
                .snapshotManagement(SnapshotManagementRequest.newCreate(
                        ClientId.randomId(), at.getId(), GROUP, 1, PATIENCE.toMillis())));
    }

    private static RaftClientRequest write(Division at, String text) {
        return request(at, RaftClientRequest.writeRequestType(), Message.valueOf(text));
    }

    private static RaftClientRequest request(Division at, RaftClientRequest.Type type, Message message) {
        return RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setCallId(1)
                .setServerId(at.getId())
                .setGroupId(GROUP)
                .setType(type)
                .setMessage(message)
                .build();
    }

    private static String answer(Division at, RaftClientRequest request) throws Exception {
        RaftClientReply reply =
                at.getRaftServer().submitClientRequestAsync(request).get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        succeeded(reply);
        return reply.getMessage().getContent().toStringUtf8();
    }

    private static void succeeded(RaftClientReply reply) {
        assertTrue(reply.isSuccess(), reply::toString);
    }
}
