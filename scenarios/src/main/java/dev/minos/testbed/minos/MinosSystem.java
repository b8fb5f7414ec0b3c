package dev.minos.testbed.minos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.driver.HttpExchange;
import dev.minos.fault.RaftControl;
import dev.minos.fault.internal.support.Builds;
import dev.minos.fault.internal.support.Trees;
import dev.minos.kv.store.StoreLimits;
import dev.minos.system.EventStream;
import dev.minos.system.LogRules;
import dev.minos.system.NodeStatus;
import dev.minos.system.ProcessSystem;
import dev.minos.system.ReadMode;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.system.Wiring;
import dev.minos.system.internal.host.Ports;
import dev.minos.system.internal.spi.ExactWorkloads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Minos' own nodes, each a JVM of its own. */
public final class MinosSystem extends ProcessSystem implements ExactWorkloads {
    private static final int FAILPOINT_PORT = 7091;
    private static final Duration FAILPOINT_TIMEOUT = Duration.ofSeconds(15);

    private final Map<String, String> options;
    private final Map<String, InetSocketAddress> failpoints = new LinkedHashMap<>();
    private final RaftControl raft;
    private final List<String> spares;
    private final @Nullable Build later;
    private final boolean isPrimed;
    private final boolean hasEarlierData;
    private final Build build;
    private final @Nullable Builds builds;
    private final boolean upgradesOnRestart;
    private final NodeAccess access;
    /** For each node, the options that name its certificate and tokens. */
    private final Map<String, Map<String, String>> security = new LinkedHashMap<>();

    private final FoundingOrders founding = new FoundingOrders();
    private final Set<String> rejoined = ConcurrentHashMap.newKeySet();

    /** @param directory gets a directory for each node, with its log and its data */
    public MinosSystem(int number, Path directory, Map<String, String> nodeOptions, long seed) throws IOException {
        this(number, directory, nodeOptions, seed, Rig.plain());
    }

    /** Creates a cluster on a rig that supports further faults. */
    public MinosSystem(int number, Path directory, Map<String, String> nodeOptions, long seed, Rig rig)
            throws IOException {
        this(number, directory, nodeOptions, seed, rig, Build.own());
    }

    /** Creates a cluster on this rig whose nodes are started from another build. */
    public MinosSystem(int number, Path directory, Map<String, String> nodeOptions, long seed, Rig rig, Build build)
            throws IOException {
        this(names(number, rig), directory, nodeOptions, seed, rig, build);
    }

    private static List<String> names(int number, Rig rig) throws IOException {
        if (rig.hosts() == null) {
            Memory.require(number, NodeCommandLine.MEGABYTES);
        }
        return IntStream.rangeClosed(1, number).mapToObj(i -> "n" + i).toList();
    }

    private MinosSystem(
            List<String> nodes, Path directory, Map<String, String> nodeOptions, long seed, Rig rig, Build build)
            throws IOException {
        super(nodes, directory, seed, rig);
        this.build = build;
        this.hasEarlierData =
                nodes.stream().anyMatch(node -> Files.exists(directory(node).resolve("raft")));
        this.options = new LinkedHashMap<>(nodeOptions);
        // Many nodes on few cores: with the node's own default a busy machine would depose leaders, and not the fault.
        options.putIfAbsent("election-timeout", "500ms..1000ms");
        this.isPrimed = Boolean.parseBoolean(options.remove(Priming.OPTION));
        String upgrade = options.remove(Build.UPGRADE);
        Build second = upgrade == null ? null : Build.at(upgrade);
        this.later = second;
        this.builds = second == null
                ? null
                : new Builds(
                        false,
                        (node, isUpgraded) -> updateCommand(node),
                        node -> Builds.uses(process(node), second.classPath()));
        this.upgradesOnRestart = Builds.changeOnRestart(options);
        options.remove(Builds.ON_RESTART);
        int spare = MinosOptions.spares(options.remove(MinosOptions.SPARES), nodes.size());
        this.spares = nodes.subList(nodes.size() - spare, nodes.size());
        boolean testable = Boolean.parseBoolean(options.remove(MinosOptions.FAILPOINTS));
        Map<String, InetSocketAddress> http = new LinkedHashMap<>();
        if (later != null && rig.hosts() != null) {
            throw new IOException("--upgrade-to works only on this machine: builds on other hosts cannot be replaced.");
        }
        List<InetSocketAddress> free = testable ? failpointAddresses() : List.of();
        this.access = rig.hosts() == null ? NodeAccess.OPEN : secure();
        for (String node : nodes) {
            http.put(node, wiring().httpOf(node));
            if (testable) {
                failpoints.put(node, free.get(failpoints.size()));
            }
            prepare(node, words(node, build), Map.of());
        }
        this.raft = new MinosRaft(http, access, testable ? this::rules : null, this::leader, this::joinAtNextStart);
    }

    private NodeAccess secure() throws IOException {
        HostCredentials credentials = new HostCredentials();
        for (String node : nodes()) {
            security.put(
                    node,
                    credentials.install(
                            node, httpOf(node).getAddress(), home(node).resolve("secrets")));
        }
        return credentials;
    }

    /**
     * Returns the address of each node's failpoints on its loopback. Where each node has a loopback of its own, all can
     * use one port.
     */
    private List<InetSocketAddress> failpointAddresses() throws IOException {
        return wiring().kind() == Wiring.Kind.PROXY
                ? Ports.free(nodes().size())
                : nodes().stream()
                        .map(node -> new InetSocketAddress(InetAddress.getLoopbackAddress(), FAILPOINT_PORT))
                        .toList();
    }

    private HttpExchange rules(String node) throws IOException {
        InetSocketAddress address = Objects.requireNonNull(failpoints.get(node), node);
        return new HttpExchange(wiring().loopback(node, address), FAILPOINT_TIMEOUT);
    }

    private List<String> words(String node, Build of) {
        List<String> program = wiring().program(node);
        return command(node).words(program == null ? NodeCommandLine.jvm(of) : program, options(node));
    }

    /**
     * Returns the standard read modes. The leader lease bounds the staleness of default reads. Another build may have
     * no lease, or another default.
     */
    @Override
    public List<ReadMode> readModes() {
        boolean isOwnBuild =
                later == null && build.classPath().equals(Build.own().classPath());
        return ReadMode.STANDARD.stream()
                .map(mode -> isOwnBuild && mode.role() == ReadMode.Role.LEADER_LOCAL
                        ? mode.withMaxStaleness(MinosOptions.leaderLease(options))
                        : mode)
                .toList();
    }

    @Override
    public List<String> voters() {
        List<String> listeners = List.of(options.getOrDefault("listeners", "").split(","));
        return members().stream().filter(node -> !listeners.contains(node)).toList();
    }

    @Override
    public long watchHistory() {
        return Long.parseLong(options.getOrDefault("watch-history", Long.toString(StoreLimits.DEFAULT.events())));
    }

    @Override
    public boolean showsReplicas() {
        return true;
    }

    @Override
    public List<String> members() {
        return nodes().stream()
                .filter(node -> !spares.contains(node) || process(node).isAlive())
                .toList();
    }

    private NodeCommandLine command(String node) {
        return new NodeCommandLine(node, wiring().httpOf(node), wiring().raftOf(node), peersOf(node), directory(node));
    }

    private Map<String, String> options(String node) {
        Map<String, String> all = new LinkedHashMap<>(options);
        all.putAll(security.getOrDefault(node, Map.of()));
        InetSocketAddress rules = failpoints.get(node);
        if (rules != null) {
            all.put(MinosOptions.FAILPOINTS, NodeCommandLine.text(rules));
        }
        return all;
    }

    private void joinAtNextStart(String node) {
        rejoined.add(node);
        updateCommand(node);
    }

    private void updateCommand(String node) {
        synchronized (process(node)) {
            List<String> words =
                    words(node, later != null && builds != null && builds.isUpgraded(node) ? later : build);
            command(node, rejoined.contains(node) ? command(node).joining(words) : words);
        }
    }

    @Override
    public @Nullable Builds builds() {
        return builds;
    }

    @Override
    protected void whileNotReady() throws IOException {
        if (hasEarlierData) {
            takeRemovedNodesBack();
        }
        nodes().stream()
                .filter(node -> !hasEarlierData || command(node).listensBeyondLoopback())
                .forEach(node -> founding.send(node, wiring().httpOf(node), access));
    }

    /**
     * Makes removed nodes join again. A node that was removed before the cluster last stopped would otherwise never get
     * ready.
     */
    private void takeRemovedNodesBack() throws IOException {
        List<String> members;
        try {
            members = raft.members();
        } catch (IOException nobodyLeads) {
            return;
        }
        for (String node : nodes()) {
            if (!members.contains(node) && !rejoined.contains(node)) {
                process(node).kill();
                Trees.remove(directory(node));
                joinAtNextStart(node);
                process(node).start();
            }
        }
    }

    @Override
    protected void whenReady() throws IOException {
        nodes().forEach(node -> process(node).lives().neverGivesUp());
        for (String spare : spares) {
            // Every node has been told, at its start, by which way it reaches the spare one.
            process(spare).foreseeEnd();
            raft.remove(spare);
            process(spare).kill();
        }
        if (isPrimed) {
            Priming.run(this);
        }
        if (builds != null && upgradesOnRestart) {
            nodes().forEach(builds::upgrade);
        }
    }

    @Override
    public RaftControl raft() {
        return raft;
    }

    @Override
    public LogRules logRules() {
        return MinosLogRules.rules();
    }

    @Override
    public String name() {
        return "minos";
    }

    /** Returns where clients reach a node. */
    public String address(String node) {
        InetSocketAddress http = wiring().httpOf(node);
        return "http://" + http.getAddress().getHostAddress() + ":" + http.getPort();
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        return new MinosClient(node, wiring().httpOf(node), timeout, InetSocketAddress::new, access);
    }

    @Override
    public EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        return MinosEvents.open(access.exchange(wiring().httpOf(node), patience), prefix, cursor);
    }

    @Override
    public NodeStatus status(String node) throws IOException {
        return StatusProbe.ask(node, wiring().httpOf(node), access);
    }

    /** Returns the members in a node's {@code /status}, by their ids. */
    public Map<String, JsonNode> members(String node) throws IOException {
        return StatusProbe.members(wiring().httpOf(node), access);
    }

    /** Returns the members as this node is told to reach them. */
    private List<NodeCommandLine.PeerAddress> peersOf(String node) {
        Wiring wiring = wiring();
        return wiring.http().entrySet().stream()
                .map(peer -> new NodeCommandLine.PeerAddress(
                        peer.getKey(),
                        wiring.network().address(node, peer.getKey()),
                        wiring.httpBetween(node, peer.getKey()),
                        peer.getValue()))
                .toList();
    }
}
