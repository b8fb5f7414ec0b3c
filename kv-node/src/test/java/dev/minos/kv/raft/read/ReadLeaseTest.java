package dev.minos.kv.raft.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;

/** A leader and one follower, which are a quorum. */
final class ReadLeaseTest {
    private static final RaftPeerId FOLLOWER = RaftPeerId.valueOf("n2");
    private static final TermIndex LAST = TermIndex.valueOf(7, 20);

    /** The clock overflows during each test. */
    private long now = Long.MAX_VALUE - 50;

    private final ReadLease lease = new ReadLease(Duration.ofNanos(900), () -> now);
    private final VotePromise promise = follower(1000);

    @Test
    void theLeaseRunsFromTheRequestAndEndsBeforeTheFollowerVotes() throws IOException {
        assertFalse(isHeld(20));
        long sent = now;
        now += 300;
        heartbeat(promise, sent);
        now = sent + 899;
        assertTrue(isHeld(20));
        now++;
        assertFalse(isHeld(20));
        assertEquals(400, promise.delayNanos(election(8, LAST)));
        now += 500;
        assertEquals(0, promise.delayNanos(election(8, LAST)));
    }

    @Test
    void aFollowerWithAShorterElectionTimeoutShortensIt() throws IOException {
        heartbeat(follower(100), now);
        now += 89;
        assertTrue(isHeld(20));
        now++;
        assertFalse(isHeld(20));
    }

    @Test
    void aFollowerWithALongerOneDoesNotExtendIt() throws IOException {
        heartbeat(follower(5000), now);
        now += 900;
        assertFalse(isHeld(20));
    }

    @Test
    void aFollowerOfAnOlderBuildGivesNone() {
        lease.acknowledged(FOLLOWER, now, AppendEntriesReplyProto.getDefaultInstance());
        assertFalse(isHeld(20));
    }

    @Test
    void afterAHandOverItReturnsOnlyWithAnEntryThatTheSuccessorLacked() throws IOException {
        lease.handOver(LAST.getIndex());
        heartbeat(promise, now);
        assertFalse(isHeld(20));
        assertTrue(isHeld(21));
    }

    @Test
    void onlyTheElectionThatTheLeaderHasAskedForSkipsThePromises() throws IOException {
        VotePromise successor = follower(1000);
        promise.renew();
        assertEquals(1000, delayOf(successor, election(8, LAST)));

        successor.handedOver(LAST.toProto());

        assertEquals(0, delayOf(successor, election(8, LAST)));
        assertEquals(1000, delayOf(successor, election(9, LAST)));
        assertEquals(1000, delayOf(successor, election(8, TermIndex.valueOf(7, 21))));
    }

    private VotePromise follower(long promisedNanos) {
        return new VotePromise(Duration.ofNanos(promisedNanos), () -> now);
    }

    private void heartbeat(VotePromise follower, long sentNanos) throws IOException {
        follower.renew();
        AppendEntriesReplyProto reply = follower.state(AppendEntriesReplyProto.getDefaultInstance());
        lease.acknowledged(FOLLOWER, sentNanos, AppendEntriesReplyProto.parseFrom(reply.toByteString()));
    }

    private boolean isHeld(long commitIndex) {
        return lease.isHeld(commitIndex, followers -> followers.contains(FOLLOWER));
    }

    private long delayOf(VotePromise candidate, RequestVoteRequestProto request) throws IOException {
        return promise.delayNanos(
                RequestVoteRequestProto.parseFrom(candidate.mark(request).toByteString()));
    }

    private static RequestVoteRequestProto election(long term, TermIndex last) {
        return RequestVoteRequestProto.newBuilder()
                .setCandidateTerm(term)
                .setCandidateLastEntry(last.toProto())
                .build();
    }
}
