package dev.minos.kv.raft.internal.group;

import static dev.minos.kv.raft.internal.group.ProgressMonitor.PERIOD;
import static dev.minos.kv.raft.internal.group.ProgressMonitor.STALL;

import dev.minos.kv.raft.RaftSettings;
import dev.minos.kv.raft.internal.read.LeaderLease;
import dev.minos.kv.raft.internal.read.ReadIndex;
import dev.minos.kv.raft.internal.transport.NodeAppender;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a leadership that blocks its group. Ratis checks its quorum only while no writes arrive, and commits nothing that
 * the leader has not flushed. Every rule needs a complete standstill, so slowness alone deposes no leader. Runs on the
 * thread of the {@link ProgressMonitor}.
 */
public final class LeaderCheck {
    private static final Logger log = LoggerFactory.getLogger(LeaderCheck.class);

    private final RaftServer.Division division;
    private final Duration leaseLength;
    private final LeaderLease lease;
    private final ReadIndex followers;
    private final Supplier<CompletableFuture<Void>> stepDown;
    private final Supplier<CompletableFuture<Void>> handOver;
    private final Standstill commits;
    private final Standstill flushes = new Standstill(STALL, PERIOD);
    /** Longer, because taking a snapshot interrupts applying, on all members at about the same time. */
    private final Standstill applies = new Standstill(STALL.multipliedBy(3), PERIOD);

    private CompletableFuture<Void> resignation = CompletableFuture.completedFuture(null);
    private long handedOverTerm = -1;

    public LeaderCheck(
            RaftServer.Division division,
            RaftSettings settings,
            LeaderLease lease,
            ReadIndex followers,
            Supplier<CompletableFuture<Void>> stepDown,
            Supplier<CompletableFuture<Void>> handOver) {
        this.division = division;
        this.leaseLength = settings.leaderLease();
        this.lease = lease;
        this.followers = followers;
        this.stepDown = stepDown;
        this.handOver = handOver;
        // After a pause of the whole machine, one round of heartbeats renews the lease and no election is needed.
        this.commits = new Standstill(settings.electionMax(), PERIOD);
    }

    void check(long applied) {
        boolean leads = division.getInfo().isLeader();
        long term = division.getInfo().getCurrentTerm();
        long committed = division.getRaftLog().getLastCommittedIndex();
        long flushed = division.getRaftLog().getFlushIndex();
        boolean isCutOff = commits.observe(committed, leads && !lease.isHeld() && !expectsLease());
        boolean logHangs = flushes.observe(flushed, leads && othersHave(flushed + 1));
        boolean storeHangs = applies.observe(applied, leads && committed > applied && othersHave(committed));
        if (!resignation.isDone()) {
            return;
        }
        if (isCutOff) {
            resign("its lease has expired", stepDown);
        } else if (logHangs || storeHangs) {
            // A transfer first, because this node could win an open election again.
            resign(logHangs ? "its log hangs" : "its store hangs", handedOverTerm == term ? stepDown : handOver);
            handedOverTerm = term;
        }
    }

    /** A new leader has had no time to get one, and a follower is sent no heartbeats while it receives a snapshot. */
    private boolean expectsLease() {
        Set<RaftPeerId> heard = new HashSet<>(lease.supporters());
        for (LogAppender appender : followers.appenders()) {
            if (appender instanceof NodeAppender sender
                    && sender.sendsSnapshot()
                    && sender.getFollower().getLastRpcResponseTime().elapsedTimeMs() < leaseLength.toMillis()) {
                heard.add(sender.getFollowerId());
            }
        }
        return ReadIndex.completesQuorum(division, heard)
                || division.getInfo().getRoleInfoProto().getRoleElapsedTimeMs() < leaseLength.toMillis();
    }

    /** Whether a quorum without this node is reachable and has flushed the entry. Otherwise a new leader gains nothing. */
    private boolean othersHave(long index) {
        return ReadIndex.isQuorum(
                division.getRaftConf(),
                lease.supporters().stream()
                        .filter(follower -> followers.matchIndex(follower) >= index)
                        .collect(Collectors.toSet()));
    }

    private void resign(String reason, Supplier<CompletableFuture<Void>> way) {
        log.atWarn()
                .addKeyValue("group", division.getMemberId().getGroupId())
                .addKeyValue("reason", reason)
                .log("the leader steps down");
        // If it fails, the next check tries again.
        resignation = way.get();
    }
}
