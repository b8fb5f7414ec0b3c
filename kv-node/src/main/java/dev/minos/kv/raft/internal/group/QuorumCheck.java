package dev.minos.kv.raft.internal.group;

import dev.minos.kv.raft.internal.read.ReadIndex;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Asks, on the leader, whether a future configuration has a quorum. A configuration counts as soon as it is in the log, so
 * one without a quorum stops the group and cannot be taken back. Any thread that may block.
 */
public record QuorumCheck(RaftServer.Division division, ReadIndex followers) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(20);

    /** Whether a majority of these voters acknowledges a request that is sent after this call began. */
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
