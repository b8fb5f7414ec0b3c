package dev.minos.kv.raft.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

final class LeaderLeaseTest {
    private static final long TERM = 7;
    private static final long LENGTH = 100;

    private final Acknowledgements acknowledgements = new Acknowledgements();
    private final Map<String, Timeline> requests = new HashMap<>();
    /** The clock overflows during each test. */
    private long now = Long.MAX_VALUE - 50;

    private long calls;
    private int needed = 1;
    private final LeaderLease lease = lease(Duration.ofNanos(LENGTH));

    private record Sent(String to, Timeline timeline, long call, long nanos) {}

    @Test
    void itRunsFromTheRequestAndNotFromTheReply() {
        Sent heartbeat = send("a");
        assertFalse(lease.isHeld());
        now += LENGTH - 1;
        reply(heartbeat, AppendResult.SUCCESS, TERM);
        assertTrue(lease.isHeld());
        now++;
        assertFalse(lease.isHeld());
    }

    @Test
    void aReplyThatWaitedThroughAPauseRenewsNothing() {
        Sent before = send("a");
        now += LENGTH;
        Sent after = send("a");
        reply(before, AppendResult.SUCCESS, TERM);
        assertFalse(lease.isHeld());
        reply(after, AppendResult.SUCCESS, TERM);
        assertTrue(lease.isHeld());
    }

    @Test
    void onlyAFollowerThatAcceptsTheLeaderCounts() {
        reply(send("a"), AppendResult.NOT_LEADER, TERM);
        reply(send("a"), AppendResult.SUCCESS, TERM + 1);
        assertFalse(lease.isHeld());
        reply(send("a"), AppendResult.INCONSISTENCY, TERM - 1);
        assertTrue(lease.isHeld());
    }

    @Test
    void aSingleNodeHoldsItUntilTheClusterGrows() {
        needed = 0;
        now += 10 * LENGTH;
        assertTrue(lease.isHeld());
        needed = 1;
        now += LENGTH;
        assertFalse(lease.isHeld());
    }

    @Test
    void aLeaseOfMillenniaWorks() {
        LeaderLease endless = lease(Duration.ofDays(1_000_000));
        assertFalse(endless.isHeld());
        reply(send("a"), AppendResult.SUCCESS, TERM);
        now += Duration.ofDays(1000).toNanos();
        assertTrue(endless.isHeld());
    }

    @Test
    void itAgreesWithItsDefinitionWhenRepliesAreLostAndReordered() {
        needed = 2;
        SplittableRandom random = new SplittableRandom(1);
        List<Sent> inFlight = new ArrayList<>();
        List<Sent> acknowledged = new ArrayList<>();
        int held = 0;
        for (int step = 0; step < 3000; step++) {
            now += random.nextInt(25);
            inFlight.add(send("n" + random.nextInt(4)));
            if (inFlight.size() > 5) {
                Sent sent = inFlight.remove(random.nextInt(inFlight.size()));
                if (random.nextBoolean()) {
                    reply(sent, AppendResult.SUCCESS, TERM);
                    acknowledged.add(sent);
                }
            }
            long recent = acknowledged.stream()
                    .filter(sent -> now - sent.nanos() < LENGTH)
                    .map(Sent::to)
                    .distinct()
                    .count();
            assertEquals(recent >= needed, lease.isHeld(), "step " + step);
            held += recent >= needed ? 1 : 0;
        }
        assertTrue(held > 300 && held < 2700, "held " + held + " times");
    }

    private LeaderLease lease(Duration length) {
        return new LeaderLease(length, acknowledgements, followers -> followers.size() >= needed, () -> now);
    }

    private Sent send(String follower) {
        Timeline timeline = requests.computeIfAbsent(follower, none -> new Timeline());
        timeline.add(++calls, now);
        return new Sent(follower, timeline, calls, now);
    }

    private void reply(Sent sent, AppendResult result, long term) {
        AppendEntriesReplyProto reply = AppendEntriesReplyProto.newBuilder()
                .setResult(result)
                .setTerm(term)
                .setServerReply(RaftRpcReplyProto.newBuilder().setCallId(sent.call()))
                .build();
        acknowledgements.replied(RaftPeerId.valueOf(sent.to()), TERM, sent.timeline(), reply);
    }
}
