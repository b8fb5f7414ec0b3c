package dev.minos.drivers.compose;

import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.InParallel;
import dev.minos.fault.ssh.RemoteNetwork;
import dev.minos.fault.ssh.SshConnection;
import dev.minos.fault.ssh.internal.Shell;
import dev.minos.system.internal.spi.Lifecycle.Action;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The links between containers, filtered and shaped by {@code nft} and {@code tc} in a sidecar that shares each container's
 * network namespace. Images need no tools, and no rule outlives its container. Thread-safe.
 */
final class ContainerNetwork implements Network {
    private static final String GATE = "inet minosgate";
    private static final Duration SILENCE = Duration.ofMillis(100);

    private final Project project;
    private final ProjectLayout layout;
    /** The containers that have an address. */
    private final Map<String, ContainerShell> shells = new LinkedHashMap<>();
    /** Each rule, and the same between containers. */
    private final Map<Rule, Rule> rules = new ConcurrentHashMap<>();
    /** Written while a namespace comes or goes. */
    private final ReadWriteLock namespaces = new ReentrantReadWriteLock(true);

    private final ContainerFaults beforeStart = new ContainerFaults();

    private volatile @Nullable RemoteNetwork filters;

    private interface Use<T> {
        T of(RemoteNetwork network) throws IOException;
    }

    private record ContainerShell(Container container, InetAddress address) implements Shell {
        @Override
        public String label() {
            return "container " + container.instance().name();
        }

        @Override
        public boolean isUp() {
            return container.isAlive();
        }

        @Override
        public SshConnection.Output execute(String command) throws IOException {
            return container.inNetwork(command);
        }

        /** A sidecar may not make a namespace, so it borrows the container's loopback device for a few milliseconds. */
        @Override
        public SshConnection.Output tryQueues(String script) throws IOException {
            return execute(script + "; code=$?; tc qdisc del dev lo root 2>/dev/null; exit $code");
        }
    }

    ContainerNetwork(Project project) {
        this.project = project;
        this.layout = project.layout();
    }

    void add(Container container) {
        if (container.instance().service().hasAddress()) {
            shells.put(
                    container.name(),
                    new ContainerShell(container, project.subnet().address(container.name())));
        }
    }

    /** Once the cluster serves. */
    void open() throws IOException {
        if (ContainerFaults.networkObstacle() != null) {
            return;
        }
        stopping(() -> {
            InParallel.forEach(shells.values(), shell -> whileUp(shell, () -> shell.run("true")));
            RemoteNetwork network =
                    RemoteNetwork.over(shells, layout.clientPort(layout.nodes().get(0)));
            for (ContainerShell shell : shells.values()) {
                whileUp(shell, () -> network.restore(shell.container().name()));
            }
            filters = network;
        });
    }

    void stopping(Action stop) throws IOException {
        namespaces.writeLock().lock();
        try {
            stop.run();
        } finally {
            namespaces.writeLock().unlock();
        }
    }

    /**
     * A container starts with an empty namespace. Until its rules are back, the peers of its faulty links drop its
     * packets in both directions, so that a partition has no gap.
     */
    void starting(String id, Action start) throws IOException {
        stopping(() -> {
            RemoteNetwork network = filters;
            ContainerShell own = shells.get(id);
            if (network == null || own == null) {
                start.run();
                return;
            }
            List<ContainerShell> peers = links(network, id, trouble -> true).stream()
                    .map(link -> shell(link.from().equals(id) ? link.to() : link.from()))
                    .distinct()
                    .filter(Shell::isUp)
                    .toList();
            try {
                for (ContainerShell peer : peers) {
                    whileUp(peer, () -> peer.run(gate(own.address().getHostAddress())));
                }
                start.run();
                whileUp(own, () -> network.restore(id));
            } finally {
                for (ContainerShell peer : peers) {
                    whileUp(peer, () -> peer.run("nft 'add table " + GATE + "; delete table " + GATE + "'"));
                }
            }
            List<Link> cut = links(network, id, Trouble.Cut.class::isInstance);
            for (Probe probe : probe(Set.copyOf(cut), SILENCE).values()) {
                if (probe.reach() != Reach.SILENT) {
                    throw new IOException("the link " + probe.link() + " is no longer cut after the start of " + id);
                }
            }
        });
    }

    /** A container may exit at any time, as a job does; it then needs no rules, and a node is reported for the exit. */
    private static void whileUp(ContainerShell shell, Action action) throws IOException {
        try {
            if (shell.isUp()) {
                action.run();
            }
        } catch (IOException e) {
            if (shell.isUp()) {
                throw e;
            }
        }
    }

    private static String gate(String address) {
        return "nft 'add table " + GATE + "; add chain " + GATE
                + " in { type filter hook input priority -300; }; add chain " + GATE
                + " out { type filter hook output priority -300; }; add rule " + GATE + " in ip saddr " + address
                + " drop; add rule " + GATE + " out ip daddr " + address + " drop'";
    }

    private static List<Link> links(RemoteNetwork network, String id, Predicate<Trouble> which) {
        return network.rules().stream()
                .filter(rule -> which.test(rule.trouble()))
                .flatMap(rule -> rule.links().stream())
                .filter(link -> link.from().equals(id) || link.to().equals(id))
                .toList();
    }

    private ContainerShell shell(String id) {
        ContainerShell shell = shells.get(layout.owner(layout.instance(id)).id());
        if (shell == null) {
            throw new IllegalArgumentException(id + " has no network");
        }
        return shell;
    }

    private String host(String id) {
        return shell(id).container().name();
    }

    private Link between(Link link) {
        return new Link(host(link.from()), host(link.to()));
    }

    private Set<Link> present(Collection<Link> links) {
        return links.stream()
                .filter(link -> shell(link.from()).isUp() && shell(link.to()).isUp())
                .map(this::between)
                .collect(Collectors.toSet());
    }

    /** A node with its companions. */
    private List<String> side(String id) {
        List<ProjectLayout.Instance> companions = layout.companions();
        Stream<String> own = IntStream.range(0, companions.size())
                .filter(i -> i % layout.nodes().size() == layout.nodes().indexOf(id))
                .mapToObj(i -> companions.get(i).id());
        return Stream.concat(Stream.of(id), own).map(this::host).distinct().toList();
    }

    @Override
    public List<String> linkedServices() {
        Set<String> ofNodes =
                layout.nodes().stream().flatMap(node -> side(node).stream()).collect(Collectors.toSet());
        return shells.keySet().stream().filter(id -> !ofNodes.contains(id)).toList();
    }

    private <T> T use(Use<T> use) throws IOException {
        namespaces.readLock().lock();
        try {
            RemoteNetwork network = filters;
            if (network == null) {
                throw new IOException(
                        Objects.requireNonNullElse(ContainerFaults.networkObstacle(), "the cluster has not started"));
            }
            List<ContainerShell> up =
                    shells.values().stream().filter(Shell::isUp).toList();
            try {
                return use.of(network);
            } catch (IOException e) {
                if (up.stream().allMatch(Shell::isUp)) {
                    throw e;
                }
                // A job or a failing service has exited meanwhile. Under this lock none starts, so the attempts end.
                return use(use);
            }
        } finally {
            namespaces.readLock().unlock();
        }
    }

    /** Measures the links that exist, and reports them under the names that were asked for. */
    private <T> Map<Link, T> measure(Set<Link> links, Use<Map<Link, T>> measurement) throws IOException {
        Map<Link, T> measured = use(measurement);
        Map<Link, T> results = new TreeMap<>();
        links.forEach(
                link -> Stream.ofNullable(measured.get(between(link))).forEach(result -> results.put(link, result)));
        return results;
    }

    @Override
    public InetSocketAddress address(String from, String to) {
        return new InetSocketAddress(shell(to).address(), layout.clientPort(to));
    }

    @Override
    public boolean bears(Trouble trouble) {
        return obstacle(trouble) == null;
    }

    @Override
    public @Nullable String obstacle(Trouble trouble) {
        RemoteNetwork network = filters;
        return network == null ? beforeStart.obstacle(trouble) : network.obstacle(trouble);
    }

    @Override
    public void impose(Rule rule) throws IOException {
        Rule wide = new Rule(
                rule.links().stream()
                        .flatMap(link -> side(link.from()).stream()
                                .flatMap(from -> side(link.to()).stream()
                                        .filter(to -> !to.equals(from))
                                        .map(to -> new Link(from, to))))
                        .toList(),
                rule.trouble());
        use(network -> {
            rules.put(rule, wide);
            network.lift(wide); // of an earlier attempt
            network.impose(wide);
            return wide;
        });
    }

    @Override
    public void lift(Rule rule) throws IOException {
        Rule wide = rules.get(rule);
        if (wide != null) {
            use(network -> {
                network.lift(wide);
                return rules.remove(rule, wide);
            });
        }
    }

    @Override
    public Collection<Rule> rules() {
        return List.copyOf(rules.keySet());
    }

    @Override
    public boolean losesLinks() {
        return true;
    }

    @Override
    public Map<Link, Probe> probe(Set<Link> links, Duration patience) throws IOException {
        return measure(links, network -> network.probe(present(links), patience));
    }

    @Override
    public Map<Link, Sample> sample(Set<Link> links, int datagrams, Duration patience) throws IOException {
        return measure(links, network -> network.sample(present(links), datagrams, patience));
    }

    @Override
    public boolean measuresBursts() {
        return true;
    }

    @Override
    public Map<Link, Burst> burst(Set<Link> links, int bytes, Duration patience) throws IOException {
        return measure(links, network -> network.burst(present(links), bytes, patience));
    }

    /** Since the receiver's last start. */
    @Override
    public Traffic traffic(Link link) {
        try {
            return new Traffic(
                    link,
                    use(network -> shell(link.to()).isUp()
                            ? network.traffic(between(link)).bytes()
                            : 0));
        } catch (IOException notOpen) {
            return new Traffic(link, 0);
        }
    }

    /** The rules end with the containers. */
    @Override
    public void close() {}
}
