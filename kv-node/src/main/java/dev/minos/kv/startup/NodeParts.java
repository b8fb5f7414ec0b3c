package dev.minos.kv.startup;

import dev.minos.kv.KvNode;
import dev.minos.kv.KvNode.StartException;
import dev.minos.kv.NodeConfig;
import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.failpoint.RaftFailpoints;
import dev.minos.kv.http.HttpServer;
import dev.minos.kv.http.HttpSettings;
import dev.minos.kv.http.IdentityHandler;
import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.identity.Identities;
import dev.minos.kv.metrics.DiscardedRatisMetrics;
import dev.minos.kv.raft.Ending;
import dev.minos.kv.raft.Interference;
import dev.minos.kv.raft.NodeStatus;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.raft.RaftSettings;
import dev.minos.kv.raft.RatisInternals;
import dev.minos.kv.raft.group.Conf;
import dev.minos.kv.raft.storage.LogCheck;
import dev.minos.kv.security.Tokens;
import dev.minos.kv.startup.StartFailure.Stage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the parts of a node, and closes those that have started in reverse order. */
public final class NodeParts implements AutoCloseable {
    /** Between two snapshots, and in a log file, of each of several Raft groups. */
    private static final long LEAST_ENTRIES = 1000;

    private static final long LEAST_SEGMENT = 4 << 20;
    private static final Logger log = LoggerFactory.getLogger(KvNode.class);

    private final DataDirectory data;
    private final ExecutorService executor;
    private Stage stage = Stage.DATA_DIRECTORY;
    private @Nullable Tokens tokens;
    private @Nullable PeerHttp peers;
    private @Nullable Introduction introduction;
    private @Nullable HttpServer http;
    private @Nullable RaftFailpoints failpoints;
    private @Nullable VolumeWatch volume;
    private volatile @Nullable RaftNode raft;

    private NodeParts(DataDirectory data, ExecutorService executor) {
        this.data = data;
        this.executor = executor;
    }

    /**
     * @param bound this node with the addresses to listen on; the configuration has the advertised ones
     * @throws StartException in one sentence; nothing is left running
     */
    public static NodeParts start(NodeConfig config, Peer bound, Ending ending) throws StartException {
        requireFittingRatis();
        InetSocketAddress address = Objects.requireNonNull(bound.http(), "a node needs an HTTP address");
        requireFree(bound.raft(), "--raft");
        requireFree(address, "--http");
        DiscardedRatisMetrics.discardFromNowOn();
        DataDirectory data;
        try {
            data = DataDirectory.open(config.data(), bound.id(), config.groups());
        } catch (DataDirectory.UnusableException e) {
            throw failed(Stage.DATA_DIRECTORY, e, config);
        }
        AtomicInteger number = new AtomicInteger();
        ExecutorService executor = Executors.newFixedThreadPool(4, task -> {
            Thread thread = new Thread(task, "minos-answers-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        });
        NodeParts parts = new NodeParts(data, executor);
        try {
            parts.assemble(config, bound, ending);
            return parts;
        } catch (StartException e) {
            closeAll(e, parts);
            throw e;
        } catch (DataDirectory.UnusableException | IOException | RuntimeException e) {
            closeAll(e, parts);
            throw failed(parts.stage, e, config);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            closeAll(e, parts);
            throw new StartException(ExitCode.TERMINATED, "interrupted during start-up", e);
        }
    }

    private void assemble(NodeConfig config, Peer bound, Ending ending)
            throws StartException, DataDirectory.UnusableException, IOException, InterruptedException {
        Peer self = config.self();
        Quarantine quarantine = new Quarantine(config.data(), ending);
        quarantine.requireNone();
        try {
            tokens = config.security().openTokens();
            peers = new PeerHttp(executor, config.security().tls(), tokens == null ? () -> null : tokens::nodeToken);
        } catch (IllegalArgumentException e) {
            throw new StartException(ExitCode.DATA, String.valueOf(e.getMessage()), e);
        }
        String unfit = config.security().checkCertificate(InstantSource.system().instant());
        boolean hasOthers = config.peers().size() > 1 || !config.join().isEmpty();
        if (!data.isAdmitted() && hasOthers && self.part() != Peer.Part.LISTENER) {
            refuseCertificate(unfit);
        }
        Identities identities = new Identities(data.identities(), data.history()::recordOthers);
        identities.record(self.id(), data.incarnation());
        ClusterIdentity cluster = new ClusterIdentity(
                self.id(), data.incarnation(), Peer.hostAndPort(Objects.requireNonNull(self.http())), identities, data);
        stage = Stage.NETWORK;
        AddressChange change = new AddressChange(config, data, peers);
        change.refuseCopy(cluster);
        ClusterAdmission admission = new ClusterAdmission(cluster, data);
        IdentityHandler identity =
                new IdentityHandler(identities, data.groups(), data::holdsData, this::members, this::fixedPeers, data);
        if (needsOrderToFound(config, bound)) {
            identity.founding().require();
        }
        HttpServer listening = HttpServer.listen(httpSettings(config, bound, tokens), identity, peers, executor);
        http = listening;
        stage = Stage.RAFT;
        Introduction first = new Introduction(config, data, identities, peers, admission, identity.founding());
        introduction = first;
        if (!data.isAdmitted()) {
            introduce(first, admission, config);
            identity.founding().end();
        } else if (data.isJoining()) {
            first.checkHost(config.join(), config.peers());
        }
        failpoints = config.failpoints() == null ? null : RaftFailpoints.open(config.failpoints());
        RaftSettings settings = settings(config, data, failpoints);
        DataDirectory.createPrivate(data.raft());
        RaftNode started = RaftNode.start(
                settings, self, bound.raft(), admission.initialPeers(config.peers()), executor, quarantine, cluster);
        raft = started;
        stage = Stage.NETWORK;
        volume = new VolumeWatch(config.data(), permanentFiles(started), ending);
        volume.start();
        // After the first start, only the log tells who the members are.
        if (!started.isAlone() && !isLearner(self)) {
            refuseCertificate(unfit);
        }
        change.detect(started);
        listening.serve(started);
        first.keepTelling(this::reachable);
        log.atInfo()
                .addKeyValue("id", self.id())
                .addKeyValue("http", listening.address())
                .addKeyValue("raft", self.raft())
                .addKeyValue("tls", config.security().tls() != null)
                .addKeyValue("tokens", tokens != null)
                .addKeyValue("data", config.data())
                .log("started");
    }

    /** A restore is an order too, and a node on loopback is a trial unless its path has had other members. */
    private boolean needsOrderToFound(NodeConfig config, Peer bound) {
        boolean isTrial = !data.history().hasFormerDisk()
                && Stream.of(bound.raft(), Objects.requireNonNull(bound.http()))
                        .allMatch(address -> address.getAddress().isLoopbackAddress());
        return !data.isAdmitted() && config.join().isEmpty() && data.backup() == null && !isTrial;
    }

    private List<Path> permanentFiles(RaftNode started) {
        Stream<Path> votes = started.groups().stream()
                .map(group -> group.division().getRaftStorage().getStorageDir().getRoot())
                .map(directory -> LogCheck.voteFile(directory.toPath()));
        return Stream.concat(Stream.of(data.properties()), votes).toList();
    }

    /** Only a voter among other members opens Raft connections. As a follower, it could look healthy without them. */
    private static void refuseCertificate(@Nullable String problem) throws StartException {
        if (problem != null) {
            throw new StartException(ExitCode.DATA, problem, new IllegalArgumentException(problem));
        }
    }

    private boolean isLearner(Peer self) {
        return members().stream()
                .filter(member -> member.id().equals(self.id()))
                .findFirst()
                .map(member -> member.role().equals("listener"))
                .orElse(self.part() == Peer.Part.LISTENER);
    }

    private void introduce(Introduction first, ClusterAdmission admission, NodeConfig config)
            throws StartException, IOException, InterruptedException {
        try {
            if (!config.join().isEmpty() && data.backup() != null) {
                throw new Introduction.RefusedException(
                        false,
                        "--join: " + config.data() + " was restored from a backup and starts a new cluster; to join"
                                + " one, use an empty directory");
            }
            if (config.join().isEmpty()) {
                first.toPeers(config.peers());
            } else if (!first.toCluster(config.join(), config.peers())) {
                throw new StartException(
                        ExitCode.UNAVAILABLE,
                        "--join: no majority of the cluster responded and recorded this node's id within a minute"
                                + (config.security().tls() == null ? "" : " (using TLS and this node's token)"),
                        new IOException("no response"));
            }
            admission.record(config.self().id(), config.join().isEmpty() ? ids(config.peers()) : List.of());
        } catch (Introduction.RefusedException e) {
            if (e.isForGood() && data.backup() == null) {
                data.abandon();
            }
            throw new StartException(ExitCode.DATA, String.valueOf(e.getMessage()), e);
        }
    }

    private static List<String> ids(List<Peer> peers) {
        return peers.stream().map(Peer::id).toList();
    }

    /** Every member with the address at which this node reaches it. */
    private Map<String, String> reachable() {
        Map<String, String> reachable = new HashMap<>();
        RaftNode started = raft;
        for (NodeStatus.Member member : members()) {
            String address = started == null ? null : started.innerHttpAddress(member.id());
            if (address != null) {
                reachable.put(member.id(), address);
            }
        }
        return reachable;
    }

    private Map<String, String> fixedPeers() {
        RaftNode started = raft;
        if (started == null) {
            return Map.of();
        }
        Map<String, String> fixed = started.addresses()
                .fixedHttp(Conf.of(started.groups().get(0).division().getRaftConf()));
        fixed.remove(started.id());
        return fixed;
    }

    /** The members of any group, because one that has left a group may still vote in another. */
    private List<NodeStatus.Member> members() {
        RaftNode started = raft;
        Map<String, NodeStatus.Member> members = new LinkedHashMap<>();
        if (started != null) {
            started.groups()
                    .forEach(group ->
                            group.status().members().forEach(member -> members.putIfAbsent(member.id(), member)));
        }
        return List.copyOf(members.values());
    }

    public DataDirectory data() {
        return data;
    }

    public PeerHttp peers() {
        return Objects.requireNonNull(peers);
    }

    public RaftNode raft() {
        return Objects.requireNonNull(raft);
    }

    public InetSocketAddress httpAddress() {
        return Objects.requireNonNull(http).address();
    }

    @Override
    public void close() throws IOException {
        IOException failed = new IOException("the node did not stop cleanly");
        closeAll(failed, volume, http, introduction, raft, failpoints, tokens, executor::shutdownNow, data);
        if (failed.getSuppressed().length > 0) {
            throw failed;
        }
    }

    private static StartException failed(Stage stage, Exception cause, NodeConfig config) {
        StartFailure failure = StartFailure.of(stage, cause, config.data());
        return new StartException(failure.code(), failure.message(), cause);
    }

    private static HttpSettings httpSettings(NodeConfig config, Peer bound, @Nullable Tokens tokens) {
        List<String> hosts = new ArrayList<>(config.security().hosts());
        hosts.add(Peer.hostAndPort(Objects.requireNonNull(config.self().http())));
        return new HttpSettings(
                Objects.requireNonNull(bound.http()),
                config.limits(),
                config.security().tls(),
                tokens,
                config.onFollower(),
                config.writeTimeout(),
                hosts,
                config.security().checksHost());
    }

    private static RaftSettings settings(NodeConfig config, DataDirectory data, @Nullable Interference interference) {
        return new RaftSettings(
                data.raft(),
                data.groups(),
                config.cacheBytes(),
                config.electionMin(),
                config.electionMax(),
                share(config.snapshotEvery(), data.groups(), LEAST_ENTRIES),
                (int) share(config.segmentBytes(), data.groups(), LEAST_SEGMENT),
                config.writeTimeout(),
                config.consistentReads(),
                config.storeLimits(),
                InstantSource.system(),
                interference == null ? Interference.NONE : interference,
                config.security().tls(),
                config.leaderLease());
    }

    /** Groups share what one would have, since their logs share the heap; but each has enough to be worth it. */
    private static long share(long whole, int groups, long least) {
        return Math.max(whole / groups, Math.min(whole, least));
    }

    private static void requireFittingRatis() throws StartException {
        try {
            RatisInternals.requireFit();
        } catch (IllegalStateException e) {
            throw new StartException(ExitCode.BROKEN, String.valueOf(e.getMessage()), e);
        }
    }

    /** Ratis ends the whole process when its port is taken, with a stack trace; this says it in a sentence. */
    private static void requireFree(InetSocketAddress address, String flag) throws StartException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
        } catch (IOException e) {
            throw new StartException(
                    ExitCode.UNAVAILABLE, flag + " " + Peer.hostAndPort(address) + ": " + e.getMessage(), e);
        }
    }

    private static void closeAll(Exception failure, @Nullable AutoCloseable... parts) {
        for (AutoCloseable part : parts) {
            if (part == null) {
                continue;
            }
            try {
                part.close();
            } catch (Exception e) {
                failure.addSuppressed(e);
            }
        }
    }
}
