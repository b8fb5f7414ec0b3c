package dev.minos.kv.raft;

import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.raft.group.AppliedMessage;
import dev.minos.kv.raft.group.CheckedWrites;
import dev.minos.kv.raft.group.Conf;
import dev.minos.kv.raft.group.Confirmations;
import dev.minos.kv.raft.group.Debounce;
import dev.minos.kv.raft.group.Delays;
import dev.minos.kv.raft.group.HeavyWrites;
import dev.minos.kv.raft.group.Join;
import dev.minos.kv.raft.group.KvStateMachine;
import dev.minos.kv.raft.group.LeaderCheck;
import dev.minos.kv.raft.group.LogClock;
import dev.minos.kv.raft.group.MemberCheck;
import dev.minos.kv.raft.group.PeerAddresses;
import dev.minos.kv.raft.group.ProgressMonitor;
import dev.minos.kv.raft.group.Proposal;
import dev.minos.kv.raft.group.SmallWrites;
import dev.minos.kv.raft.group.WriteBatcher;
import dev.minos.kv.raft.read.LeaderLease;
import dev.minos.kv.raft.read.ReadIndex;
import dev.minos.kv.raft.read.ReadLease;
import dev.minos.kv.raft.transport.Observers;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.CommandCodec;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Sharing;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.Synced;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * This node's replica of one Raft group. Each group has its own leader, log and store. Thread-safe, but {@link #write}
 * blocks while Ratis' log queue is full, so threads that serve sockets must not call it.
 */
public final class KvGroup {
    /**
     * The longest that a write waits for others to share its log entry. It matters where replication is slower than on
     * a local network.
     */
    private static final Duration LONGEST_WAIT = Duration.ofMillis(10);
    /**
     * How long followers may remain unaware of a commit. A write that follows at once tells them of the previous one.
     */
    private static final Duration LULL = Duration.ofMillis(20);

    private final int number;
    private final RaftSettings settings;
    private final KvStateMachine machine;
    private final RaftServer.Division division;
    private final RaftClientAsynchronousProtocol submission;
    private final CheckedWrites checked = new CheckedWrites(this::propose, this::term);
    private final ReadIndex index;
    private final LeaderLease lease;
    private final ReadLease readLease;
    private final AtomicLong silentTerm;
    private final AtomicReference<@Nullable Long> heardNanos;
    private final Delays delays;
    private final ProgressMonitor progress;
    final PeerAddresses addresses;
    private final ClusterIdentity identity;
    private final Membership membership;
    private final Snapshots snapshots;
    private final Confirmations confirmations;
    private final ExecutorService proposals;
    private final WriteBatcher entries;
    private final WriteBatcher renewals;
    private final SmallWrites small;
    private final HeavyWrites heavy;
    private final Debounce commits;
    private final AtomicLong callIds = new AtomicLong();
    private volatile @Nullable Long dismissedNanos;

    /** @param executor continues reads that have been confirmed */
    KvGroup(
            int number,
            RaftSettings settings,
            RaftServer server,
            RaftServer.Division division,
            KvStateMachine machine,
            Observers.Group transport,
            Join.Context joins,
            Executor executor) {
        this.number = number;
        this.settings = settings;
        this.machine = machine;
        this.division = division;
        // Ratis' server hands each request to another thread, and blocks the caller until the request is in the log.
        // Submitting to the division directly saves two thread switches for each write.
        this.submission = (RaftClientAsynchronousProtocol) division;
        this.index = transport.reading().index();
        this.readLease = transport.reading().lease();
        this.silentTerm = transport.replication().silentTerm();
        this.heardNanos = transport.voting().heardNanos();
        this.addresses = joins.addresses();
        this.identity = joins.identity();
        this.delays = new Delays(
                division.getId().toString(),
                settings.electionMax(),
                transport.replication().strain());
        this.membership = new Membership(
                server,
                division,
                callIds::incrementAndGet,
                joins,
                new MemberCheck(division, index, delays, this::barrier));
        this.snapshots = new Snapshots(server, division, machine, settings.snapshotEvery(), callIds::incrementAndGet);
        this.confirmations = new Confirmations(
                settings.consistentReads(),
                division,
                index,
                this::barrier,
                () -> request(Message.EMPTY, RaftClientRequest.readRequestType()),
                executor);
        this.proposals = HeavyWrites.thread("minos-proposals-" + number);
        this.heavy = new HeavyWrites(number, machine, settings.writeTimeout());
        Duration patience = settings.writeTimeout().dividedBy(2);
        this.small = new SmallWrites(patience, proposals);
        this.entries = new WriteBatcher(
                this::proposeInTurn, LONGEST_WAIT, patience.plus(settings.writeTimeout()), proposals, System::nanoTime);
        this.renewals =
                new WriteBatcher(this::propose, LONGEST_WAIT, settings.writeTimeout(), proposals, System::nanoTime);
        this.commits = new Debounce(LULL, () -> index.announceCommit(division));
        this.lease = new LeaderLease(
                settings.quorumTimeout(),
                index.acknowledgements(),
                followers -> ReadIndex.completesQuorum(division, followers),
                System::nanoTime);
        LeaderCheck check = new LeaderCheck(
                division, settings, lease, transport, delays, membership::stepDown, membership::handOver);
        this.progress = new ProgressMonitor(division, settings, machine::appliedIndex, check, delays, index);
    }

    void start() {
        progress.start();
    }

    /** Returns the group's number, from 0. */
    public int number() {
        return number;
    }

    /**
     * Proposes a command. The future fails with {@link WriteFailedException} only. It is completed by the Ratis thread
     * that applies the log, so continuations must be brief.
     */
    public CompletableFuture<Result> write(Command command) {
        int format = identity.format();
        WriteBatcher batcher = command.isRenewal() ? renewals : entries;
        return heavy.submit(
                command,
                () -> command.sharing(format) == Sharing.NEVER ? propose(command) : batcher.add(command, format));
    }

    /**
     * Proposes a command only if a check holds for the state to which the command will be applied. The future fails
     * with what the check throws, or as in {@link #write}.
     *
     * @param conflicts whether another command, if it came between the check and this one, could change the outcome
     * @param executor runs the check and proposes; it may be blocked
     */
    public CompletableFuture<Result> writeChecked(
            Command command, Runnable check, Predicate<Command> conflicts, Executor executor) {
        return heavy.submit(
                command, () -> small.submit(command, () -> checked.write(command, check, conflicts, executor)));
    }

    /** Returns the clock of the deadlines in this group's commands. */
    public LogClock clock() {
        return machine.clock();
    }

    private CompletableFuture<Result> proposeInTurn(Command entry) {
        long began = System.nanoTime();
        return small.submit(entry, () -> propose(entry, () -> !clock().hasFollowedSince(began)));
    }

    private CompletableFuture<Result> propose(Command command) {
        return propose(command, () -> true);
    }

    private CompletableFuture<Result> propose(Command command, BooleanSupplier isCurrent) {
        long began = System.nanoTime();
        Synced synced = Synced.of(identity.disk(), ofLog(RaftLog::getFlushIndex));
        Proposal proposal = new Proposal(new CommandCodec.Timed(command, clock().now(), synced));
        RaftClientRequest request = request(proposal, RaftClientRequest.writeRequestType());
        CompletableFuture<RaftClientReply> reply;
        try {
            synchronized (division) {
                Proposal.admit(division, () -> isCurrent.getAsBoolean() && !clock().hasFollowedSince(began));
                checked.appending(command);
                reply = submission.submitClientRequestAsync(request);
            }
        } catch (IOException | RuntimeException e) {
            reply = CompletableFuture.failedFuture(e);
        }
        return reply.copy()
                .orTimeout(settings.writeTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .handle((answer, failure) -> result(proposal, answer, failure));
    }

    private Result result(Proposal proposal, @Nullable RaftClientReply answer, @Nullable Throwable failure) {
        Throwable cause = answer != null ? answer.getException() : failure;
        if (cause != null) {
            throw new WriteFailedException(Failure.ofWrite(cause, proposal.mayBeInLog()), cause);
        }
        Result result = answer != null && answer.getMessage() instanceof AppliedMessage applied ? applied.take() : null;
        if (result != null) {
            commits.signal();
            return result;
        }
        IllegalStateException odd = new IllegalStateException("a response without a result: " + answer);
        throw new WriteFailedException(Failure.ofWrite(odd, proposal.mayBeInLog()), odd);
    }

    private RaftClientRequest request(Message message, RaftClientRequest.Type type) {
        return RaftClientRequest.newBuilder()
                .setClientId(machine.proposer())
                .setServerId(division.getId())
                .setGroupId(division.getMemberId().getGroupId())
                .setCallId(callIds.incrementAndGet())
                .setMessage(message)
                .setType(type)
                .build();
    }

    /** Reads this replica's state, which may be stale. The store is valid only within the call. */
    public <T> @Nullable T read(Function<Store, @Nullable T> reader) {
        if (isDismissed()) {
            throw new GroupClosedException();
        }
        return machine.read(reader);
    }

    /** Stops the node if a failure outside of {@link #read} shows damage in the files of this group's store. */
    public void stopIfDamaged(Throwable failure) {
        machine.stopIfDamaged(failure);
    }

    /** Returns a future that completes when this node has applied the log up to an index. */
    public CompletableFuture<Void> awaitApplied(long index) {
        return machine.awaitApplied(index);
    }

    /**
     * Returns the read index: a read that has seen this log index reflects every write acknowledged before this call.
     * The future fails with {@link NotLeadingException} if this node is not the leader.
     */
    public CompletableFuture<Long> readIndex() {
        return confirmations.confirm();
    }

    /**
     * Returns the {@link #readIndex} for a read on a follower, and notifies that follower that the index is committed.
     */
    public CompletableFuture<Long> readIndexFor(String follower) {
        return confirmations.confirmFor(follower);
    }

    private CompletableFuture<Long> barrier() {
        return write(new Command.Barrier()).thenApply(Result::index);
    }

    /**
     * Returns whether this node believes it is the leader. This is a local check: a deposed leader believes so until it
     * learns of its successor or its lease expires.
     */
    public boolean leads() {
        // Check readiness last: a leader is ready once it has applied the entries of all earlier terms.
        return division.getInfo().isLeader()
                && silentTerm.get() != term()
                && lease.isHeld()
                && isReadyLeader()
                && !awaitsIdentity();
    }

    /**
     * Returns whether this node may answer a default read without a confirmation, once it has applied what it has
     * committed. Unless the lease is raised, no other leader can have been elected before this call.
     */
    public boolean servesDefaultReads() {
        if (settings.allowsStaleReads()) {
            return leads();
        }
        return isReadyLeader()
                && readLease.isHeld(
                        ofLog(RaftLog::getLastCommittedIndex),
                        followers -> ReadIndex.completesQuorum(division, followers))
                && leads();
    }

    /**
     * Returns whether this replica has not kept up with its group for several seconds, as with a hung disk. It does not
     * block.
     */
    public boolean isStalled() {
        return progress.isStalled();
    }

    public Delays delays() {
        return delays;
    }

    /** Returns the apply lag: this replica has applied everything that it knew to be committed this long ago. */
    public Duration lag() {
        return progress.lag();
    }

    /**
     * Returns the time since this node heard from a leader, or since its own last lease began. It is zero while the node
     * leads, and empty if neither has happened since its start.
     */
    public Optional<Duration> sinceLeaderContact() {
        return leads() ? Optional.of(Duration.ZERO) : sinceContact();
    }

    /**
     * Returns whether this replica has everything that was committed this long ago, as far as a leader or a quorum has
     * told it.
     */
    public boolean isNewerThan(Duration age) {
        return sinceContact()
                .filter(silence -> silence.plus(lag()).compareTo(age) <= 0)
                .isPresent();
    }

    private Optional<Duration> sinceContact() {
        return Stream.concat(Stream.ofNullable(heardNanos.get()), Stream.ofNullable(lease.startNanos()))
                .map(nanos -> Duration.ofNanos(System.nanoTime() - nanos))
                .min(Comparator.naturalOrder());
    }

    /**
     * Returns whether the cluster must still commit its identity. A cluster that need not wait for an upgrade does that
     * first, so that every command works at once.
     */
    private boolean awaitsIdentity() {
        return identity.id() == null
                && (identity.record().isFounding() || (isMember() && members().size() == 1));
    }

    /** Makes a leader send a heartbeat to every follower now, unless it has uncommitted entries to send anyway. */
    public void sendHeartbeats() {
        index.announceCommit(division);
    }

    public boolean isReadyLeader() {
        DivisionInfo info = division.getInfo();
        return info.isAlive() && info.isLeader() && info.isLeaderReady();
    }

    public long term() {
        return division.getInfo().getCurrentTerm();
    }

    public long appliedIndex() {
        return machine.appliedIndex();
    }

    /** Returns the leader as far as this node knows, or null if it knows none. */
    public @Nullable String leader() {
        DivisionInfo info = division.getInfo();
        RaftPeerId leader = info.getLeaderId();
        return leader == null || !info.isAlive() || isOutOfDate(info) ? null : leader.toString();
    }

    /**
     * Returns whether this node is a listener whose leader has been silent too long. A follower then campaigns, but a
     * listener would name that leader forever.
     */
    private boolean isOutOfDate(DivisionInfo info) {
        return info.getCurrentRole() == RaftPeerRole.LISTENER
                && info.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
                        > 2 * settings.electionMax().toMillis();
    }

    /** Returns the host:port at which clients reach a member, or null if it is unknown. */
    public @Nullable String httpAddress(String member) {
        return addresses.http(member, division.getRaftConf());
    }

    /** Returns the host:port at which this node reaches a member's HTTP server, or null if it is unknown. */
    @Nullable
    String innerHttpAddress(String member) {
        return addresses.innerHttp(member, division.getRaftConf());
    }

    /** Returns the address at which this node reaches a member's Raft server, or null if it is unknown. */
    public @Nullable InetSocketAddress raftAddress(RaftPeerId member) {
        return addresses.raft(member, division.getRaftConf());
    }

    public Snapshots snapshots() {
        return snapshots;
    }

    public Membership membership() {
        return membership;
    }

    public RaftServer.Division division() {
        return division;
    }

    public NodeStatus status() {
        DivisionInfo info = division.getInfo();
        String leader = leader();
        // A joining node follows the leader before it is a member. It is not ready then, because after a restart
        // without --join it would never become one.
        boolean ready = info.isAlive()
                && !awaitsIdentity()
                && !isStalled()
                && delays.commits()
                && (info.isLeader() ? leads() : isReachable(leader) && isMember());
        return new NodeStatus(
                division.getId().toString(),
                info.isAlive() && !isDismissed() ? info.getCurrentRole().name().toLowerCase(Locale.ROOT) : "closed",
                leader,
                info.getCurrentTerm(),
                ofLog(raftLog -> raftLog.getNextIndex() - 1),
                ofLog(RaftLog::getLastCommittedIndex),
                machine.appliedIndex(),
                ready,
                members(),
                info.isAlive() && info.isLeader() ? followers() : List.of());
    }

    /**
     * Returns whether the leader is another node with a known address. A new member hears of its leader before it knows
     * the address, and a leader names itself while it steps down.
     */
    private boolean isReachable(@Nullable String leader) {
        return leader != null && !leader.equals(division.getId().toString()) && innerHttpAddress(leader) != null;
    }

    /** Reads an index from the Raft log. Returns the applied index instead if the log is closed. */
    private long ofLog(ToLongFunction<RaftLog> question) {
        try {
            return question.applyAsLong(division.getRaftLog());
        } catch (IllegalStateException closed) {
            return machine.appliedIndex();
        }
    }

    /**
     * Stops the group's threads. Call it after closing the server, so that the requests that the server fails are still
     * reported.
     */
    void close() {
        progress.close();
        heavy.close();
        proposals.shutdown();
    }

    /**
     * Records that a leader has said that this node is not a member. The group serves nothing here until a leader calls
     * again.
     */
    public void dismiss() {
        dismissedNanos = System.nanoTime();
    }

    public boolean isDismissed() {
        Long dismissed = dismissedNanos;
        Long heard = heardNanos.get();
        return dismissed != null && (heard == null || heard - dismissed < 0);
    }

    /** Returns whether this node, with its disk, is in the latest configuration that it has. */
    public boolean isMember() {
        return Conf.of(division.getRaftConf()).all().anyMatch(identity::isThisDisk);
    }

    /**
     * Returns whether a follower could take over from this leader at once. Until it can, Ratis would reject every write
     * during a transfer.
     */
    public boolean isUpToDate(String follower) {
        return delays.isWell(follower);
    }

    /** Returns the nodes to which this leader replicates, including those that are joining. */
    private List<NodeStatus.Follower> followers() {
        return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .map(follower -> {
                    RaftPeerId id = RaftPeerId.valueOf(follower.getId().getId());
                    return new NodeStatus.Follower(
                            id.toString(), index.matchIndex(id), follower.getLastRpcElapsedTimeMs());
                })
                .sorted(Comparator.comparing(NodeStatus.Follower::id))
                .toList();
    }

    /**
     * Returns the age of the newest request that a follower has accepted from this node, or null if there is none. Ratis' own
     * time also restarts at an election and after a pause, when it would show a dead member as alive.
     */
    public @Nullable Long silentMillis(String follower) {
        OptionalLong sent = index.acknowledgements().newest(RaftPeerId.valueOf(follower));
        return sent.isEmpty() ? null : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sent.getAsLong());
    }

    public List<NodeStatus.Member> members() {
        List<NodeStatus.Member> members = new ArrayList<>();
        for (RaftPeerRole role : List.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)) {
            for (RaftPeer peer : division.getRaftConf().getAllPeers(role)) {
                String id = peer.getId().toString();
                String part = role == RaftPeerRole.LISTENER ? "listener" : "voter";
                members.add(new NodeStatus.Member(id, peer.getAddress(), httpAddress(id), part));
            }
        }
        members.sort(Comparator.comparing(NodeStatus.Member::id));
        return members;
    }
}
