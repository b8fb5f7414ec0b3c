package dev.minos.system;

import dev.minos.fault.Cluster;
import dev.minos.fault.Disk;
import dev.minos.fault.FakeClock;
import dev.minos.fault.LocalProcess;
import dev.minos.fault.Network;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.process.SharedMemory;
import dev.minos.fault.internal.support.InParallel;
import dev.minos.system.internal.host.LocalHosts;
import dev.minos.system.internal.host.LoggedErrors;
import dev.minos.system.internal.host.Means;
import dev.minos.system.internal.host.NodeHosts;
import dev.minos.system.internal.host.NodeOutput;
import dev.minos.system.internal.host.PortPlan;
import dev.minos.system.internal.spi.Lifecycle;
import dev.minos.system.internal.spi.Lifecycle.Readiness;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.system.internal.spi.StartLimit;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose nodes are processes of this machine, joined by proxies or, inside namespaces, by a network of packets.
 * Clients talk to the nodes directly, so a node that is cut from its peers is still reached by its clients.
 */
public abstract class ProcessSystem implements SystemUnderTest, Cluster {
    private final List<String> nodes;
    private final Path directory;
    private final Map<String, NodeProcess> processes = new LinkedHashMap<>();
    private final List<NodeProcess.Exit> crashes = new CopyOnWriteArrayList<>();
    private final Lifecycle lifecycle = new Lifecycle(this::status);
    private final Wiring wiring;
    private final Means means;

    /** Creates a cluster whose nodes have the {@linkplain Port#STANDARD standard ports}. */
    protected ProcessSystem(List<String> nodes, Path directory, long seed, Rig rig) throws IOException {
        this(nodes, Port.STANDARD, directory, seed, rig);
    }

    /**
     * @param ports what each node listens on, at least one client port; {@link #wiring} has their addresses
     * @param directory gets a directory for each node, with its log and its data
     */
    protected ProcessSystem(List<String> nodes, List<Port> ports, Path directory, long seed, Rig rig)
            throws IOException {
        this(nodes, ports, directory, seed, rig, Secrets.NONE);
    }

    /** Creates a cluster whose nodes work in a private directory if there are secrets. This constructor is not API. */
    protected ProcessSystem(List<String> nodes, List<Port> ports, Path directory, long seed, Rig rig, Secrets secrets)
            throws IOException {
        this.nodes = List.copyOf(nodes);
        this.directory = directory.toAbsolutePath();
        this.wiring = Wiring.of(nodes, new PortPlan(ports), directory, seed, rig, secrets);
        this.means = means(rig, seed);
    }

    private Means means(Rig rig, long seed) throws IOException {
        try {
            return Means.open(rig.needs(), nodes, wiring.hosts(), seed);
        } catch (IOException | RuntimeException e) {
            try (NodeHosts ground = wiring.hosts();
                    Network links = wiring.network()) {
                throw e;
            }
        }
    }

    /** Prepares a node's process; every node is given one before the start. */
    protected final void prepare(String node, List<String> command, Map<String, String> environment)
            throws IOException {
        Files.createDirectories(home(node));
        prepare(node, onExit -> newProcess(node, command, environment, onExit));
    }

    /**
     * Prepares the process of a node that is more than one command. The function gets the listener for the node's
     * exits.
     */
    protected final void prepare(String node, Function<Consumer<NodeProcess.Exit>, NodeProcess> process) {
        NodeProcess made = process.apply(this::ended);
        made.lives().joinsWhile(() -> isJoining(node));
        processes.put(node, made);
    }

    /** Returns the namespaces of the nodes' shared memory, or null if they use the machine's. This method is not API. */
    public final @Nullable SharedMemory sharedMemory() {
        return wiring.sharedMemory();
    }

    /** Returns a process with a node's directory, log, network and clock, not started yet. */
    protected final NodeProcess newProcess(
            String node, List<String> command, Map<String, String> environment, Consumer<NodeProcess.Exit> onExit) {
        Map<String, String> whole = new HashMap<>(environment);
        whole.putAll(means.environment(node));
        Path home = home(node);
        NodeProcess.Spec spec = new NodeProcess.Spec(node, words(node, command), whole, home, home.resolve("node.log"));
        NodeProcess process = wiring.hosts().process(spec, onExit);
        if (process instanceof LocalProcess local && !Secrets.of(this).isEmpty()) {
            local.filterLog(Secrets.of(this)::masked);
        }
        return process;
    }

    /**
     * Handles the exit of a process. A subclass's own kind of process has no record, so the state of its node excuses
     * it.
     */
    private void ended(NodeProcess.Exit exit) {
        Disk disk = disk(exit.node());
        if (exit.asked()) {
            return;
        }
        NodeProcess process = process(exit.node());
        if (!process.lives().hasProcesses()
                && (isJoining(exit.node())
                        || (disk != null && disk.troubles().stream().anyMatch(DiskTrouble::endsStores)))) {
            if (process.pid() == exit.pid()) {
                process.foreseeEnd();
            }
        } else {
            crashes.add(exit);
        }
    }

    /**
     * Returns whether the node was started as a new member and has not served yet. Its exit is then no crash, since
     * some stores exit if they cannot reach the cluster, and it is started again.
     */
    protected boolean isJoining(String node) {
        return false;
    }

    /** Sets the node's command from its next start on. */
    protected final void command(String node, List<String> command) {
        process(node).command(words(node, command));
    }

    private List<String> words(String node, List<String> command) {
        List<String> words = new ArrayList<>(wiring.prefix().apply(node));
        words.addAll(command);
        return words;
    }

    /** Returns where a node's log and data are. */
    protected final Path home(String node) {
        return wiring.hosts().home(node);
    }

    /** Keeps local nodes running while the JVM shuts down, for a shutdown hook that still needs them and then closes this. */
    public final void outlastShutdownHooks() {
        if (wiring.hosts() instanceof LocalHosts local) {
            local.unhook();
        }
    }

    protected final Wiring wiring() {
        return wiring;
    }

    /** Returns where clients reach a node: its first client port. */
    public final InetSocketAddress httpOf(String node) {
        return wiring.httpOf(node);
    }

    @Override
    public final String networkKind() {
        return wiring.kind().name().toLowerCase(Locale.ROOT);
    }

    @Override
    public final List<String> nodes() {
        return nodes;
    }

    @Override
    public final void start(Duration patience) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + StartLimit.of(this, patience).toNanos();
        try {
            startNodes(deadline);
            await(this::isReady, deadline);
            whenReady();
        } catch (IOException e) {
            throw loss() == null ? withLoggedErrors(e) : e;
        }
    }

    private IOException withLoggedErrors(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        String logged = nodes.stream()
                .map(node -> LoggedErrors.of(node, home(node), message))
                .collect(Collectors.joining());
        if (logged.isEmpty()) {
            return failure;
        }
        return failure instanceof SystemFileException
                ? new SystemFileException(message + logged)
                : new IOException(message + logged, failure);
    }

    /** Is called once, when the cluster serves for the first time. */
    protected void whenReady() throws IOException {}

    /** Starts every node's process; a system whose nodes need each other overrides this. */
    protected void startNodes(long deadlineNanos) throws IOException, InterruptedException {
        for (NodeProcess process : processes.values()) {
            process.start();
        }
    }

    /**
     * Waits for the condition. If a node exits meanwhile or the wait times out, it fails with a one-sentence message.
     */
    protected final void await(BooleanSupplier condition, long deadlineNanos) throws IOException, InterruptedException {
        Supplier<String> timeout = () -> "The cluster was not ready in time: " + states() + ". The nodes' logs are in "
                + directory + "." + whyNotReady();
        new Lifecycle.Startup(this::requireAlive, this::whileNotReady, timeout)
                .await(condition::getAsBoolean, deadlineNanos);
    }

    private void requireAlive() throws IOException {
        if (!crashes().isEmpty()) {
            NodeProcess.Exit exit = crashes.get(0);
            String last = new NodeOutput(home(exit.node())).lastWords();
            throw new IOException("Node " + exit.node() + " exited during startup (exit code " + exit.code() + "): "
                    + last + (exit.code() == 0 ? " (A node must stay in the foreground.)" : ""));
        }
        String loss = loss();
        if (loss != null) {
            throw new IOException(loss);
        }
    }

    /** Is called repeatedly during start-up, and throws if waiting any longer is pointless. */
    protected void whileNotReady() throws IOException {}

    /**
     * Returns details for the message of a start-up that timed out, on lines of their own. The result is empty if there
     * are none.
     */
    protected String whyNotReady() {
        return "";
    }

    @Override
    public boolean isReady() {
        return lifecycle.isReady(members(), tellsLeader() ? Readiness.AGREED_LEADER : Readiness.ANY_LEADER);
    }

    /** Returns whether nodes report the leader; if none ever does, a cluster is ready when its nodes are. */
    protected boolean tellsLeader() {
        return true;
    }

    /** Returns the status of every node, as text. */
    @Override
    public String states() {
        return lifecycle.states(nodes, node -> node);
    }

    @Override
    public List<NodeProcess.Exit> crashes() {
        if (wiring.kind() == Wiring.Kind.HOSTS) {
            // A process on another host tells of its end when it is asked whether it lives.
            processes.values().forEach(NodeProcess::isAlive);
        }
        return List.copyOf(crashes);
    }

    @Override
    public void fetchLogs() throws IOException {
        wiring.hosts().fetchLogs(directory, Secrets.of(this));
    }

    @Override
    public @Nullable String loss() {
        return wiring.hosts().loss();
    }

    @Override
    public Cluster cluster() {
        return this;
    }

    /** Returns the leader of the highest term, queried now. */
    @Override
    public @Nullable String leader() {
        return lifecycle.leader(nodes);
    }

    @Override
    public NodeProcess process(String node) {
        return Objects.requireNonNull(processes.get(node), node);
    }

    @Override
    public Network network() {
        return wiring.network();
    }

    @Override
    public Path directory(String node) {
        return home(node).resolve("data");
    }

    @Override
    public @Nullable FakeClock clock(String node) {
        return means.clock(node);
    }

    @Override
    public String clockObstacle(String node) {
        try {
            String obstacle = wiring.hosts().clockObstacle(node);
            return obstacle == null
                    ? "node " + node + " was not started with clock faults enabled (minos cluster up --clocks)"
                    : obstacle;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Override
    public @Nullable Disk disk(String node) {
        return means.disk(node);
    }

    @Override
    public String diskObstacle(String node) {
        try {
            String obstacle = wiring.hosts().diskObstacle(node);
            return obstacle == null ? Cluster.super.diskObstacle(node) : obstacle;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Override
    public boolean isUp(String node) {
        return lifecycle.isUp(node);
    }

    @Override
    public void close() throws IOException {
        try (NodeHosts ground = wiring.hosts();
                Network links = wiring.network();
                means) {
            if (ground.loss() != null) {
                // The guard of the lost host has ended what ran there, which no other process could.
                return;
            }
            ground.fetchLogs(directory, Secrets.of(this));
            InParallel.forEach(processes.values(), NodeProcess::kill);
        }
    }
}
