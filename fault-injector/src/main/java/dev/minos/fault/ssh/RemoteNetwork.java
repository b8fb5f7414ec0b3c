package dev.minos.fault.ssh;

import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Rules;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.Names;
import dev.minos.fault.ssh.internal.Filtering;
import dev.minos.fault.ssh.internal.Firewall;
import dev.minos.fault.ssh.internal.HostProbes;
import dev.minos.fault.ssh.internal.Shaper;
import dev.minos.fault.ssh.internal.Shaping;
import dev.minos.fault.ssh.internal.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The real network between hosts, cut by each host's own packet filter: whatever a node sends to another, on whatever
 * port, is subject to the faults of the link between them. Traffic from the testbed to the hosts is unaffected, so it
 * must use another network than the traffic between them, or at least another address. Safe for use by many threads.
 *
 * <p>The receiver cuts links, stalls and resets them and holds back ends of streams ({@link Firewall}), in one
 * direction or both; the sender slows and throttles them and injects packet faults ({@link Shaper}), where its kernel
 * can.
 *
 * <p>A healed link is used again when TCP's retransmission timer says so, which after a long cut may take as long as
 * the cut has lasted; {@code sysctl net.ipv4.tcp_rto_max_ms=1000} on the hosts (Linux 6.15) shortens that.
 */
public final class RemoteNetwork implements Network {
    private final Map<String, Shell> hosts;
    private final int port;
    private final String name = "minos" + UUID.randomUUID().toString().substring(0, 8);
    private final Map<String, Firewall> firewalls = new LinkedHashMap<>();
    private final Map<String, Shaper> shapers = new LinkedHashMap<>();
    private final Rules rules = new Rules((link, troubles) -> treat(link, troubles));
    private final Map<Link, Filtering> filterings = new ConcurrentHashMap<>();
    /** Whose host did not answer: it may have done what it was told. */
    private final Set<Link> doubtful = ConcurrentHashMap.newKeySet();

    private RemoteNetwork(Map<String, ? extends Shell> hosts, int port) {
        this.hosts = new LinkedHashMap<>(hosts);
        this.port = port;
    }

    /**
     * Puts a chain of its own into every host's packet filter; the connection's guard removes it.
     *
     * @param hosts the connection of each node's host
     * @param port where every node listens for its peers
     */
    public static RemoteNetwork open(Map<String, SshConnection> hosts, int port) throws IOException {
        Map<String, Shell> shells = new LinkedHashMap<>();
        hosts.forEach((node, ssh) -> shells.put(node, Shell.of(ssh)));
        RemoteNetwork network = over(shells, port);
        for (String node : shells.keySet()) {
            network.install(node);
        }
        return network;
    }

    /** Not API. The same wherever shells run; each one joins with {@link #restore} whenever it has come up. */
    public static RemoteNetwork over(Map<String, ? extends Shell> hosts, int port) throws IOException {
        return new RemoteNetwork(hosts, port);
    }

    private void install(String node) throws IOException {
        List<InetAddress> all = hosts.values().stream().map(Shell::address).toList();
        Shell shell = host(node);
        if (!firewalls.containsKey(node)) {
            Firewall firewall = Firewall.of(shell, name, all);
            shell.atEnd(firewall.remove());
            shapers.put(node, Shaper.of(shell, all));
            firewalls.put(node, firewall);
        }
        String ignored = shell.run(firewall(node).install(all));
    }

    /** Not API. A node has a new, empty network: installs the chains again, and the active rules. */
    public synchronized void restore(String node) throws IOException {
        install(node);
        Names.at(shapers, node).forget();
        filterings.keySet().removeIf(link -> link.to().equals(node));
        for (String other : hosts.keySet()) {
            if (!other.equals(node)) {
                Link link = new Link(node, other);
                treat(
                        link,
                        rules.inForce().stream()
                                .filter(rule -> rule.links().contains(link))
                                .map(Rule::trouble)
                                .toList());
            }
        }
    }

    private Shell host(String node) {
        return Names.at(hosts, node);
    }

    Firewall firewall(String node) {
        return Names.at(firewalls, node);
    }

    /** The index of a node in every host's list of peers. */
    int number(String node) {
        return new ArrayList<>(hosts.keySet()).indexOf(node);
    }

    @Override
    public InetSocketAddress address(String from, String to) {
        return new InetSocketAddress(host(to).address(), port);
    }

    @Override
    public boolean bears(Trouble trouble) {
        return obstacle(trouble) == null;
    }

    @Override
    public @Nullable String obstacle(Trouble trouble) {
        for (Map.Entry<String, Firewall> entry : firewalls.entrySet()) {
            String lacking = entry.getValue().lacks(trouble);
            if (lacking != null) {
                return "host " + entry.getKey() + ": " + lacking;
            }
        }
        for (Shaper shaper : shapers.values()) {
            String obstacle = shaper.obstacle(trouble);
            if (obstacle != null) {
                return obstacle;
            }
        }
        return null;
    }

    @Override
    public synchronized void impose(Rule rule) throws IOException {
        if (!bears(rule.trouble())) {
            throw new IllegalArgumentException(
                    "this network does not support '" + rule.trouble().verb() + "'");
        }
        rules.impose(rule);
    }

    @Override
    public synchronized void lift(Rule rule) throws IOException {
        rules.lift(rule);
    }

    private void treat(Link link, List<Trouble> troubles) throws IOException {
        if (host(link.from()).isUp()) {
            Names.at(shapers, link.from()).shape(number(link.to()), Shaping.of(troubles));
        }
        filter(link);
        filter(link.reversed());
    }

    /** A connection uses both directions: what resets one of them is done at either end, whoever connects. */
    private void filter(Link link) throws IOException {
        Filtering wanted = Filtering.of(rules.inForce().stream()
                .filter(rule -> rule.links().contains(link)
                        || (rule.trouble() instanceof Trouble.Reset
                                && rule.links().contains(link.reversed())))
                .map(Rule::trouble)
                .toList());
        if (!host(link.to()).isUp() || (wanted.equals(filtering(link)) && !doubtful.contains(link))) {
            return;
        }
        Shell receiver = host(link.to());
        doubtful.add(link);
        String ignored = receiver.run(firewall(link.to()).treat(number(link.from()), wanted));
        doubtful.remove(link);
        filterings.put(link, wanted);
        if (wanted.kind() == Filtering.Kind.RESET) {
            // Connections that are idle would live until somebody says something; not every kernel can end them.
            SshConnection.Output unused = receiver.execute(
                    "ss -K -t dst " + host(link.from()).address().getHostAddress());
        }
    }

    private Filtering filtering(Link link) {
        return filterings.getOrDefault(link, Filtering.NONE);
    }

    private HostProbes probes() {
        return new HostProbes(
                this, node -> new HostProbes.Host(host(node), firewall(node), number(node)), this::filtering);
    }

    @Override
    public Collection<Rule> rules() {
        return rules.inForce();
    }

    @Override
    public Map<Link, Probe> probe(Set<Link> links, Duration patience) throws IOException {
        return probes().probe(links, patience);
    }

    @Override
    public Map<Link, Sample> sample(Set<Link> links, int datagrams, Duration patience) throws IOException {
        return probes().sample(links, datagrams, patience);
    }

    @Override
    public boolean measuresBursts() {
        return true;
    }

    @Override
    public Map<Link, Burst> burst(Set<Link> links, int bytes, Duration patience) throws IOException {
        return probes().burst(links, bytes, patience);
    }

    @Override
    public Traffic traffic(Link link) {
        try {
            return new Traffic(link, probes().passed(link));
        } catch (IOException hostIsGone) {
            return new Traffic(link, 0);
        }
    }

    /** Removes the chains. The hosts' connections stay open and belong to the caller. */
    @Override
    public synchronized void close() throws IOException {
        for (Shaper shaper : shapers.values()) {
            shaper.close();
        }
        shapers.clear();
        for (Map.Entry<String, Firewall> entry : firewalls.entrySet()) {
            SshConnection.Output ignored =
                    host(entry.getKey()).execute(entry.getValue().remove());
        }
        firewalls.clear();
    }
}
