package dev.minos.kv.raft.group;

import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.RaftSettings;
import dev.minos.kv.raft.read.ReadIndex;
import dev.minos.kv.raft.read.Timeline;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples the {@link Delays} of a group, and detects a stalled replica. Ratis does not: heartbeats need no disk, and a
 * follower with an unfinished append never gives up its leader. Each group has its own thread, because a hung disk can hold
 * the lock of its log. Any thread may ask, and never blocks.
 */
public final class ProgressMonitor extends Chore {
    static final Duration STALL = Duration.ofSeconds(5);

    /** Not a multiple of the 100 ms of a CPU quota, or each look would find the quota just renewed. */
    private static final Duration SLEEP = Delays.PERIOD.plusMillis(10);

    private static final Logger log = LoggerFactory.getLogger(ProgressMonitor.class);

    private final RaftServer.Division division;
    private final LongSupplier applied;
    private final LeaderCheck leader;
    private final long longestSilenceMillis;
    private final Timeline commits = new Timeline();
    private final Delays delays;
    private final ReadIndex followers;
    private volatile long currentAtNanos = System.nanoTime();
    private volatile long lookedNanos = System.nanoTime();
    private long sleptNanos = System.nanoTime();
    private volatile boolean isLooking;
    private volatile boolean isStalled;

    public ProgressMonitor(
            RaftServer.Division division,
            RaftSettings settings,
            LongSupplier applied,
            LeaderCheck leader,
            Delays delays,
            ReadIndex followers) {
        super("minos-progress", SLEEP);
        this.division = division;
        this.applied = applied;
        this.leader = leader;
        this.delays = delays;
        this.followers = followers;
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
        delays.woke(Duration.ofNanos(System.nanoTime() - sleptNanos).minus(SLEEP));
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
            sleptNanos = System.nanoTime();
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
        Map<String, Long> synced = new HashMap<>(Map.of(division.getId().toString(), flushed));
        if (division.getInfo().isLeader()) {
            followers
                    .acknowledgements()
                    .within(delays.limit())
                    .forEach(id -> synced.put(id.toString(), followers.matchIndex(id)));
        }
        delays.sample(entries.getNextIndex() - 1, applied.getAsLong(), synced);
        boolean stalled = delays.unsynced().compareTo(STALL) > 0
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
