package dev.minos.kv;

import dev.minos.kv.failpoint.RaftFailpoints;
import dev.minos.kv.http.HttpServer;
import dev.minos.kv.http.HttpSettings;
import dev.minos.kv.http.IdentityHandler;
import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.identity.Identities;
import dev.minos.kv.internal.cluster.ClusterIdentity;
import dev.minos.kv.internal.metrics.DiscardedRatisMetrics;
import dev.minos.kv.internal.startup.AddressChange;
import dev.minos.kv.internal.startup.ClusterAdmission;
import dev.minos.kv.internal.startup.DataDirectory;
import dev.minos.kv.internal.startup.ExitCode;
import dev.minos.kv.internal.startup.Introduction;
import dev.minos.kv.internal.startup.Joining;
import dev.minos.kv.internal.startup.Quarantine;
import dev.minos.kv.internal.startup.StartFailure;
import dev.minos.kv.internal.startup.StartFailure.Stage;
import dev.minos.kv.internal.startup.VolumeWatch;
import dev.minos.kv.raft.Ending;
import dev.minos.kv.raft.Interference;
import dev.minos.kv.raft.NodeStatus;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.raft.RaftSettings;
import dev.minos.kv.raft.internal.storage.LogCheck;
import dev.minos.kv.security.Tokens;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.InstantSource;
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

/** A whole node in this process: store, Raft, HTTP. Started and closed by one thread. */
public final class KvNode implements AutoCloseable {
    /** Between two snapshots, and in a log file, of each of several Raft groups. */
    private static final long LEAST_ENTRIES = 1000;

    private static final long LEAST_SEGMENT = 4 << 20;
    private static final Logger log = LoggerFactory.getLogger(KvNode.class);

    private final NodeConfig config;
    private final Parts parts;
    private final PeerHttp peers;
    private final RaftNode raft;
    private final HttpServer http;

    private KvNode(NodeConfig config, Parts parts, PeerHttp peers, RaftNode raft, HttpServer http) {
        this.config = config;
        this.parts = parts;
        this.peers = peers;
        this.raft = raft;
        this.http = http;
    }

    /**
     * Starts a node; when this returns it listens, though it may not know a leader yet.
     *
     * @param ending notified when the node cannot continue
     * @throws StartException in one sentence; nothing is left running
     */
    public static KvNode start(NodeConfig config, Ending ending) throws StartException {
        return start(config, config.self(), ending);
    }

    /** @param self this node with the addresses to listen on; the configuration has the advertised ones */
    static KvNode start(NodeConfig config, Peer self, Ending ending) throws StartException {
        InetSocketAddress address = Objects.requireNonNull(self.http(), "a node needs an HTTP address");
        requireFree(self.raft(), "--raft");
        requireFree(address, "--http");
        DiscardedRatisMetrics.discardFromNowOn();
        DataDirectory data;
        try {
            data = DataDirectory.open(config.data(), self.id(), config.groups());
        } catch (DataDirectory.UnusableException e) {
            throw failed(Stage.DATA_DIRECTORY, e, config);
        }
        AtomicInteger number = new AtomicInteger();
        ExecutorService executor = Executors.newFixedThreadPool(4, task -> {
            Thread thread = new Thread(task, "minos-answers-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        });
        Parts parts = new Parts(data, executor);
        try {
            return parts.start(config, self, ending);
        } catch (StartException e) {
            closeAll(e, parts);
            throw e;
        } catch (IOException | RuntimeException e) {
            closeAll(e, parts);
            throw failed(parts.stage(), e, config);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            closeAll(e, parts);
            throw new StartException(ExitCode.TERMINATED, "interrupted during start-up", e);
        }
    }

    /** What has been started so far, to be closed in reverse order. */
    private static final class Parts implements AutoCloseable {
        private final DataDirectory data;
        private final ExecutorService executor;
        private @Nullable Tokens tokens;
        private @Nullable Introduction introduction;
        private @Nullable HttpServer http;
        private @Nullable RaftFailpoints failpoints;
        private @Nullable VolumeWatch volume;
        private volatile @Nullable RaftNode raft;

        Parts(DataDirectory data, ExecutorService executor) {
            this.data = data;
            this.executor = executor;
        }

        KvNode start(NodeConfig config, Peer bound, Ending ending)
                throws StartException, IOException, InterruptedException {
            Peer self = config.self();
            Quarantine quarantine = new Quarantine(config.data(), ending);
            try {
                quarantine.requireNone();
            } catch (DataDirectory.UnusableException | IOException e) {
                throw failed(Stage.DATA_DIRECTORY, e, config);
            }
            PeerHttp peers;
            try {
                tokens = config.security().openTokens();
                peers = new PeerHttp(
                        executor, config.security().tls(), tokens == null ? () -> null : tokens::nodeToken);
            } catch (IllegalArgumentException e) {
                throw new StartException(ExitCode.DATA, String.valueOf(e.getMessage()), e);
            }
            String unfit =
                    config.security().checkCertificate(InstantSource.system().instant());
            boolean hasOthers = config.peers().size() > 1 || !config.join().isEmpty();
            if (!data.isAdmitted() && hasOthers && self.part() != Peer.Part.LISTENER) {
                refuseCertificate(unfit);
            }
            Identities identities = identities(config);
            ClusterIdentity cluster = new ClusterIdentity(
                    self.id(),
                    data.incarnation(),
                    Peer.hostAndPort(Objects.requireNonNull(self.http())),
                    identities,
                    data);
            AddressChange change = new AddressChange(config, data, peers);
            change.refuseCopy(cluster);
            ClusterAdmission admission = new ClusterAdmission(cluster, data);
            IdentityHandler identity =
                    new IdentityHandler(identities, data.groups(), data::holdsData, this::members, data);
            HttpServer listening = HttpServer.listen(httpSettings(config, bound, tokens), identity, peers, executor);
            http = listening;
            Introduction first = new Introduction(
                    self.id(), data, identities, peers, !config.join().isEmpty(), admission);
            introduction = first;
            if (!data.isAdmitted()) {
                introduce(first, admission, config);
            }
            failpoints = config.failpoints() == null ? null : RaftFailpoints.open(config.failpoints());
            RaftSettings settings = settings(config, data, failpoints);
            DataDirectory.createPrivate(data.raft());
            RaftNode started = RaftNode.start(
                    settings,
                    self,
                    bound.raft(),
                    admission.initialPeers(config.peers()),
                    executor,
                    quarantine,
                    cluster);
            raft = started;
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
            return new KvNode(config, this, peers, started, listening);
        }

        private List<Path> permanentFiles(RaftNode started) {
            Stream<Path> votes = started.groups().stream()
                    .map(group ->
                            group.division().getRaftStorage().getStorageDir().getRoot())
                    .map(directory -> LogCheck.voteFile(directory.toPath()));
            return Stream.concat(Stream.of(data.properties()), votes).toList();
        }

        private Identities identities(NodeConfig config) throws StartException {
            try {
                Identities identities = new Identities(data.identities());
                identities.record(config.self().id(), data.incarnation());
                return identities;
            } catch (IOException e) {
                throw failed(Stage.DATA_DIRECTORY, e, config);
            }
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

        /** Those of any group: who has left one of them may vote in another still. */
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

        Stage stage() {
            return http != null && raft == null ? Stage.RAFT : Stage.NETWORK;
        }

        @Override
        public void close() throws IOException {
            IOException failed = new IOException("the node did not stop cleanly");
            closeAll(failed, volume, http, introduction, raft, failpoints, tokens, executor::shutdownNow, data);
            if (failed.getSuppressed().length > 0) {
                throw failed;
            }
        }
    }

    private static StartException failed(Stage stage, Exception cause, NodeConfig config) {
        StartFailure failure = StartFailure.of(stage, cause, config.data());
        return new StartException(failure.code(), failure.message(), cause);
    }

    private static HttpSettings httpSettings(NodeConfig config, Peer bound, @Nullable Tokens tokens) {
        return new HttpSettings(
                Objects.requireNonNull(bound.http()),
                config.limits(),
                config.security().tls(),
                tokens,
                config.onFollower(),
                config.writeTimeout());
    }

    RaftNode raft() {
        return raft;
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

    /** Where it listens for HTTP. */
    public InetSocketAddress http() {
        return http.address();
    }

    /**
     * Becomes a member of the cluster that it was configured to join, unless it is one already.
     *
     * @throws StartException when the cluster rejects it, or sends nothing for a minute
     */
    void join() throws StartException, IOException, InterruptedException {
        new AddressChange(config, parts.data, peers).announce(raft);
        boolean isRemoved = raft.isRemoved();
        if (config.join().isEmpty() && isRemoved) {
            log.atWarn()
                    .addKeyValue("id", config.self().id())
                    .log("this node was removed from its cluster: it serves nothing until it rejoins with --join");
        }
        if (!config.join().isEmpty() && (isRemoved || !parts.data.isJoined())) {
            if (raft.isAlone()) {
                String why = "--join: " + config.self().id() + " already forms its own cluster, with data in "
                        + config.data() + "; to join another one, start it with an empty directory";
                throw new StartException(ExitCode.DATA, why, new IllegalStateException(why));
            }
            new Joining(config.self(), config.join(), peers, parts.data.groups(), newcomer(), Joining.Pauses.REAL)
                    .run();
            parts.data.markJoined();
            log.atInfo().addKeyValue("id", config.self().id()).log("joined the cluster");
        }
    }

    private Joining.Newcomer newcomer() {
        return new Joining.Newcomer() {
            @Override
            public long received() {
                return raft.progress() + parts.data.bytes();
            }

            @Override
            public boolean isMember() {
                return raft.isMember();
            }
        };
    }

    /** Transfers the leadership, then stops in reverse order: requests first, then Raft, then the store. */
    @Override
    public void close() throws IOException {
        log.atInfo().addKeyValue("id", config.self().id()).log("stopping");
        raft.handOver();
        parts.close();
    }

    /** Why a node did not start, in one sentence, and the corresponding exit code. */
    public static final class StartException extends Exception {
        private static final long serialVersionUID = 1;

        private final ExitCode code;

        public StartException(ExitCode code, String message, Throwable cause) {
            super(message, cause);
            this.code = code;
        }

        ExitCode code() {
            return code;
        }
    }
}
