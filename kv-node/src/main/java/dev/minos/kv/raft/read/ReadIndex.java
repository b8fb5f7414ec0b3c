package dev.minos.kv.raft.read;

import dev.minos.kv.raft.NotLeadingException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that this node led the group at some moment after a read arrived (Raft §8, Ongaro's thesis §6.4).
 * It triggers heartbeats and watches their replies through {@code NodeAppender}.
 *
 * <p>Ratis' own read index is not used because it skips the confirmation when an earlier read was confirmed at the same
 * commit index; a leader that was cut off then answers from the past.
 *
 * <p>A round takes the term and the commit index, then notes for each follower the id that its next append request will
 * carry, and only then triggers the heartbeats. A SUCCESS reply to a request with at least that id was given by a
 * follower which, after the round began, had no higher term than ours. When a majority has replied so, no leader of a
 * higher term had been elected when the round began (its voters and our majority share a node, and that node would have
 * had the higher term), so nothing newer than our commit index can have been acknowledged before. While members change
 * both majorities are required.
 *
 * <p>Heartbeats go only to the followers that confirmed the previous round, which are just enough for a majority. The
 * caller widens a round that takes long with {@link #askAll}. The choice affects cost and latency, never what counts as
 * a confirmation.
 *
 * <p>Any thread. Ratis' threads bring replies; futures are never completed while the lock is held.
 */
public final class ReadIndex {
    /** Every so many rounds all followers are asked, to find the fastest ones again. */
    private static final int ROUNDS_PER_CHOICE = 64;

    private static final long READER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CommitNotices notices = new CommitNotices();
    private final Acknowledgements acknowledgements = new Acknowledgements();
    private final Map<RaftPeerId, Long> lastReadNanos = new ConcurrentHashMap<>();
    private final Object lock = new Object();
    private @Nullable LeaderState leadership;
    private final Map<RaftPeerId, LogAppender> appenders = new HashMap<>();
    private @Nullable Round round;
    private Set<RaftPeerId> lastConfirmedBy = Set.of();
    private long rounds;

    /** One confirmation. Its maps are guarded by the lock of the group. */
    private static final class Round {
        final CompletableFuture<Long> done = new CompletableFuture<>();
        final RaftServer.Division division;
        final long term;
        final long commit;
        final Map<LogAppender, Long> firstCallIds = new HashMap<>();
        final Set<RaftPeerId> confirmedBy = new HashSet<>();

        Round(RaftServer.Division division, long term, long commit) {
            this.division = division;
            this.term = term;
            this.commit = commit;
            confirmedBy.add(division.getId());
        }
    }

    /** Ratis made the sender for one follower: at the begin of a leadership, for a new member, after a restart. */
    public void appending(LeaderState leader, LogAppender appender) {
        Round failed = null;
        boolean join = false;
        synchronized (lock) {
            if (leadership != leader) {
                leadership = leader;
                appenders.clear();
                lastConfirmedBy = Set.of();
                failed = round;
                round = null;
            }
            appenders.put(appender.getFollowerId(), appender);
            if (round != null) {
                round.firstCallIds.put(appender, appender.getCallId());
                join = true;
            }
        }
        if (failed != null) {
            failed.done.completeExceptionally(new NotLeadingException("leadership changed during the read"));
        }
        if (join) {
            appender.triggerHeartbeat();
        }
    }

    /** Starts a round, which takes the place of a round that is still under way. The future has the index that a read must have seen applied. */
    public CompletableFuture<Long> start(RaftServer.Division division) {
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        if (!info.isAlive() || !info.isLeader() || !info.isLeaderReady()) {
            return CompletableFuture.failedFuture(new NotLeadingException("this node is not the leader"));
        }
        Round started = new Round(division, term, division.getRaftLog().getLastCommittedIndex());
        RaftConfiguration members = division.getRaftConf();
        List<LogAppender> asked = new ArrayList<>();
        synchronized (lock) {
            boolean all = rounds++ % ROUNDS_PER_CHOICE == 0 || !isQuorum(members, lastConfirmedBy);
            for (LogAppender appender : appenders.values()) {
                started.firstCallIds.put(appender, appender.getCallId());
                if (all || lastConfirmedBy.contains(appender.getFollowerId())) {
                    asked.add(appender);
                }
            }
            round = started;
        }
        if (hasMajorities(started)) {
            finish(started);
        } else if (info.isLeader() && info.getCurrentTerm() == term) {
            asked.forEach(LogAppender::triggerHeartbeat);
        } else {
            // It ended after the first look; whoever resigned has perhaps not seen this round.
            resigned();
        }
        return started.done;
    }

    /** Sends a heartbeat to every follower that has not confirmed the running round, if there is one. */
    public void askAll() {
        List<LogAppender> missing = new ArrayList<>();
        synchronized (lock) {
            if (round == null) {
                return;
            }
            for (LogAppender appender : appenders.values()) {
                if (!round.confirmedBy.contains(appender.getFollowerId())) {
                    missing.add(appender);
                }
            }
        }
        missing.forEach(LogAppender::triggerHeartbeat);
    }

    /** On the leader: tells one follower soon that an index is committed, unless it knows. Unknown names are ignored. */
    public void announceCommit(String follower, long index) {
        LogAppender appender = null;
        synchronized (lock) {
            // RaftPeerId.valueOf would cache every name that a request brings.
            for (LogAppender candidate : appenders.values()) {
                if (candidate.getFollowerId().toString().equals(follower)) {
                    appender = candidate;
                }
            }
        }
        if (appender != null) {
            lastReadNanos.put(appender.getFollowerId(), System.nanoTime());
            notices.request(appender, index);
            // Entries may have been held back for a batch.
            appender.notifyLogAppender();
        }
    }

    /** On the leader: whether a follower has lately served a consistent read, which waits for every committed entry. */
    public boolean servesReads(RaftPeerId follower) {
        Long last = lastReadNanos.get(follower);
        return last != null && System.nanoTime() - last < READER_NANOS;
    }

    /** This node leads no more: nobody is asked on its behalf, and whoever waits shall look for the new leader at once. */
    public void resigned() {
        Round failed;
        synchronized (lock) {
            failed = round;
            round = null;
        }
        if (failed != null) {
            failed.done.completeExceptionally(new NotLeadingException("leadership ended during the read"));
        }
    }

    /**
     * On the leader, a moment after something was committed: followers hear of it with the next entry, or, where none is
     * under way, by a heartbeat now. Otherwise their own state, and watches there, would lag by half an election timeout.
     */
    public void announceCommit(RaftServer.Division division) {
        RaftLog log = division.getRaftLog();
        if (log.getNextIndex() > log.getLastCommittedIndex() + 1) {
            return;
        }
        long committed = log.getLastCommittedIndex();
        for (LogAppender appender : appenders()) {
            appender.triggerHeartbeat();
            if (appender.getFollower().getMatchIndex() < committed) {
                notices.request(appender, committed);
            }
        }
    }

    /**
     * On the leader: the last index that is on a follower's disk, as far as it has answered; -1 for none. Who has just come
     * back, and is sent heartbeats only, tells what it knows to be committed.
     */
    public long matchIndex(RaftPeerId follower) {
        LogAppender appender;
        synchronized (lock) {
            appender = appenders.get(follower);
        }
        if (appender == null) {
            return -1;
        }
        FollowerInfo known = appender.getFollower();
        return Math.max(known.getMatchIndex(), known.getCommitIndex());
    }

    /** The senders of this node's latest leadership. */
    public List<LogAppender> appenders() {
        synchronized (lock) {
            return List.copyOf(appenders.values());
        }
    }

    public Acknowledgements acknowledgements() {
        return acknowledgements;
    }

    public void replied(LogAppender appender, AppendEntriesReplyProto reply) {
        notices.sendIfDue(appender);
        Round running;
        boolean confirmed;
        synchronized (lock) {
            running = round;
            if (running == null) {
                return;
            }
            confirmed = confirms(running, appender, reply);
            if (confirmed) {
                running.confirmedBy.add(appender.getFollowerId());
            }
        }
        if (confirmed && hasMajorities(running)) {
            finish(running);
        }
    }

    private static boolean confirms(Round round, LogAppender appender, AppendEntriesReplyProto reply) {
        Long first = round.firstCallIds.get(appender);
        return first != null
                && reply.getResult() == AppendResult.SUCCESS
                // The reply may still carry the follower's term from before it learned ours.
                && reply.getTerm() <= round.term
                && appender.getCallIdComparator().compare(reply.getServerReply().getCallId(), first) >= 0;
    }

    private boolean hasMajorities(Round round) {
        RaftConfiguration members = round.division.getRaftConf();
        synchronized (lock) {
            return isQuorum(members, round.confirmedBy);
        }
    }

    /** Whether the followers are a quorum together with this node. */
    public static boolean completesQuorum(RaftServer.Division division, Set<RaftPeerId> followers) {
        Set<RaftPeerId> nodes = new HashSet<>(followers);
        nodes.add(division.getId());
        return isQuorum(division.getRaftConf(), nodes);
    }

    public static boolean isQuorum(RaftConfiguration members, Set<RaftPeerId> nodes) {
        Collection<RaftPeer> previous = members.getPreviousPeers();
        return isMajority(members.getCurrentPeers(), nodes) && (previous.isEmpty() || isMajority(previous, nodes));
    }

    static boolean isMajority(Collection<RaftPeer> members, Set<RaftPeerId> confirmedBy) {
        int confirmed = 0;
        for (RaftPeer member : members) {
            confirmed += confirmedBy.contains(member.getId()) ? 1 : 0;
        }
        return 2 * confirmed > members.size();
    }

    private void finish(Round finished) {
        synchronized (lock) {
            if (round == finished) {
                lastConfirmedBy = finished.confirmedBy;
                round = null;
            }
        }
        DivisionInfo info = finished.division.getInfo();
        if (info.isLeader() && info.getCurrentTerm() == finished.term) {
            finished.done.complete(finished.commit);
        } else {
            finished.done.completeExceptionally(new NotLeadingException("leadership ended during the read"));
        }
    }
}
