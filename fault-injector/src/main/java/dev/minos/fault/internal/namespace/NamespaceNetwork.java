package dev.minos.fault.internal.namespace;

import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Rules;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.linux.Interface;
import dev.minos.fault.internal.linux.NetworkNamespace;
import dev.minos.fault.internal.namespace.packet.BridgeFabric;
import dev.minos.fault.internal.namespace.packet.DatagramProber;
import dev.minos.fault.internal.namespace.packet.Fabric;
import dev.minos.fault.internal.namespace.packet.Lan;
import dev.minos.fault.internal.namespace.packet.SwitchFabric;
import dev.minos.fault.internal.proxy.BurstProbe;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.fault.internal.support.Names;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A network namespace and an address of its own for every node, joined by a {@link Carrier}. Any system under test runs
 * in it unchanged: whatever a node sends to another, on whatever port, is subject to the faults of the link between
 * them. The testbed has an address, too, and reaches every node always. Safe for use by many threads.
 *
 * <p>Only inside the {@link NamespaceTestbed}. Nothing of it outlives the testbed's process: namespaces and interfaces
 * are held by open files only.
 *
 * <p>These are real packets: a healed link is used again when TCP's retransmission timer says so, which after a long cut
 * may take as long as the cut has lasted.
 */
public final class NamespaceNetwork implements Network {

    /**
     * How to build one. {@code port} is where every node listens for its peers; the seed determines the faults of each
     * packet; {@code capture} is a file for all packets in pcap form, or null.
     */
    public record Settings(
            List<String> nodes,
            int port,
            Carrier carrier,
            long seed,
            @Nullable Path capture) {
        public Settings {
            nodes = List.copyOf(nodes);
            if (port < 1 || port > 65535) {
                throw new IllegalArgumentException("a port must be 1 to 65535, not " + port);
            }
            if (capture != null && carrier == Carrier.BRIDGE) {
                throw new IllegalArgumentException("packet capture needs the packet switch");
            }
        }
    }

    private final Settings settings;
    private final Lan lan;
    private final Map<String, NetworkNamespace> namespaces = new LinkedHashMap<>();
    private final List<Closeable> resources = new ArrayList<>();
    private final Rules rules = new Rules((link, troubles) -> this.fabric.treat(link, troubles));
    private Fabric fabric;

    private NamespaceNetwork(Settings settings) throws IOException {
        this.settings = settings;
        this.lan = Lan.of(settings.nodes());
        try {
            Interface.LOOPBACK.up();
            for (String node : settings.nodes()) {
                NetworkNamespace namespace = NetworkNamespace.create();
                resources.add(namespace::close);
                namespaces.put(node, namespace);
            }
            fabric = settings.carrier() == Carrier.BRIDGE
                    ? BridgeFabric.open(lan, namespaces)
                    : SwitchFabric.open(lan, namespaces, settings);
            resources.add(fabric::close);
        } catch (IOException | RuntimeException e) {
            ForEach.closeAfter(e, this::close);
            throw e;
        }
    }

    /** Builds the network; an {@link IOException} says what the machine lacks. */
    public static NamespaceNetwork open(Settings settings) throws IOException {
        if (!NamespaceTestbed.inside()) {
            throw new IOException("Minos is not running inside its namespaces");
        }
        String obstacle = settings.carrier().obstacle();
        if (obstacle != null) {
            throw new IOException(obstacle);
        }
        // Its addresses count as free until its interface exists.
        synchronized (NamespaceNetwork.class) {
            return new NamespaceNetwork(settings);
        }
    }

    /** The address of a node, the same for its peers and for the testbed. */
    public InetAddress address(String node) {
        return lan.node(node);
    }

    /** What to put before a node's command so that it runs in the node's namespace, as the same process. */
    public List<String> prefix(String node) {
        lan.node(node);
        return namespace(node).prefix();
    }

    /**
     * Runs a short task in the node's namespace: a socket that it opens stays in that namespace, whichever thread uses
     * it.
     */
    public <T> T call(String node, Callable<T> task) throws IOException {
        return namespace(node).call(task);
    }

    private NetworkNamespace namespace(String node) {
        return Names.at(namespaces, node);
    }

    @Override
    public InetSocketAddress address(String from, String to) {
        return new InetSocketAddress(lan.node(to), settings.port());
    }

    @Override
    public boolean bears(Trouble trouble) {
        return fabric.bears(trouble);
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

    @Override
    public Collection<Rule> rules() {
        return rules.inForce();
    }

    @Override
    public Map<Link, Probe> probe(Set<Link> links, Duration patience) throws IOException {
        try (DatagramProber prober = DatagramProber.open(lan, namespaces)) {
            return prober.probe(new TreeSet<>(links), patience);
        }
    }

    @Override
    public synchronized Traffic traffic(Link link) {
        return fabric.traffic(link);
    }

    @Override
    public Map<Link, Sample> sample(Set<Link> links, int datagrams, Duration patience) throws IOException {
        try (DatagramProber prober = DatagramProber.open(lan, namespaces)) {
            return prober.sample(new TreeSet<>(links), datagrams, patience, Rule.longestDelay(links, rules()));
        }
    }

    @Override
    public boolean measuresBursts() {
        return true;
    }

    @Override
    public Map<Link, Burst> burst(Set<Link> links, int bytes, Duration patience) throws IOException {
        return BurstProbe.measure(links, new Streams(), bytes, patience);
    }

    /** Sockets in the two nodes' namespaces. */
    private final class Streams implements BurstProbe.Ends {
        @Override
        public ServerSocket listen(Link link) throws IOException {
            return call(link.to(), () -> new ServerSocket(0, 1, lan.node(link.to())));
        }

        @Override
        public Socket connect(Link link, ServerSocket listening, Duration patience) throws IOException {
            Socket socket = call(link.from(), () -> {
                Socket made = new Socket();
                made.bind(new InetSocketAddress(lan.node(link.from()), 0));
                return made;
            });
            socket.connect(listening.getLocalSocketAddress(), (int) patience.toMillis());
            return socket;
        }
    }

    @Override
    public synchronized String counters(Link link) {
        return fabric.counters(link);
    }

    @Override
    public synchronized void close() throws IOException {
        List<Closeable> newestFirst = new ArrayList<>(resources);
        Collections.reverse(newestFirst);
        resources.clear();
        ForEach.forEach(newestFirst, Closeable::close);
    }
}
