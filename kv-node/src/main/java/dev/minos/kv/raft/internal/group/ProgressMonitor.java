package dev.minos.kv.raft.internal.group;

import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.RaftSettings;
import dev.minos.kv.raft.internal.read.Timeline;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a replica that does not keep up with its group. Ratis does not: heartbeats need no disk, and a follower with an
 * unfinished append never gives up its leader. Each group has its own thread, because a hung disk can hold the lock of its
 * log. Any thread may ask, and never blocks.
 */
public final class ProgressMonitor extends Chore {
    static final Duration PERIOD = Duration.ofMillis(200);
    static final Duration STALL = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(ProgressMonitor.class);

    private final RaftServer.Division division;
    private final LongSupplier applied;
    private final LeaderCheck leader;
    private final long longestSilenceMillis;
    private final Timeline commits = new Timeline();
    private final Standstill flushes = new Standstill(STALL, PERIOD);
    private volatile long currentAtNanos = System.nanoTime();
    private volatile long lookedNanos = System.nanoTime();
    private volatile boolean isLooking;
    private volatile boolean isStalled;

    public ProgressMonitor(
            RaftServer.Division division, RaftSettings settings, LongSupplier applied, LeaderCheck leader) {
        super("minos-progress", PERIOD);
        this.division = division;
        this.applied = applied;
        this.leader = leader;
        this.longestSilenceMillis =
                Math.max(STALL.toMillis(), 2 * settings.electionMax().toMillis());
    }

    public boolean isStalled() {
        return isStalled || (isLooking && System.nanoTime() - lookedNanos > STALL.toNanos());
    }

    /** This node has applied everything that it knew to be committed this long ago. */
    public Duration lag() {
        return Duration.ofNanos(System.nanoTime() - currentAtNanos);
    }

    @Override
    protected void look() {
        if (!division.getInfo().isAlive()) {
            return;
        }
        lookedNanos = System.nanoTime();
        isLooking = true;
        try {
            observe();
            leader.check(applied.getAsLong());
        } catch (IllegalStateException logIsClosed) {
            if (division.getInfo().isAlive()) {
                throw logIsClosed;
            }
        } finally {
            isLooking = false;
        }
    }

    private void observe() {
        // A follower's own commit index stops at its last fsync; the leader's arrives with the heartbeats.
        long committed = division.getCommitInfos().stream()
                .mapToLong(CommitInfoProto::getCommitIndex)
                .reduce(RaftLog.INVALID_LOG_INDEX, Math::max);
        commits.add(committed, lookedNanos);
        commits.reach(applied.getAsLong()).ifPresent(nanos -> currentAtNanos = nanos);
        RaftLog entries = division.getRaftLog();
        long flushed = entries.getFlushIndex();
        boolean stalled = flushes.observe(flushed, entries.getNextIndex() - 1 > flushed)
                || lookedNanos - currentAtNanos > STALL.toNanos()
                || followsSilentLeader();
        if (stalled != isStalled) {
            isStalled = stalled;
            (stalled ? log.atWarn() : log.atInfo())
                    .addKeyValue("group", division.getMemberId().getGroupId())
                    .addKeyValue("committed", committed)
                    .addKeyValue("flushed", flushed)
                    .addKeyValue("applied", applied.getAsLong())
                    .log(stalled ? "this replica has stalled" : "this replica has caught up");
        }
    }

    /** A hung disk can block the thread that receives heartbeats. */
    private boolean followsSilentLeader() {
        var contact = division.getInfo().getRoleInfoProto().getFollowerInfo().getLeaderInfo();
        return division.getInfo().isFollower()
                && contact.hasId()
                && contact.getLastRpcElapsedTimeMs() > longestSilenceMillis;
    }
}
