package dev.minos.kv.raft.task;

import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.transport.Observers;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Campaigns early for a leader whose process has ended. A follower of Ratis looks at its clock once in an election
 * timeout, and so misses a dead leader for up to two of them. Here a leader that skipped a heartbeat is knocked at: where
 * its machine answers that nobody listens at its port any more, there is nothing to wait for. A leader that is cut off,
 * stopped or slow does not refuse (packets are lost, or the kernel accepts for it), and is given its whole timeout.
 *
 * <p>An election is safe at any time (Raft §5.2, §5.4.1); it only costs something. So the followers try one after the
 * other in the order of their names, and none twice in five seconds for the same leader, should some firewall refuse in the
 * name of one that lives. Who lacks an entry that others have is voted down, and leaves a term without a leader, for
 * which Ratis lets nobody campaign early: so who has only just started, and may still lack some, comes last. The election
 * itself is the one that Ratis holds when a leader hands over (thesis §3.10).
 */
public final class FastFailover extends Chore {
    private static final Logger log = LoggerFactory.getLogger(FastFailover.class);
    private static final Duration PERIOD = Duration.ofMillis(40);
    private static final int KNOCK_MILLIS = 100;
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** In which a node is sent what it has missed. */
    private static final long CATCHING_UP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final RaftServer server;
    private final List<KvGroup> groups;
    private final Observers observers;
    private final long patienceMillis;
    private final long turnMillis;
    private final Map<KvGroup, Leader> leaders = new HashMap<>();
    private final Map<KvGroup, Campaign> campaigns = new HashMap<>();
    private final long bornNanos = System.nanoTime();
    private long calls;

    /** The last one that was known. */
    private record Leader(RaftPeerId id, long term, long seenNanos) {}

    /** This member's last one, for the place of {@code leader}. */
    private record Campaign(RaftPeerId leader, long nanos) {}

    public FastFailover(RaftServer server, List<KvGroup> groups, Observers observers, Duration electionMin) {
        super("minos-succession", PERIOD);
        this.server = server;
        this.groups = groups;
        this.observers = observers;
        // No vote could be sent earlier: see VotePromise.
        this.patienceMillis = electionMin.toMillis();
        this.turnMillis = electionMin.toMillis() / 2;
    }

    @Override
    protected void look() {
        groups.forEach(this::look);
    }

    private void look(KvGroup group) {
        DivisionInfo info = group.division().getInfo();
        if (!info.isAlive() || !info.isFollower()) {
            return;
        }
        RaftPeerId id = info.getLeaderId();
        if (id != null) {
            Leader leader = new Leader(id, info.getCurrentTerm(), System.nanoTime());
            leaders.put(group, leader);
            long silentMillis =
                    info.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs();
            succeed(group, leader, 0, silentMillis - patienceMillis);
            return;
        }
        Leader last = leaders.get(group);
        if (last != null) {
            // Somebody campaigned, and is given the time of a turn to win.
            succeed(group, last, 1, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - last.seenNanos));
        }
    }

    /**
     * Campaigns when it is this member's turn, and the leader has really ended.
     *
     * @param first the earliest turn that is still to come
     * @param waitedMillis since turn 0
     */
    private void succeed(KvGroup group, Leader last, int first, long waitedMillis) {
        if (waitedMillis < first * turnMillis) {
            return; // As nearly always: a leader that is heard of costs no more than this.
        }
        int turn = turn(group.division(), last.id);
        if (turn >= 0 && waitedMillis >= Math.max(first, turn) * turnMillis && isRested(group, last.id)) {
            InetSocketAddress address = group.raftAddress(last.id);
            if (address != null && isRefused(address)) {
                campaigns.put(group, new Campaign(last.id, System.nanoTime()));
                campaign(group.division(), last);
            }
        }
    }

    private boolean isRested(KvGroup group, RaftPeerId leader) {
        Campaign last = campaigns.get(group);
        return last == null || !last.leader.equals(leader) || System.nanoTime() - last.nanos > PAUSE_NANOS;
    }

    /** How many other followers are asked first; -1 where this member does not vote. */
    private int turn(RaftServer.Division division, RaftPeerId leader) {
        boolean isNew = System.nanoTime() - bornNanos < CATCHING_UP_NANOS;
        // The others do not know who is new, and take their turns without it.
        int before = isNew ? division.getRaftConf().getCurrentPeers().size() - 1 : 0;
        boolean votes = false;
        for (RaftPeer peer : division.getRaftConf().getCurrentPeers()) {
            int order = peer.getId().toString().compareTo(division.getId().toString());
            votes |= order == 0;
            before += order < 0 && !peer.getId().equals(leader) ? 1 : 0;
        }
        return votes ? before : -1;
    }

    /**
     * Whether no process listens at the address; silence proves nothing. A TCP proxy in front of a dead process accepts the
     * connection and then closes it, whereas a node sends its HTTP/2 settings or waits for the TLS handshake.
     */
    static boolean isRefused(InetSocketAddress address) {
        try (Socket knock = new Socket(Proxy.NO_PROXY)) {
            // A name is looked up again, since an address that was unresolved once stays so.
            knock.connect(new InetSocketAddress(address.getHostString(), address.getPort()), KNOCK_MILLIS);
            knock.setSoTimeout(KNOCK_MILLIS);
            return isClosed(knock);
        } catch (ConnectException refused) {
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    private static boolean isClosed(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException reset) {
            return true;
        }
    }

    private void campaign(RaftServer.Division division, Leader leader) {
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        // A member that has nothing of the leader's term lacks what the others have, and would only raise the term.
        if (last == null || last.getTerm() != leader.term) {
            return;
        }
        log.atInfo().addKeyValue("leader", leader.id).log("the leader's process has ended: campaigning");
        // Followers speak to each other in elections only, so a connection may have failed long ago.
        observers.connections().replaceForVotes(division);
        Lock turn = observers.of(division.getMemberId().getGroupId()).voting().turn();
        turn.lock();
        try {
            server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setRequestorId(leader.id.toByteString())
                            .setReplyId(division.getId().toByteString())
                            .setCallId(++calls)
                            .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                    .setId(division.getMemberId().getGroupId().toByteString())))
                    .setLeaderLastEntry(last.toProto())
                    .build());
        } catch (IOException e) {
            log.warn("could not start an election; waiting for the election timeout", e);
        } finally {
            turn.unlock();
        }
    }
}
