package dev.minos.kv.raft;

import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.cluster.Disks;
import dev.minos.kv.cluster.StampingRpc;
import dev.minos.kv.raft.group.Conf;
import dev.minos.kv.raft.group.Join;
import dev.minos.kv.raft.group.KvStateMachine;
import dev.minos.kv.raft.group.PeerAddresses;
import dev.minos.kv.raft.group.RatisKeys;
import dev.minos.kv.raft.inbound.Candidacy;
import dev.minos.kv.raft.inbound.RaftService;
import dev.minos.kv.raft.storage.GroupCreation;
import dev.minos.kv.raft.storage.LogCheck;
import dev.minos.kv.raft.task.AddressTracker;
import dev.minos.kv.raft.task.Balancer;
import dev.minos.kv.raft.task.Departure;
import dev.minos.kv.raft.task.DiskRecorder;
import dev.minos.kv.raft.task.Expirer;
import dev.minos.kv.raft.task.FastFailover;
import dev.minos.kv.raft.task.FirstElectionBackoff;
import dev.minos.kv.raft.task.IdentityAgreement;
import dev.minos.kv.raft.task.NodeChecks;
import dev.minos.kv.raft.task.Reclaimer;
import dev.minos.kv.raft.task.Scrubber;
import dev.minos.kv.raft.task.Watchdog;
import dev.minos.kv.raft.transport.Observers;
import dev.minos.kv.raft.transport.PeerConnections;
import dev.minos.kv.store.StoreMemory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's Raft server, which takes part in every group of the cluster. A key belongs to one group permanently; the
 * groups share the members, the connections between them, and nothing else. Thread-safe.
 */
public final class RaftNode implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RaftNode.class);
    private static final Duration REPLAY_TIMEOUT = Duration.ofMinutes(10);

    private final Peer self;
    private final KeyGroups keys;
    private final RaftServer server;
    private final StoreMemory memory;
    private final List<KvGroup> groups;
    private final List<Chore> chores;
    private final ClusterIdentity identity;
    private final IdentityAgreement agreement;
    private final Observers observers;

    /**
     * Starts the Raft server, and returns when it has replayed its logs.
     *
     * @param bound the address to listen on, which may differ from the advertised one
     * @param peers the members as this node sees them, itself included; none if it is to join a cluster. After the
     *     first start, only their addresses count.
     * @param executor continues reads and writes that have completed
     */
    public static RaftNode start(
            RaftSettings settings,
            Peer self,
            InetSocketAddress bound,
            List<Peer> peers,
            Executor executor,
            Ending ending,
            ClusterIdentity identity)
            throws IOException {
        // Make Ratis throw when its port is taken, instead of ending the process with a stack trace. If Ratis gives up
        // later, the watchdog ends the process.
        ExitUtils.disableSystemExit();
        KeyGroups keys = new KeyGroups(settings.groups());
        List<RaftPeer> members = peers.stream()
                .filter(peer -> peer.part() != Peer.Part.ACQUAINTANCE)
                .map(peer -> Disks.with(peer.toRaft(), identity.diskOf(peer.id())))
                .toList();
        boolean isFirstStart =
                !Files.exists(LogCheck.voteFile(directories(settings).get(0)));
        GroupCreation.runOnce(directories(settings), members, identity.record());
        for (Path group : directories(settings)) {
            String mended = LogCheck.run(group, identity.disk());
            if (mended != null) {
                log.warn("{}", mended);
            }
        }
        Observers observers = new Observers(identity, keys.id(0), settings, ending);
        StoreMemory memory = StoreMemory.of(settings.cacheBytes(), settings.groups());
        RaftService service = new RaftService(observers);
        Map<RaftGroupId, KvStateMachine> machines = new LinkedHashMap<>();
        for (int i = 0; i < keys.number(); i++) {
            RaftGroupId id = keys.id(i);
            if (!isFirstStart) {
                observers.of(id).voting().promise().renew();
            }
            machines.put(id, new KvStateMachine(settings, memory, observers.of(id), ending));
        }
        PeerAddresses addresses = new PeerAddresses(self, peers, identity);
        RaftServer server = server(
                self,
                RatisKeys.of(settings, bound, machines.size() > 1 ? 0 : turn(self, members)),
                ObservedGrpc.parameters(observers, settings, service),
                machines);
        try {
            PeerConnections connections = new PeerConnections(server);
            // Ratis keeps the first address that it learns for a peer. So give it this node's view before any group
            // reads the addresses in its log.
            server.getServerRpc().addRaftPeers(others(self, peers));
            List<Candidacy> candidacies = start(server, service, machines.keySet(), identity);
            replay(machines.values());
            List<KvGroup> groups = new ArrayList<>();
            for (Map.Entry<RaftGroupId, KvStateMachine> entry : machines.entrySet()) {
                groups.add(new KvGroup(
                        groups.size(),
                        settings,
                        server,
                        server.getDivision(entry.getKey()),
                        entry.getValue(),
                        observers.of(entry.getKey()),
                        new Join.Context(
                                identity,
                                observers.gate(),
                                observers.of(entry.getKey()).replication().joining(),
                                addresses,
                                connections,
                                settings.tls()),
                        executor));
            }
            if (identity.record().backup() == null) {
                observers.onForeignCall(new NewFounder(groups, identity.record(), isFirstStart, ending));
            }
            return new RaftNode(settings, self, keys, server, connections, memory, groups, observers, candidacies);
        } catch (IOException | RuntimeException e) {
            try (memory) {
                server.close();
            }
            throw e;
        }
    }

    /** Starts the server. A node that is not, or no longer, in a group's configuration waits to be added. */
    private static List<Candidacy> start(
            RaftServer server, RaftService service, Set<RaftGroupId> groups, ClusterIdentity identity)
            throws IOException {
        List<Candidacy> candidacies = new ArrayList<>();
        for (RaftGroupId group : groups) {
            candidacies.add(service.serve(server.getDivision(group)));
        }
        server.start();
        for (RaftGroupId group : groups) {
            if (Conf.of(server.getDivision(group).getRaftConf()).all().noneMatch(identity::isThisDisk)) {
                identity.record().recordJoining(true);
            }
        }
        candidacies.forEach(Candidacy::update);
        return candidacies;
    }

    /**
     * Waits until the logs are replayed. The node serves nothing before, so its reads do not go back across a restart.
     */
    private static void replay(Collection<KvStateMachine> machines) throws IOException {
        List<CompletableFuture<Void>> replays = new ArrayList<>();
        for (KvStateMachine machine : machines) {
            // A group that closes meanwhile serves no reads, and the watchdog reports it.
            replays.add(machine.replay().exceptionally(closed -> null));
        }
        boolean isDone = CompletableFuture.allOf(replays.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> true)
                .completeOnTimeout(false, REPLAY_TIMEOUT.toMinutes(), TimeUnit.MINUTES)
                .join();
        if (!isDone) {
            throw new IOException("the log was not replayed within " + REPLAY_TIMEOUT.toMinutes() + " minutes");
        }
    }

    private static List<Path> directories(RaftSettings settings) {
        KeyGroups keys = new KeyGroups(settings.groups());
        return IntStream.range(0, keys.number())
                .mapToObj(i -> settings.directory().resolve(keys.id(i).getUuid().toString()))
                .toList();
    }

    /** Builds the server. Ratis finds the groups in their directories, each with its stored members. */
    private static RaftServer server(
            Peer self, RaftProperties keys, Parameters transport, Map<RaftGroupId, KvStateMachine> machines)
            throws IOException {
        return RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(self.id()))
                .setProperties(keys)
                .setParameters(transport)
                .setStateMachineRegistry(group -> {
                    RatisKeys.forGroups(keys);
                    return Objects.requireNonNull(machines.get(group), "a foreign Raft group");
                })
                .build();
    }

    /** Returns the number of voters whose ids sort before this node's. */
    private static int turn(Peer self, List<RaftPeer> members) {
        return (int) members.stream()
                .filter(member -> member.getStartupRole() != RaftPeerRole.LISTENER)
                .filter(member -> member.getId().toString().compareTo(self.id()) < 0)
                .count();
    }

    private static List<RaftPeer> others(Peer self, List<Peer> peers) {
        return peers.stream()
                .filter(peer -> !peer.id().equals(self.id()))
                .map(Peer::toRaft)
                .toList();
    }

    private RaftNode(
            RaftSettings settings,
            Peer self,
            KeyGroups keys,
            RaftServer server,
            PeerConnections connections,
            StoreMemory memory,
            List<KvGroup> groups,
            Observers observers,
            List<Candidacy> candidacies) {
        Ending ending = observers.ending();
        this.self = self;
        this.keys = keys;
        this.server = server;
        this.memory = memory;
        this.groups = List.copyOf(groups);
        this.identity = observers.identity();
        this.observers = observers;
        this.agreement = new IdentityAgreement(this.groups, identity, observers.gate(), ending);
        this.chores = List.of(
                agreement,
                new AddressTracker(connections, groups.get(0), addresses(), settings.tls()),
                new DiskRecorder(
                        this.groups,
                        identity,
                        addresses(),
                        settings.tls(),
                        (group, disks) -> group.membership().recordDisks(disks)),
                new FirstElectionBackoff(
                        server.getProperties(),
                        this.groups.stream()
                                .map(group -> group.division().getInfo())
                                .toList()),
                new Departure(
                        this.groups,
                        candidacies,
                        (StampingRpc) server.getServerRpc(),
                        observers,
                        settings.electionMin()),
                new Watchdog(observers.connections(), this.groups, ending),
                new FastFailover(server, this.groups, observers, settings.electionMin()),
                new Expirer(this.groups),
                new NodeChecks(this.groups.get(0)),
                new Scrubber(this.groups),
                new Reclaimer(this.groups),
                new Balancer(this.groups));
        chores.forEach(Chore::start);
        groups.forEach(KvGroup::start);
    }

    public PeerAddresses addresses() {
        return groups.get(0).addresses;
    }

    public String id() {
        return self.id();
    }

    /**
     * Returns whether log commands of format 2 may be proposed: no member runs a build that cannot decode them, and
     * none can join. Once true, it stays true, also across restarts. It does not block.
     */
    public boolean supportsFormat2() {
        return identity.id() != null;
    }

    /** Returns the newest log format that every member is known to support. It never decreases. */
    public int format() {
        return identity.format();
    }

    /** Returns the identity of this node's cluster, or null while {@link #supportsFormat2} is false. */
    public @Nullable UUID clusterId() {
        return identity.id();
    }

    /** Returns the members that are not known to support the next format, or none unless this node leads group 0. */
    public List<String> awaitedUpgrades() {
        return agreement.awaited();
    }

    /** Returns the groups in the order of their numbers. There is at least one. */
    public List<KvGroup> groups() {
        return groups;
    }

    public KvGroup groupOf(byte[] key) {
        return groups.get(keys.of(key));
    }

    /** Returns the host:port at which clients reach a member, or null if it is unknown. */
    public @Nullable String httpAddress(String member) {
        return groups.stream()
                .map(group -> group.httpAddress(member))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns the host:port at which this node reaches a member's HTTP server, or null if it is unknown. */
    public @Nullable String innerHttpAddress(String member) {
        return groups.stream()
                .map(group -> group.innerHttpAddress(member))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether this member, according to its own logs, belongs to every group. */
    public boolean isMember() {
        return groups.stream().allMatch(KvGroup::isMember);
    }

    /** Returns whether this member is the only one, according to its own log. */
    public boolean isAlone() {
        return isMember() && groups.get(0).status().members().size() == 1;
    }

    /** Returns a counter that grows with every log entry that arrives, and while a large one is arriving. */
    public long progress() {
        return observers.receipts().get()
                + groups.stream()
                        .map(KvGroup::status)
                        .mapToLong(status -> status.last() + status.applied())
                        .sum();
    }

    /** Transfers the leadership of each group that this node leads, where possible. Call it before {@link #close}. */
    public void handOver() {
        observers.isStopping().set(true);
        chores.forEach(Chore::close);
        CompletableFuture.allOf(groups.stream()
                        .map(group -> group.membership().handOver())
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    @Override
    public void close() throws IOException {
        chores.forEach(Chore::close);
        observers.connections().close();
        try (memory) {
            server.close();
        } finally {
            groups.forEach(KvGroup::close);
        }
    }
}
