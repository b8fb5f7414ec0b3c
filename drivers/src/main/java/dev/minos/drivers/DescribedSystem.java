package dev.minos.drivers;

import dev.minos.drivers.admin.OperationEffect;
import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.DescribedCluster;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.StoreAccess;
import dev.minos.drivers.launch.Launch;
import dev.minos.drivers.launch.NodeLauncher;
import dev.minos.drivers.launch.Placeholders;
import dev.minos.drivers.launch.SecondBuild;
import dev.minos.drivers.launch.Statuses;
import dev.minos.drivers.launch.Symptoms;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.RaftControl;
import dev.minos.fault.internal.process.ProcessGroup;
import dev.minos.fault.internal.process.SharedMemory;
import dev.minos.fault.internal.support.Builds;
import dev.minos.system.Capability;
import dev.minos.system.LogRules;
import dev.minos.system.NodeStatus;
import dev.minos.system.Port;
import dev.minos.system.ProcessSystem;
import dev.minos.system.Rig;
import dev.minos.system.SystemFactory;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.internal.spi.Lifecycle;
import dev.minos.system.internal.spi.Lifecycle.Readiness;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster of a third-party store, started as its system file describes. */
public final class DescribedSystem extends ProcessSystem implements DescribedCluster {
    /**
     * How long to wait before reporting a port that the nodes were never told. A node with another mistake can exit
     * meanwhile, and be reported for that.
     */
    private static final Duration PORT_PATIENCE = Duration.ofSeconds(5);

    private final SystemDescription description;
    private final Launch launch;
    private final Connector connector;
    private final StoreAccess access;
    private final Statuses statuses;
    private final Placeholders placeholders;
    private final Map<String, NodeLauncher> launchers = new HashMap<>();
    private final @Nullable Builds builds;
    private final boolean upgradesOnRestart;

    /** The port to which clients connect, if the nodes have no way to know its number. */
    private final @Nullable Port untoldPort;

    private final long createdNanos = System.nanoTime();

    /** @param directory gets a directory for each node, with its log and its data */
    public DescribedSystem(
            SystemDescription description,
            int number,
            Path directory,
            Map<String, String> nodeOptions,
            long seed,
            Rig rig)
            throws IOException {
        this(description, names(description, number, nodeOptions, rig), directory, nodeOptions, seed, rig);
    }

    private DescribedSystem(
            SystemDescription description,
            List<String> nodes,
            Path directory,
            Map<String, String> nodeOptions,
            long seed,
            Rig rig)
            throws IOException {
        super(nodes, description.ports(), directory, seed, rig, description.secrets());
        this.description = description;
        this.launch = Objects.requireNonNull(description.launch(), "an external cluster has no nodes to start");
        Set<String> used = new HashSet<>(description.driver().placeholders());
        used.addAll(description.checks().placeholders());
        this.placeholders = new Placeholders(launch, used, wiring(), nodes);
        for (String node : nodes) {
            NodeLauncher.Site site = new NodeLauncher.Site(
                    node,
                    node.equals(nodes.get(0)),
                    home(node),
                    Files.createDirectories(directory(node)),
                    disk(node),
                    (command, environment, onExit) -> newProcess(node, command, environment, onExit),
                    () -> starting(node));
            NodeLauncher launcher = new NodeLauncher(launch, site, valuesAt(node, nodes), nodeOptions);
            launchers.put(node, launcher);
            prepare(node, onExit -> new ProcessGroup(node, home(node).resolve("node.log"), launcher, onExit));
        }
        SecondBuild second = secondBuild(launch, nodeOptions, rig);
        this.upgradesOnRestart = Builds.changeOnRestart(nodeOptions);
        this.builds = second == null
                ? null
                : new Builds(
                        launch.upgrade().allowsDowngrade(),
                        (node, isUpgraded) -> launcher(node).startAs(isUpgraded ? second : null),
                        node -> launcher(node).runsSecondBuild(process(node)));
        // On remote hosts the port numbers are known in advance, so a file may spell them out.
        this.untoldPort = description.ports().stream()
                .filter(port -> port.kind() == Port.Kind.CLIENT)
                .findFirst()
                .filter(port -> rig.hosts() == null && description.checks().ready() == null)
                .filter(port -> description.driver().connectsTo(port) && !launch.mentions(port))
                .orElse(null);
        Nodes started = new Started();
        this.connector = description.driver().connect(started);
        this.access = description.access(connector, started, client -> client);
        this.statuses = description.statuses(connector, started);
    }

    /** Returns the names of the nodes. Refuses a cluster that the file does not allow, before anything is opened. */
    private static List<String> names(
            SystemDescription description, int number, Map<String, String> nodeOptions, Rig rig) throws IOException {
        if (description.nodes() != 0 && description.nodes() != number) {
            throw new IOException(
                    description.name() + " has 'nodes: " + description.nodes() + "' and cannot run on " + number + ".");
        }
        if (rig.hosts() != null) {
            description.requireNoFilesOfNodes();
        }
        Launch launch = description.launch();
        if (launch != null) {
            // A wrong value is refused before the cluster has taken ports and disks.
            Map<String, String> ignored = launch.electionValues(nodeOptions);
            secondBuild(launch, nodeOptions, rig);
        }
        return IntStream.rangeClosed(1, number).mapToObj(i -> "n" + i).toList();
    }

    private static @Nullable SecondBuild secondBuild(Launch launch, Map<String, String> nodeOptions, Rig rig)
            throws IOException {
        String name = nodeOptions.get(SystemFactory.UPGRADE_OPTION);
        if (name != null && rig.hosts() != null) {
            // The program is on the hosts, so it cannot be examined here.
            return new SecondBuild(launch, Path.of(name), SecondBuild.Form.PROGRAM);
        }
        try {
            return name == null ? null : SecondBuild.at(launch, name);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public @Nullable Builds builds() {
        return builds;
    }

    private Map<String, String> valuesAt(String node, List<String> members) {
        return placeholders.values(node, home(node), directory(node), members);
    }

    private void starting(String node) {
        statuses.starting(node);
    }

    private NodeLauncher launcher(String node) {
        return Objects.requireNonNull(launchers.get(node), node);
    }

    @Override
    protected void startNodes(long deadlineNanos) throws IOException, InterruptedException {
        boolean joins = description.driver().joins() || description.checks().initCluster() != null;
        if (launch.arguments().others().isEmpty() && !joins) {
            super.startNodes(deadlineNanos);
            return;
        }
        String first = nodes().get(0);
        process(first).start();
        description.checks().runInitCluster(statuses, access.nodes(), deadlineNanos);
        await(() -> isUp(first), deadlineNanos);
        for (String node : nodes().subList(1, nodes().size())) {
            process(node).start();
            connector.join(node);
        }
    }

    @Override
    protected void whileNotReady() throws IOException {
        statuses.whileNotReady(started());
        if (untoldPort != null && System.nanoTime() - createdNanos > PORT_PATIENCE.toNanos()) {
            throw new DescriptionMismatchException(launch.location()
                    + ": The nodes are never told their port, which Minos picks. Pass {" + untoldPort.name()
                    + "-port} or {" + untoldPort.name() + "} in 'command', 'environment' or 'files'.");
        }
    }

    @Override
    protected String whyNotReady() {
        // Explain before any node is asked again, so that the explanation fits the statuses that the message shows.
        String explanation = statuses.explain(started());
        return explanation
                + started().stream()
                        .filter(node -> !isUp(node))
                        .map(node -> Symptoms.of(node, wiring(), home(node)))
                        .collect(Collectors.joining());
    }

    private List<String> started() {
        return nodes().stream().filter(node -> process(node).isAlive()).toList();
    }

    @Override
    protected void whenReady() throws IOException {
        launchers.values().forEach(NodeLauncher::served);
        if (builds != null && upgradesOnRestart) {
            nodes().forEach(builds::upgrade);
        }
        connector.setUp();
    }

    @Override
    public boolean isReady() {
        // With the command 'leads', followers name no leader.
        return description.checks().leads() == null || !tellsLeader()
                ? super.isReady()
                : new Lifecycle(statuses::of).isReady(members(), Readiness.SINGLE_LEADER);
    }

    @Override
    protected boolean tellsLeader() {
        return description.capabilities().contains(Capability.LEADER);
    }

    @Override
    public LogRules logRules() {
        return description.log();
    }

    @Override
    public StoreAccess access() {
        return access;
    }

    @Override
    public NodeStatus status(String node) throws IOException {
        NodeStatus status = statuses.of(node);
        if (status.ready()) {
            launcher(node).wasReady();
        }
        return status;
    }

    @Override
    protected boolean isJoining(String node) {
        return launcher(node).isJoining();
    }

    @Override
    public Effect effect(Fault fault) throws CannotInjectException {
        return new OperationEffect.Site(description.operationsByName(), this, access.nodes(), statuses).effect(fault);
    }

    @Override
    public @Nullable RaftControl raft() {
        return connector.membership();
    }

    @Override
    public void close() throws IOException {
        try (access;
                statuses) {
            super.close();
        }
    }

    /** The driver's view of this cluster. */
    private final class Started implements Nodes {
        @Override
        public List<String> names() {
            return nodes();
        }

        @Override
        public InetSocketAddress address(String node, String port) {
            return wiring().address(node, port);
        }

        @Override
        public InetSocketAddress address(String node) {
            return wiring().httpOf(node);
        }

        @Override
        public Map<String, String> values(String node) {
            return launcher(node).values();
        }

        @Override
        public @Nullable SharedMemory sharedMemory() {
            return wiring().sharedMemory();
        }

        @Override
        public String keyPrefix() {
            return "";
        }

        @Override
        public boolean hasCrashed() {
            return !crashes().isEmpty();
        }

        @Override
        public boolean isRunning(String node) {
            return process(node).isAlive() && !process(node).isPaused();
        }

        @Override
        public void rejoin(String node, List<String> members) {
            launcher(node).rejoin(valuesAt(node, members));
        }
    }
}
