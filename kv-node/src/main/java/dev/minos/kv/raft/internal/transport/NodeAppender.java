package dev.minos.kv.raft.internal.transport;

import dev.minos.kv.internal.cluster.ClusterIdentity;
import dev.minos.kv.internal.cluster.Disks;
import dev.minos.kv.internal.cluster.Envelopes;
import dev.minos.kv.internal.cluster.StampingRpc;
import dev.minos.kv.raft.internal.read.ReadIndex;
import dev.minos.kv.raft.internal.read.Timeline;
import java.lang.reflect.Method;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/**
 * Ratis' gRPC log appender for one follower. It stamps each request with the cluster's identity, skips
 * {@code OvertakenEntries}, and reports snapshots to {@code Transfers}. The superclass is not part of Ratis' public API.
 * Runs on the appender's own threads.
 */
public final class NodeAppender extends GrpcLogAppender {
    private static final long COMMIT_INFO_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long IDLE_WAIT_MILLIS = 5;

    private final Observers.Group group;
    private final ClusterIdentity identity;
    private final ChunkBuffers buffers;
    private final Timeline calls;
    private final PauseTolerance pauses;
    private final AtomicLong chunks = new AtomicLong();
    private final AppenderSignal signal = new AppenderSignal();
    private final Pacing pacing = new Pacing(this::mayWait, System::nanoTime);
    private final AtomicLong refusedAtMatch = new AtomicLong(-1);
    private List<Author> authors = List.of();
    private long authorsIndex;
    private volatile boolean isListener;
    private volatile boolean sendsSnapshot;
    private boolean hadNothingToSend;
    private long commitInfoDueNanos = System.nanoTime();

    private NodeAppender(
            RaftServer.Division division,
            LeaderState leader,
            FollowerInfo follower,
            Observers observers,
            Timeline calls,
            PauseTolerance pauses) {
        super(division, leader, follower);
        this.isListener = division.getRaftConf().getPeer(follower.getId(), RaftPeerRole.LISTENER) != null;
        this.calls = calls;
        this.pauses = pauses;
        this.group = observers.of(division.getMemberId().getGroupId());
        this.identity = observers.identity();
        this.buffers = new ChunkBuffers(GrpcConfigKeys.Server.installSnapshotRequestElementLimit(
                division.getRaftServer().getProperties()));
    }

    public static LogAppender create(
            RaftServer.Division division, LeaderState leader, FollowerInfo follower, Observers observers) {
        Observers.Group group = observers.of(division.getMemberId().getGroupId());
        long term = division.getInfo().getCurrentTerm();
        boolean isFirst = observers.isFirst(division.getMemberId().getGroupId());
        BackoffReset backoff = new BackoffReset(follower.getErrorState(), System::nanoTime);
        Timeline calls = new Timeline();
        PauseTolerance pauses = new PauseTolerance();
        Consumer<AppendEntriesReplyProto> replies = reply -> {
            backoff.replied();
            pauses.responded();
            group.strain().replied(follower.getId().toString(), reply);
            group.reads().acknowledgements().replied(follower.getId(), term, calls, reply);
            if (isFirst) {
                observers.gate().replied(follower.getId().toString(), term, reply);
            }
        };
        NodeAppender appender = new NodeAppender(
                division, new ObservedLeader(leader, group.reads(), replies), follower, observers, calls, pauses);
        group.reads().appending(leader, appender);
        if (!appender.isForMember()) {
            group.joining().add(new Appenders.Staged(leader, appender, appender.chunks));
        }
        return pauses.around(appender);
    }

    private boolean isForMember() {
        return getServer().getRaftConf().getPeer(getFollowerId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) != null;
    }

    /**
     * A leader that is elected during a removal completes it with its first entry, but keeps the appender of the removed
     * member. A join under that id would fail, and so would every later membership change. A restart drops the appender.
     */
    @Override
    public void start() {
        if (isForMember() || getLeaderState().isFollowerBootstrapping(getFollower())) {
            super.start();
        } else {
            getLeaderState().restart(this);
        }
    }

    /**
     * Ratis marks only voters as caught up when it has added them. It would wait for this listener in every later join,
     * and stop replicating to it when such a join fails. The method that ends this is not public.
     */
    public void endStagingOfListener() {
        isListener = true;
        try {
            Method catchUp = getFollower().getClass().getDeclaredMethod("catchUp");
            catchUp.setAccessible(true);
            catchUp.invoke(getFollower());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this release of Ratis has no FollowerInfoImpl.catchUp", e);
        }
    }

    public boolean sendsSnapshot() {
        return sendsSnapshot;
    }

    /** The superclass needs Ratis' own transport. */
    @Override
    public GrpcServicesImpl getServerRpc() {
        return (GrpcServicesImpl) ((StampingRpc) getServer().getRaftServer().getServerRpc()).grpc();
    }

    @Override
    public AwaitForSignal getEventAwaitForSignal() {
        return signal;
    }

    /**
     * Ratis wakes every appender after each reply and whenever any follower's commit index moves: some twenty times for
     * one entry among five nodes, nearly always to find nothing to send. Any thread.
     */
    @Override
    public void notifyLogAppender() {
        if (sendsSnapshot
                || getLeaderState().isFollowerBootstrapping(getFollower())
                || (!pacing.isPaused() && hasWork())) {
            signal.signal();
        }
    }

    /** Without a stream to the follower and without entries, Ratis would spin until the next heartbeat is due. */
    @Override
    public long getWaitTimeMs() {
        long pause = pacing.pauseMillis();
        return pause > 0 ? pause : Math.max(super.getWaitTimeMs(), hadNothingToSend ? IDLE_WAIT_MILLIS : 0);
    }

    private boolean mayWait() {
        RaftConfiguration members = getServer().getRaftConf();
        ReadIndex reads = group.reads();
        return Pacing.isSpare(getFollowerId(), getServer().getId(), members.getCurrentPeers(), reads::matchIndex)
                && members.getPreviousPeers().isEmpty()
                && getHeartbeatWaitTimeMs() > 0
                && !reads.servesReads(getFollowerId());
    }

    private boolean hasWork() {
        try {
            return shouldSendAppendEntries();
        } catch (IllegalStateException logIsClosed) {
            return true;
        }
    }

    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        sendsSnapshot = false;
        boolean isSilent = group.silentTerm().get() == getServer().getInfo().getCurrentTerm();
        AppendEntriesRequestProto request = isSilent ? null : super.newAppendEntriesRequest(callId, heartbeat);
        hadNothingToSend = request == null;
        if (request == null) {
            return null;
        }
        pauses.asking(this);
        calls.add(callId, System.nanoTime());
        if (request.getEntriesCount() > 0) {
            pacing.sent();
        } else if (request.hasPreviousLog()) {
            resendIfUnacknowledged(request.getPreviousLog().getIndex());
        }
        AppendEntriesRequestProto.Builder changed = request.toBuilder().setLeaderCommit(safeCommit(request));
        if (isListener) {
            // Until it restarts, a new listener has the role of a follower. This flag keeps its election timer off.
            changed.setInitializing(true);
        }
        // The addresses and commit indexes of all members are most of a small request. A follower uses them only to
        // keep log entries that others still need, for which old values are safe.
        long now = System.nanoTime();
        if (now - commitInfoDueNanos >= 0 || changed.getInitializing()) {
            commitInfoDueNanos = now + COMMIT_INFO_NANOS;
        } else {
            changed.clearCommitInfos();
        }
        return changed.setServerRequest(Disks.addressed(
                        identity.stamp(request.getServerRequest()),
                        getFollower().getPeer()))
                .setUnknownFields(new LeaderHistory(group.applied().get(), authors(request)).encode())
                .build();
    }

    /**
     * When a stream breaks, Ratis forgets the requests that await a reply, and heartbeats acknowledge nothing. The log's last entry
     * would then be committed only with the next, and a new leader takes none before its first is committed.
     *
     * @param sent the last entry that was sent, while no request awaits a reply
     */
    private void resendIfUnacknowledged(long sent) {
        if (sent > getFollower().getMatchIndex()
                && sent > getRaftLog().getLastCommittedIndex()
                && sent == getRaftLog().getNextIndex() - 1) {
            getFollower().computeNextIndex(next -> Math.min(next, sent));
        }
    }

    /** The log is read only while the follower is at an entry of an earlier term, and then once for each such entry. */
    private synchronized List<Author> authors(AppendEntriesRequestProto request) {
        boolean isEarlier = request.hasPreviousLog() && request.getPreviousLog().getTerm() < request.getLeaderTerm();
        long index = isEarlier ? request.getPreviousLog().getIndex() : -1;
        if (authors.isEmpty() || index != authorsIndex) {
            Author leader = new Author(request.getLeaderTerm(), group.proposer().toByteString());
            Author earlier = Author.upTo(getRaftLog(), index);
            authors = earlier == null ? List.of(leader) : List.of(leader, earlier);
            authorsIndex = index;
        }
        return authors;
    }

    /**
     * Ratis never goes back behind what a follower has acknowledged, so one that returns from an older copy of its disk would
     * never catch up. A single refusal may only have been overtaken by an acknowledgement.
     */
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        long match = getFollower().getMatchIndex();
        boolean hasForgotten = replyNextIndex <= match && refusedAtMatch.getAndSet(match) == match;
        return hasForgotten && replyNextIndex != requestFirstIndex
                ? replyNextIndex
                : super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
    }

    /** Given no previous entry, a follower commits one more than the request carries, although that may be another leader's. */
    static long safeCommit(AppendEntriesRequestProto request) {
        return request.hasPreviousLog()
                ? request.getLeaderCommit()
                : Math.min(request.getLeaderCommit(), request.getEntriesCount() - 1);
    }

    @Override
    public @Nullable TermIndex getPrevious(long nextIndex) {
        TermIndex snapshot = group.overtaken().in(getRaftLog());
        return snapshot != null && snapshot.getIndex() == nextIndex - 1 ? snapshot : super.getPrevious(nextIndex);
    }

    @Override
    public @Nullable SnapshotInfo shouldInstallSnapshot() {
        TermIndex snapshot = group.overtaken().in(getRaftLog());
        return snapshot != null && getFollower().getNextIndex() <= snapshot.getIndex()
                ? getServer().getStateMachine().getLatestSnapshot()
                : super.shouldInstallSnapshot();
    }

    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String requestId, SnapshotInfo snapshot) {
        sendsSnapshot = true;
        Iterable<InstallSnapshotRequestProto> requests = group.transfers()
                .noting(getFollower(), buffers.holding(super.newInstallSnapshotRequests(requestId, snapshot)));
        return () -> stamped(requests.iterator());
    }

    private Iterator<InstallSnapshotRequestProto> stamped(Iterator<InstallSnapshotRequestProto> requests) {
        return new Iterator<>() {
            private long sent;

            @Override
            public boolean hasNext() {
                return requests.hasNext();
            }

            @Override
            public InstallSnapshotRequestProto next() {
                // A transfer that starts over makes progress only once it gets further than before.
                chunks.accumulateAndGet(++sent, Math::max);
                return Envelopes.stamped(
                        requests.next(), identity, getFollower().getPeer());
            }
        };
    }
}
