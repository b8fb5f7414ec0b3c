package dev.minos.kv.raft.internal.group;

import dev.minos.kv.raft.internal.read.ReadIndex;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Asks, on the leader, whether members can play their part in a change. Any thread that may block.
 *
 * @param barrier commits an empty entry and returns its index
 */
public record MemberCheck(
        RaftServer.Division division, ReadIndex followers, Delays delays, Supplier<CompletableFuture<Long>> barrier) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(20);

    /** The voters that respond, the best successor first. */
    public List<String> successors() {
        return followers.acknowledgements().within(delays.limit()).stream()
                .filter(id -> division.getRaftConf().getPeer(id) != null)
                .map(RaftPeerId::toString)
                .sorted(delays.fastestFirst())
                .toList();
    }

    /** Whether a follower keeps up with a new entry. In an idle group, nothing else would show that its disk hangs. */
    public CompletableFuture<Boolean> canLead(String id) {
        return barrier.get()
                .thenCompose(index -> keepsUp(id, index, 2 * delays.limit().dividedBy(POLL)))
                .exceptionally(uncommitted -> false);
    }

    private CompletableFuture<Boolean> keepsUp(String id, long index, long polls) {
        boolean hasSynced = delays.hasSynced(id, index);
        return hasSynced || polls == 0
                ? CompletableFuture.completedFuture(hasSynced && delays.keepsUp(id))
                : new CompletableFuture<Long>()
                        .completeOnTimeout(polls - 1, POLL.toMillis(), TimeUnit.MILLISECONDS)
                        .thenCompose(left -> keepsUp(id, index, left));
    }

    /**
     * Whether a majority of these voters acknowledges a request that is sent after this call began. A configuration counts as
     * soon as it is in the log, so one without a quorum stops the group and cannot be taken back.
     */
    public boolean responds(List<RaftPeer> voters) {
        long began = System.nanoTime();
        followers.announceCommit(division);
        while (division.getInfo().isLeader() && System.nanoTime() - began < TIMEOUT.toNanos()) {
            Set<RaftPeerId> heard = new HashSet<>(Set.of(division.getId()));
            followers.acknowledgements().since(began).forEach(follower -> heard.add(follower.getKey()));
            if (2 * voters.stream().map(RaftPeer::getId).filter(heard::contains).count() > voters.size()) {
                return true;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return false;
    }
}
