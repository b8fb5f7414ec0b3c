package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.fault.Cluster;
import dev.minos.fault.Network;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Trees;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.system.Capability;
import dev.minos.system.NodeStatus;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.host.NodeOutput;
import dev.minos.system.internal.spi.Lifecycle;
import dev.minos.system.internal.spi.Lifecycle.Readiness;
import dev.minos.system.internal.spi.StartLimit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose nodes are containers of a Compose project. Compose creates them from a {@link SafeCopy}; Minos starts
 * them, and its clients connect to the containers' own addresses. A subclass adds the store's protocol. Thread-safe.
 */
public abstract class ComposeSystem implements SystemUnderTest, Cluster {
    private static final long RESTART_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
    /** How often a restart policy may start a node again during start-up. */
    private static final int MAX_RESTARTS = 10;

    /** Images initialise their data and wait for each other, which a node that Minos starts itself does not. */
    private static final int SLOWER_START = 3;

    private final Lifecycle lifecycle = new Lifecycle(this::status);
    private final Project project;
    private final ProjectLayout layout;
    private final Path directory;
    private final ContainerNetwork network;
    private final Map<String, Container> containers = new LinkedHashMap<>();
    private final List<NodeProcess.Exit> crashes = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> restarts = new ConcurrentHashMap<>();
    /** Nodes that were started as new members and have not served yet; some stores exit then. */
    private final Set<String> joining = ConcurrentHashMap.newKeySet();

    private final Map<InetSocketAddress, InetSocketAddress> announced = new ConcurrentHashMap<>();

    private volatile boolean served;
    private volatile @Nullable String loss;

    /**
     * @param directory gets a directory for each container, with its log
     * @param told receives what was overridden
     */
    public record Site(Engine engine, ProjectLayout layout, Path directory, Consumer<String> told) {}

    /** A subclass whose constructor fails must close it. */
    protected ComposeSystem(Site site) throws IOException {
        this.layout = site.layout();
        this.directory = site.directory().toAbsolutePath();
        this.project = new Project(site.engine(), layout, site.told());
        this.network = new ContainerNetwork(project);
        project.copy().notes().forEach(site.told());
        for (ProjectLayout.Instance instance : layout.instances()) {
            Container container =
                    new Container(project, instance, directory.resolve(instance.id()), network, this::ended);
            container.lives().joinsWhile(() -> joining.contains(instance.id()));
            containers.put(instance.id(), container);
            network.add(container);
        }
        for (ProjectLayout.Instance instance : layout.instances()) {
            if (!layout.owner(instance).equals(instance)) {
                container(layout.owner(instance).id()).addSidecar(container(instance.id()));
            }
        }
    }

    private Container container(String id) {
        return Objects.requireNonNull(containers.get(layout.instance(id).id()));
    }

    /** A restart policy applies to other services, and to nodes during start-up. Later a node's exit is a crash. */
    private void ended(NodeProcess.Exit exit) {
        Container container = container(exit.node());
        boolean isNode = container.instance().isNode();
        if (project.isClosing() || (exit.asked() && !container.isDetached())) {
            return;
        }
        if (container.isDetached()) {
            loss = "The engine lost contact with the container of " + exit.node() + "; see " + container.log() + ".";

        } else if (container.instance().service().restartsAfter(exit.code())
                && container.endedByItself()
                && (!isNode || (!served && restarts.merge(exit.node(), 1, Integer::sum) <= MAX_RESTARTS))) {
            LockSupport.parkNanos(RESTART_PAUSE_NANOS);
            try {
                container.start();
            } catch (IllegalStateException e) {
                // A fault has started it.
            } catch (IOException e) {
                if (!project.isClosing()) {
                    project.warn("The restart of " + exit.node() + " failed: " + e.getMessage());
                }
            }
        } else if (isNode) {
            crashes.add(exit);
        }
    }

    @Override
    public final void start(Duration patience) throws IOException, InterruptedException {
        project.create(layout.instances());
        long deadline = System.nanoTime()
                + StartLimit.of(this, patience.multipliedBy(SLOWER_START)).toNanos();
        List<Container> waiting = new ArrayList<>(containers.values());
        for (Container container : waiting) {
            String name = container.instance().service().name();
            if (Roles.any(
                    layout.file().services(),
                    other -> Service.HEALTHY.equals(other.dependencies().get(name)))) {
                deadline += container.healthDelayNanos();
            }
        }
        Set<String> healthy = new HashSet<>();
        startup(
                        () -> {},
                        () -> waiting.get(0).instance().name() + " still waits for "
                                + waiting.get(0).instance().service().dependencies())
                .await(() -> startNext(waiting, healthy), deadline);
        // Health checks may have used up most of the time.
        deadline = System.nanoTime()
                + StartLimit.of(this, patience.multipliedBy(SLOWER_START)).toNanos();
        startup(() -> {}, () -> "a post_start hook is still running").await(this::arePrepared, deadline);
        startup(this::whileNotReady, this::states).await(this::isReady, deadline);
        served = true;
        network.open();
        whenReady();
        project.serving();
    }

    /** Starts the containers whose dependencies are met; returns whether none is left. */
    private boolean startNext(List<Container> waiting, Set<String> healthy) throws IOException {
        for (Container container : List.copyOf(waiting)) {
            if (mayStart(container, waiting, healthy)) {
                container.start();
                waiting.remove(container);
                requireReachable(container);
            }
        }
        return waiting.isEmpty();
    }

    private boolean arePrepared() throws IOException {
        for (Container container : containers.values()) {
            if (!container.isPrepared()) {
                return false;
            }
        }
        return true;
    }

    private void requireReachable(Container started) throws IOException {
        if (started.instance().service().hasAddress()
                && !project.subnet().isReachable()
                && !Waiting.until(() -> !started.isAlive(), Duration.ofSeconds(2))) {
            throw new IOException("The containers' network " + project.subnet() + " is not reachable from here."
                    + " Remote and rootless engines are not supported. On Docker Desktop, run Minos in a container"
                    + " (docs/guides/compose.md).");
        }
    }

    private boolean mayStart(Container container, List<Container> waiting, Set<String> healthy) throws IOException {
        Map<String, String> conditions = container.instance().service().dependencies();
        for (Container other : containers.values()) {
            String condition = conditions.get(other.instance().service().name());
            if (condition == null) {
                continue;
            }
            int code = other.exitCode().orElse(-1);
            if (waiting.contains(other) || !other.isPrepared()) {
                return false;
            }
            Service service = other.instance().service();
            JsonNode declared = container.instance().service().json().path("depends_on");
            boolean isOver = code >= 0 && !service.restartsAfter(code);
            boolean isRequired = declared.path(service.name()).path("required").asBoolean(true);
            if (!isRequired && (isOver || (condition.equals(Service.HEALTHY) && other.isUnhealthy()))) {
                if (code != 0) {
                    project.warn("The optional dependency " + service.name() + " has failed.");
                }
                continue;
            }
            if (isOver
                    && (condition.equals(Service.COMPLETED)
                            ? code > 0
                            : condition.equals(Service.HEALTHY) && !healthy.contains(other.name()))) {
                throw new IOException("The service " + other.instance().name() + " failed (exit code " + code + "): "
                        + lastWords(other.name()));
            }
            if (condition.equals(Service.HEALTHY) && !healthy.contains(other.name()) && other.isAlive()) {
                if (other.isHealthy()) {
                    healthy.add(other.name());
                } else if (isRequired && other.isUnhealthy()) {
                    throw new IOException(
                            "The service " + service.name() + " is unhealthy: " + lastWords(other.name()));
                }
            }
            if (condition.equals(Service.COMPLETED)
                    ? code != 0
                    : condition.equals(Service.HEALTHY) && !healthy.contains(other.name())) {
                return false;
            }
        }
        return true;
    }

    private Lifecycle.Startup startup(Lifecycle.Action whileWaiting, Supplier<String> state) {
        return new Lifecycle.Startup(
                this::requireAlive,
                whileWaiting,
                () -> "The cluster was not ready in time: " + state.get() + ". The containers' logs are in " + directory
                        + "." + whyNotReady());
    }

    private void requireAlive() throws IOException {
        project.requireOpen();
        if (!crashes.isEmpty()) {
            NodeProcess.Exit exit = crashes.get(0);
            throw new IOException("Node " + exit.node() + " (" + layout.service(exit.node())
                    + ") exited during startup (exit code " + exit.code() + "): " + lastWords(exit.node()));
        }
    }

    private String lastWords(String id) {
        return new NodeOutput(directory.resolve(id)).lastWords();
    }

    /** Called repeatedly once all containers have started; throws if waiting any longer is pointless. */
    protected void whileNotReady() throws IOException {}

    /** Details for a start-up that timed out, on lines of their own. */
    protected String whyNotReady() {
        return "";
    }

    /** Called once, when the cluster serves for the first time. */
    protected void whenReady() throws IOException {}

    /** Where clients reach a node. */
    public final InetSocketAddress address(String node) {
        return network.address(node, node);
    }

    /**
     * Returns the address at which clients reach a named port of a node, or the client port if that port's number is
     * unknown.
     */
    protected final InetSocketAddress address(String node, String port) {
        InetAddress host = project.subnet()
                .address(layout.owner(layout.provider(node, port)).id());
        return layout.port(node, port) == 0 ? address(node) : new InetSocketAddress(host, layout.port(node, port));
    }

    /**
     * Where clients reach an address that a container announces. Anything outside the copy stays unresolved: on this
     * machine the same name or published port may lead to the user's running project.
     */
    protected final InetSocketAddress resolve(String host, int port) {
        return announced.computeIfAbsent(
                InetSocketAddress.createUnresolved(host, port),
                unseen -> project.subnet().resolve(layout, unseen));
    }

    protected final Path hosts() {
        return project.hosts();
    }

    /** What a node calls itself. */
    protected final String ownId(String node) {
        return layout.instance(node).service().id();
    }

    /** The name by which peers reach a port of a node: the one that the project writes before that port, if any. */
    protected final String hostName(String node, int port) {
        List<String> names = Commands.concat(
                Subnet.names(layout, layout.owner(layout.instance(node))),
                List.of(address(node).getHostString()));
        String text = project.subnet()
                .rewrite(nodes().stream()
                        .map(each -> layout.instance(each).service())
                        .map(service -> service.settings() + " " + HostFiles.mountedText(service))
                        .collect(Collectors.joining(" ")));
        return Stream.of(port + "\\b", "\\d")
                .flatMap(number -> names.stream()
                        .filter(name -> Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + ":" + number)
                                .matcher(text)
                                .find()))
                .findFirst()
                .orElse(names.get(0));
    }

    /** A wiped node is created again with these arguments. */
    protected final void rejoinWith(String node, List<String> arguments) {
        joining.add(node);
        project.setArguments(layout.instance(node), arguments);
    }

    protected final boolean isRunning(String node) {
        return process(node).isAlive() && !process(node).isPaused();
    }

    /** Asks a node that is running. */
    protected abstract NodeStatus ask(String node) throws IOException;

    /** The address of a stopped container is silent, so asking would only cost the timeout. */
    @Override
    public final NodeStatus status(String node) throws IOException {
        if (!isRunning(node)) {
            throw new IOException("is not running");
        }
        NodeStatus status = ask(node);
        if (status.ready()) {
            joining.remove(node);
        }
        return status;
    }

    @Override
    public final boolean isReady() {
        boolean hasLeader = capabilities().contains(Capability.LEADER);
        return lifecycle.isReady(nodes(), hasLeader ? Readiness.UNDISPUTED_LEADER : Readiness.ANY_LEADER);
    }

    @Override
    public final @Nullable String leader() {
        return lifecycle.leader(nodes());
    }

    @Override
    public final boolean isUp(String node) {
        return nodes().contains(node) ? lifecycle.isUp(node) : process(node).isAlive();
    }

    @Override
    public final String states() {
        return lifecycle.states(
                nodes(), node -> node + " (" + layout.service(node) + ":" + layout.clientPort(node) + ")");
    }

    @Override
    public final String networkKind() {
        return "compose";
    }

    @Override
    public final List<String> nodes() {
        return layout.nodes();
    }

    @Override
    public final List<String> services() {
        return layout.others();
    }

    @Override
    public final List<NodeProcess.Exit> crashes() {
        return List.copyOf(crashes);
    }

    @Override
    public final @Nullable String loss() {
        return loss;
    }

    @Override
    public final Cluster cluster() {
        return this;
    }

    @Override
    public final NodeProcess process(String node) {
        return container(node);
    }

    @Override
    public final Network network() {
        return network;
    }

    @Override
    public final Path directory(String node) {
        return container(node).directory();
    }

    @Override
    public final String clockObstacle(String node) {
        return "a clock fault " + ContainerFaults.UNAVAILABLE;
    }

    @Override
    public final String diskObstacle(String node) {
        return "a disk fault " + ContainerFaults.UNAVAILABLE;
    }

    /** What cannot be removed is reported and not thrown, because it says nothing about the store or the run. */
    @Override
    public void close() throws IOException {
        try {
            project.close();
        } catch (IOException e) {
            project.warn("Cleanup is incomplete. " + e.getMessage());
        }
        for (Container container : containers.values()) {
            boolean ignored = Waiting.until(() -> !container.isAlive(), Duration.ofSeconds(5));
            Trees.remove(container.directory());
        }
    }
}
