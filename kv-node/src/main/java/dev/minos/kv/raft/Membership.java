package dev.minos.kv.raft;

import static dev.minos.kv.raft.AdminRequests.send;
import static dev.minos.kv.raft.AdminRequests.timed;

import dev.minos.kv.cluster.ChangeRejectedException;
import dev.minos.kv.cluster.Disks;
import dev.minos.kv.cluster.HandedOverException;
import dev.minos.kv.cluster.InvalidChangeException;
import dev.minos.kv.cluster.JoinStatus;
import dev.minos.kv.cluster.Removal;
import dev.minos.kv.raft.group.Conf;
import dev.minos.kv.raft.group.Join;
import dev.minos.kv.raft.group.MemberCheck;
import dev.minos.kv.raft.group.PeerAddresses;
import dev.minos.kv.support.Daemons;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the members and the leader of one Raft group. Only the leader can do either, and a change has taken effect
 * when its future completes. Any thread that may block can call it.
 */
public final class Membership {
    /** Matches Ratis' messages for a transfer that it rejects before it does anything. */
    private static final Pattern NOT_BEGUN = Pattern.compile("refused to transfer leadership|: a previous .* exists");

    private static final String CANNOT_MOVE =
            "the leadership cannot move during a membership change or another transfer; try again";

    private static final Logger log = LoggerFactory.getLogger(Membership.class);
    private static final Duration RECORDING_WAIT = Duration.ofSeconds(2);

    /** A listener (non-voter) delays no commit, so its lag only has to stay bounded. */
    private static final Duration LISTENER_LAG = Duration.ofSeconds(10);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId client = ClientId.randomId();
    private final LongSupplier callIds;

    private final Join.Context joins;
    private final MemberCheck check;
    private final HandOver leadership;
    private volatile @Nullable Join lastJoin;

    Membership(
            RaftServer server,
            RaftServer.Division division,
            LongSupplier callIds,
            Join.Context joins,
            MemberCheck check) {
        this.check = check;
        this.leadership = new HandOver(server, division, callIds, check);
        this.joins = joins;
        this.server = server;
        this.division = division;
        this.callIds = callIds;
    }

    /**
     * Adds a node that has started with no members of its own. Adding a member again updates its addresses, and can
     * promote a listener. The future times out after ten seconds, but the join continues while it makes progress; a
     * repeated call waits for the same join.
     *
     * @param peer the node; if its part is {@code ACQUAINTANCE}, a member keeps its role, and a new node becomes a
     *     voter
     */
    public synchronized CompletableFuture<Void> add(Peer peer, HttpProbe http) {
        Join running = runningJoin();
        if (running != null) {
            return running.serves(peer)
                    ? timed(running.result())
                    : busy(running.peer().id() + " is joining; try again, or cancel that join with /remove");
        }
        RaftPeer added = peer.toRaft();
        Conf current = members();
        Optional<RaftPeer> known = current.all()
                .filter(member -> member.getId().equals(added.getId()))
                .findFirst();
        Optional<RaftPeer> there = current.all()
                .filter(member -> member.getAddress().equals(added.getAddress())
                        && !member.getId().equals(added.getId()))
                .findFirst();
        // Members that trade addresses are recorded one at a time, so two of them share an address meanwhile.
        if (there.isPresent() && (known.isEmpty() || runsAt(there.get(), peer.raft()))) {
            return refused("member " + there.get().getId() + " already uses the address " + added.getAddress()
                    + "; remove it first");
        }
        if (known.isPresent()) {
            boolean isVoter = current.voterIds().contains(peer.id());
            if (isVoter && peer.part() == Peer.Part.LISTENER) {
                return refused(peer.id() + " is a voter; to make it a listener, remove it and let it join again");
            }
            CompletableFuture<Void> moved = move(known.get(), PeerAddresses.moved(known.get(), peer), http);
            return !isVoter && peer.part() == Peer.Part.VOTER
                    ? timed(moved.thenComposeAsync(done -> promote(peer, http), Daemons.BLOCKING))
                    : moved;
        }
        boolean isRemote =
                peer.raft().isUnresolved() || !peer.raft().getAddress().isLoopbackAddress();
        if (isRemote
                && Stream.of(division.getPeer().getAddress(), division.getPeer().getDataStreamAddress())
                        .anyMatch(
                                own -> own != null && !own.isEmpty() && PeerAddresses.isWildcard(Peer.address(own)))) {
            return refused(division.getId() + " has no address that other hosts can connect to; restart it with"
                    + " --advertise-http and --advertise-raft");
        }
        Duration lag = peer.part() == Peer.Part.LISTENER
                ? LISTENER_LAG
                : check.delays().limit();
        return timed(join(
                peer,
                http,
                new Join.Goal(
                        (complete, disk) -> stage(current, complete, disk),
                        () -> members().has(peer.id()),
                        lag)));
    }

    private CompletableFuture<Void> join(Peer peer, HttpProbe http, Join.Goal goal) {
        Join join = new Join(peer, joins.addresses().raftOfJoining(peer.toRaft(), members()), joins, http);
        lastJoin = join;
        join.start(goal);
        return join.result();
    }

    private CompletableFuture<Void> stage(Conf current, Peer peer, @Nullable String disk) {
        RaftPeer added = Disks.with(peer.toRaft(), disk);
        return change(current, peer.part() == Peer.Part.LISTENER ? current.listening(added) : current.voting(added));
    }

    /**
     * Removes a listener that keeps up, and at once adds it as a voter. One change for both would name it in two roles, and
     * Ratis cannot start a leader with such a list of members.
     */
    private synchronized CompletableFuture<Void> promote(Peer peer, HttpProbe http) {
        String id = peer.id();
        RaftPeer listener = division.getRaftConf().getPeer(RaftPeerId.valueOf(id), RaftPeerRole.LISTENER);
        if (listener == null || runningJoin() != null) {
            return busy("another membership change has come first; try again");
        }
        Join.Change steps = (complete, disk) -> check.canCommit(List.of(id))
                .thenComposeAsync(
                        keepsUp -> keepsUp
                                ? replaceListener(complete, disk)
                                : busy(id
                                        + " has not synced a new log entry in time, so it cannot vote now; try again"),
                        Daemons.BLOCKING);
        // The promoted node keeps its committed HTTP address.
        String served = listener.getDataStreamAddress();
        Peer committed = new Peer(id, peer.raft(), served == null || served.isEmpty() ? null : Peer.address(served));
        return join(
                committed, http, new Join.Goal(steps, () -> members().voterIds().contains(id), LISTENER_LAG));
    }

    private CompletableFuture<Void> replaceListener(Peer voter, @Nullable String disk) {
        Conf current = members();
        String halfDone = voter.id() + " is no listener any more, and may not have become a voter; if /status does not"
                + " list it, start it with --join";
        return change(current, current.without(voter.id()))
                .thenComposeAsync(
                        removed -> stage(members(), voter, disk)
                                .exceptionallyCompose(
                                        failure -> CompletableFuture.failedFuture(new IOException(halfDone, failure))),
                        Daemons.BLOCKING);
    }

    /**
     * Updates a member's addresses. The node there must have the member's own disk, since another would lack its votes.
     */
    private CompletableFuture<Void> move(RaftPeer from, RaftPeer to, HttpProbe http) {
        InetSocketAddress address = Peer.address(joins.addresses().raft(to));
        if (!Disks.allows(from, joins.identity().diskAt(from.getId().toString(), address, joins.tls()))) {
            return refused("member " + from.getId() + " has another disk than the node at " + Peer.hostAndPort(address)
                    + ": is the right volume mounted? If that disk is lost, remove " + from.getId() + " first");
        }
        if (from.getAddress().equals(to.getAddress())
                && Objects.equals(from.getDataStreamAddress(), to.getDataStreamAddress())) {
            Conf current = members();
            return timed(change(current, current));
        }
        boolean isAlone = members().all().count() == 1 && joins.addresses().isMoving();
        if (!isAlone && !runsAt(to, address)) {
            return refused("member " + from.getId() + " already exists at " + from.getAddress()
                    + ", and does not respond with its data at "
                    + joins.addresses().raft(to)
                    + "; check --advertise-raft and its certificate, or remove it and give the new node another id");
        }
        if (!isAlone && !Objects.equals(from.getDataStreamAddress(), to.getDataStreamAddress())) {
            try {
                joins.verifyHttp(to.getId().toString(), Peer.address(to.getDataStreamAddress()), http);
            } catch (IOException | InvalidChangeException e) {
                return refused(to.getId() + " keeps its addresses: " + e.getMessage());
            }
        }
        Conf current = members();
        return timed(change(current, current.updating(peer -> peer.getId().equals(to.getId()) ? to : peer)));
    }

    /**
     * Records the disks of members that have none. It waits briefly for the change, so that other changes do not find
     * the group busy.
     */
    synchronized void recordDisks(Map<String, String> disks) {
        if (runningJoin() != null) {
            return;
        }
        Conf current = members();
        Conf next = current.updating(peer ->
                Disks.of(peer) == null ? Disks.with(peer, disks.get(peer.getId().toString())) : peer);
        change(current, next)
                .thenRun(() ->
                        log.atInfo().addKeyValue("members", disks.keySet()).log("disks recorded"))
                .exceptionally(triedAgainLater -> null)
                .completeOnTimeout(null, RECORDING_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private boolean runsAt(RaftPeer member, InetSocketAddress address) {
        return joins.identity().runsAt(member.getId().toString(), address, joins.tls());
    }

    private @Nullable Join runningJoin() {
        Join last = lastJoin;
        return last == null || last.result().isDone() ? null : last;
    }

    /**
     * Returns whether a join is past its first contact. Ratis refuses other changes while it stages a node, but not
     * between the two steps of a promotion.
     */
    private boolean isStaging() {
        return joining()
                .filter(join -> join.phase() != JoinStatus.Phase.CONTACTING)
                .isPresent();
    }

    /** Returns the join in progress, which only a leader has. */
    public Optional<JoinStatus> joining() {
        return Optional.ofNullable(runningJoin()).map(Join::status);
    }

    /** Removes a member, or cancels the join of a node that is not a member yet. */
    public CompletableFuture<Removal> removeOrCancel(String id) {
        Join running = runningJoin();
        if (running == null || !running.peer().id().equals(id)) {
            return removeMember(id);
        }
        running.cancel();
        // The join may complete despite the cancellation, and then there is a member to remove.
        return timed(running.result().handle((done, failure) -> id))
                .thenComposeAsync(this::removeMember, Daemons.BLOCKING)
                .thenApply(removal -> removal == Removal.REMOVED ? removal : Removal.JOIN_CANCELLED);
    }

    private CompletableFuture<Removal> removeMember(String id) {
        Conf current = members();
        // Learn the disks before the removal, so that the last member always knows that it once had others.
        current.all().forEach(joins.identity()::learnDisk);
        Conf next = current.without(id);
        if (next.voters().isEmpty()) {
            return refused(id + " is the only voter");
        }
        // A configuration takes effect as soon as it is in the log, so one without a quorum stops the group
        // permanently.
        CompletableFuture<Boolean> keepsQuorum =
                next.voters().size() < current.voters().size()
                        ? check.canCommit(next.voterIds())
                        : CompletableFuture.completedFuture(true);
        String tooFew = "without " + id + ", too few voters sync their logs in time to form a quorum";
        return keepsQuorum
                .thenComposeAsync(
                        keeps -> keeps
                                ? (id.equals(division.getId().toString()) ? makeWay() : removeIfUnchanged(current, id))
                                : busy(tooFew + "; remove those that are down or stalled first"),
                        Daemons.BLOCKING)
                .thenApply(done -> current.has(id) ? Removal.REMOVED : Removal.NOT_A_MEMBER);
    }

    /**
     * Hands the leadership over, so that the next leader can remove this node. A leader whose removal of itself was
     * interrupted could have the longest log and yet be unable to campaign, and so block every election.
     */
    private CompletableFuture<Void> makeWay() {
        return handOver()
                .thenCompose(tried -> division.getInfo().isLeader()
                        ? busy("the leader cannot be removed before another member has taken over; try again")
                        : CompletableFuture.failedFuture(new HandedOverException()));
    }

    /**
     * Removes a member if the members are still those that were checked. Ratis compares only ids, so the new list is
     * built from the current one: an older list would undo a change of addresses or a record of disks.
     */
    private synchronized CompletableFuture<Void> removeIfUnchanged(Conf checked, String id) {
        return isStaging()
                ? busy("a node is joining; try again")
                : timed(change(checked, members().without(id)));
    }

    /** Transfers the leadership to another member, if that member keeps up with the log. */
    public CompletableFuture<Void> transfer(String id) {
        if (!members().voterIds().contains(id)) {
            return refused(id + " is not a voter");
        }
        if (id.equals(division.getId().toString()) || !division.getInfo().isLeader()) {
            return transferNow(id);
        }
        return check.canLead(id)
                .thenComposeAsync(
                        can -> can
                                ? transferNow(id)
                                : busy(id
                                        + " has not synced a new log entry in time, so it cannot lead now; try again"),
                        Daemons.BLOCKING);
    }

    /** Transfers the leadership without checking the target. Ratis rejects all writes during the transfer. */
    private synchronized CompletableFuture<Void> transferNow(String id) {
        if (isStaging() && !id.equals(division.getId().toString())) {
            return busy(CANNOT_MOVE);
        }
        return leadership
                .transfer(RaftPeerId.valueOf(id), check.delays().limit().multipliedBy(2))
                .exceptionallyCompose(thrown -> {
                    Throwable failure = Failure.unwrap(thrown);
                    return failure instanceof TransferLeadershipException
                                    && NOT_BEGUN
                                            .matcher(String.valueOf(failure.getMessage()))
                                            .find()
                            ? busy(CANNOT_MOVE)
                            : CompletableFuture.failedFuture(failure);
                });
    }

    /** Transfers the leadership, trying the fastest follower first. */
    CompletableFuture<Void> handOver() {
        return leadership.toBestFollower();
    }

    /** Makes this leader a follower, without choosing a successor. */
    CompletableFuture<Void> stepDown() {
        return leadership.stepDown();
    }

    /** Returns the voters that have responded recently, or none if this node is not the leader. */
    public List<String> nearFollowers() {
        return division.getInfo().isLeader() ? check.successors() : List.of();
    }

    private Conf members() {
        return Conf.of(division.getRaftConf());
    }

    /**
     * Replaces the configuration by compare-and-set, so that concurrent changes cannot undo one another. Even a change
     * without a difference is requested, since the configuration in this leader's log may be uncommitted, and may
     * remain so.
     */
    private CompletableFuture<Void> change(Conf current, Conf next) {
        boolean led = division.getInfo().isLeader();
        return set(current, next).exceptionallyCompose(failure -> {
            if (Failure.unwrap(failure) instanceof IllegalStateException unexpected) {
                // Ratis keeps such a change as pending, and fails all later ones while this member leads.
                log.error("a membership change failed unexpectedly: this member steps down", unexpected);
                CompletableFuture.runAsync(this::stepDown, Daemons.BLOCKING);
            }
            // A former leader may have replicated the change, and the next leader may commit it.
            boolean mayHappen = led && Failure.unwrap(failure) instanceof NotLeadingException;
            return CompletableFuture.failedFuture(
                    mayHappen ? new IOException("this node is no longer the leader") : failure);
        });
    }

    private CompletableFuture<Void> set(Conf current, Conf next) {
        return send(() -> server.setConfigurationAsync(new SetConfigurationRequest(
                client,
                division.getId(),
                division.getMemberId().getGroupId(),
                callIds.getAsLong(),
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInCurrentConf(current.voters())
                        .setListenersInCurrentConf(current.listeners())
                        .setServersInNewConf(next.voters())
                        .setListenersInNewConf(next.listeners())
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .build())));
    }

    private static <T> CompletableFuture<T> busy(String why) {
        return CompletableFuture.failedFuture(new ChangeRejectedException(ChangeRejectedException.Reason.BUSY, why));
    }

    private static <T> CompletableFuture<T> refused(String why) {
        return CompletableFuture.failedFuture(new InvalidChangeException(why));
    }
}
