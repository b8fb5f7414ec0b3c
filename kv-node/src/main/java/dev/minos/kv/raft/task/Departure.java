package dev.minos.kv.raft.task;

import dev.minos.kv.cluster.ClusterRecord;
import dev.minos.kv.cluster.Envelopes;
import dev.minos.kv.cluster.StampingRpc;
import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.Ending;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.inbound.Candidacy;
import dev.minos.kv.raft.transport.Observers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a node that has been removed. Its own log cannot tell: a list of members without it may be an old one, or may never be
 * committed. So a member that hears from no leader asks the nodes that it knows, and leaves only on a leader's word.
 * It runs until it has left every group, because the others may still need its vote.
 */
public final class Departure extends Chore {
    private static final Logger log = LoggerFactory.getLogger(Departure.class);
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final List<KvGroup> groups;
    private final List<Candidacy> candidacies;
    private final StampingRpc rpc;
    private final ClusterRecord record;
    private final Duration patience;
    private final Ending ending;
    private final long bornNanos = System.nanoTime();

    public Departure(
            List<KvGroup> groups,
            List<Candidacy> candidacies,
            StampingRpc rpc,
            Observers observers,
            Duration electionMin) {
        super("minos-departure", PERIOD);
        this.groups = groups;
        this.rpc = rpc;
        this.candidacies = candidacies;
        this.record = observers.identity().record();
        this.patience = electionMin;
        this.ending = observers.ending();
    }

    @Override
    protected void look() {
        try {
            if (!record.isJoining() || groups.stream().anyMatch(KvGroup::isDismissed)) {
                leaveIfRemoved();
            } else if (candidacies.stream().allMatch(Candidacy::isConfirmed)) {
                record.recordJoining(false);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        candidacies.forEach(Candidacy::update);
    }

    private void leaveIfRemoved() throws IOException {
        for (KvGroup group : groups) {
            if (!group.isDismissed() && isRemoved(group)) {
                record.recordJoining(true);
                group.dismiss();
                log.atInfo().addKeyValue("group", group.number()).log("a leader says that this node is no member");
            }
        }
        if (groups.stream().allMatch(KvGroup::isDismissed)) {
            ending.removed();
            close();
        }
    }

    private boolean isRemoved(KvGroup group) {
        RaftServer.Division division = group.division();
        Duration silence = group.sinceLeaderContact().orElse(Duration.ofNanos(System.nanoTime() - bornNanos));
        // A member first gives an election its time.
        if (division.getInfo().isLeader() || silence.compareTo(patience.multipliedBy(group.isMember() ? 4 : 1)) < 0) {
            return false;
        }
        boolean isListener = division.getRaftConf().getPeer(division.getId(), RaftPeerRole.LISTENER) != null;
        Deque<RaftPeer> unasked = new ArrayDeque<>(division.getRaftConf().getAllPeers());
        Set<RaftPeerId> asked = new HashSet<>(Set.of(division.getId()));
        while (!unasked.isEmpty()) {
            RaftPeer peer = unasked.removeFirst();
            RequestVoteReplyProto reply = asked.add(peer.getId()) ? ask(division, peer) : null;
            RaftPeer leader = reply == null ? null : Envelopes.leaderIn(reply);
            // Leaders before 0.8.0, which do not name themselves, say it to every listener.
            if (reply != null && reply.getShouldShutdown() && (leader != null || !isListener)) {
                // An earlier leader does not know of a later join.
                TermIndex last = division.getRaftLog().getLastEntryTermIndex();
                return last == null || last.getTerm() <= reply.getTerm();
            }
            // The leader may have joined while this node was down.
            if (leader != null) {
                unasked.addFirst(leader);
            }
        }
        return false;
    }

    /** The question is a pre-vote, which builds before 0.8.0 answer too. It claims an empty log, so that it is not granted. */
    private @Nullable RequestVoteReplyProto ask(RaftServer.Division division, RaftPeer peer) {
        try {
            rpc.addRaftPeers(List.of(peer));
            return rpc.askForVote(RequestVoteRequestProto.newBuilder()
                    .setServerRequest(Envelopes.header(division, peer.getId()))
                    .setCandidateLastEntry(TermIndex.INITIAL_VALUE.toProto())
                    .setPreVote(true)
                    .build());
        } catch (IOException | RuntimeException unreachable) {
            return null;
        }
    }
}
