package dev.minos.kv.raft.group;

import dev.minos.kv.raft.read.ReadIndex;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Asks, on the leader, whether members can play their part in a change. Any thread that may block.
 *
 * @param barrier commits an empty entry and returns its index
 */
public record MemberCheck(
        RaftServer.Division division, ReadIndex followers, Delays delays, Supplier<CompletableFuture<Long>> barrier) {
    private static final Duration POLL = Duration.ofMillis(20);

    /** The voters that respond, the best successor first. */
    public List<String> successors() {
        return followers.acknowledgements().within(delays.limit()).stream()
                .filter(id -> division.getRaftConf().getPeer(id) != null)
                .map(RaftPeerId::toString)
                .sorted(delays.fastestFirst())
                .toList();
    }

    /** Whether a follower keeps up with a new entry. */
    public CompletableFuture<Boolean> canLead(String id) {
        return canCommit(List.of(id)).thenApply(synced -> synced && delays.keepsUp(id));
    }

    /** Whether a majority of these voters syncs a new entry in time. In an idle group, nothing else shows a hung disk. */
    public CompletableFuture<Boolean> canCommit(List<String> voters) {
        return barrier.get()
                .thenCompose(
                        index -> awaitSynced(voters, index, 2 * delays.limit().dividedBy(POLL)))
                .exceptionally(uncommitted -> false);
    }

    private CompletableFuture<Boolean> awaitSynced(List<String> voters, long index, long polls) {
        long synced = voters.stream().filter(id -> delays.hasSynced(id, index)).count();
        boolean isMajority = 2 * synced > voters.size();
        return isMajority || polls == 0
                ? CompletableFuture.completedFuture(isMajority)
                : new CompletableFuture<Long>()
                        .completeOnTimeout(polls - 1, POLL.toMillis(), TimeUnit.MILLISECONDS)
                        .thenCompose(left -> awaitSynced(voters, index, left));
    }
}
