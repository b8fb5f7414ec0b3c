package dev.minos.system;

import dev.minos.fault.Network;
import dev.minos.fault.ProxyNetwork;
import dev.minos.fault.internal.linux.Interface;
import dev.minos.fault.internal.namespace.Carrier;
import dev.minos.fault.internal.namespace.NamespaceNetwork;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.fault.internal.process.SharedMemory;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.system.hosts.HostsFile;
import dev.minos.system.internal.host.LocalHosts;
import dev.minos.system.internal.host.NodeHosts;
import dev.minos.system.internal.host.PortPlan;
import dev.minos.system.internal.host.Ports;
import dev.minos.system.internal.host.PrivateDirectory;
import dev.minos.system.internal.host.RemoteHosts;
import dev.minos.system.internal.host.SocketRoute;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Where the nodes of a cluster listen and how they reach each other. Safe for use by many threads. */
public final class Wiring {
    private static final int CLIENT_BASE = 8081;
    private static final int PEER_BASE = 9091;

    private final Kind kind;
    private final PortPlan ports;
    /** By port, then by node. */
    private final Map<String, Map<String, InetSocketAddress>> addresses;

    private final Network network;
    private final NodeHosts hosts;

    /** The networks. */
    public enum Kind {
        PROXY,
        NAMESPACE,
        /** The network between the user's own hosts. */
        HOSTS
    }

    private Wiring(
            Kind kind,
            PortPlan ports,
            Map<String, Map<String, InetSocketAddress>> addresses,
            Network network,
            NodeHosts hosts) {
        this.kind = kind;
        this.ports = ports;
        this.addresses = addresses;
        this.network = network;
        this.hosts = hosts;
    }

    /** The wiring that the rig specifies; nodes of this machine get a directory each in the one that is given. */
    static Wiring of(List<String> nodes, PortPlan ports, Path directory, long seed, Rig rig, Secrets secrets)
            throws IOException {
        HostsFile hosts = rig.hosts();
        if (hosts != null) {
            return onHosts(nodes, ports, hosts);
        }
        PrivateDirectory files = PrivateDirectory.of(directory.toAbsolutePath().resolveSibling(""), secrets);
        try {
            return rig.network() == Kind.NAMESPACE
                    ? inNamespaces(nodes, ports, directory, files, seed, rig.capture())
                    : behindProxies(nodes, ports, directory, files, seed);
        } catch (IOException | RuntimeException e) {
            ForEach.closeAfter(e, files);
            throw e;
        }
    }

    /** Ports on loopback, and a proxy for each directed link. */
    private static Wiring behindProxies(
            List<String> nodes, PortPlan ports, Path directory, PrivateDirectory files, long seed) throws IOException {
        if (NamespaceTestbed.inside()) {
            Interface.LOOPBACK.up();
        }
        Iterator<InetSocketAddress> free =
                Ports.free(ports.ports().size() * nodes.size()).iterator();
        Map<String, Map<String, InetSocketAddress>> addresses = new LinkedHashMap<>();
        ports.ports().forEach(port -> addresses.put(port.name(), byNode(nodes, node -> free.next())));
        ProxyNetwork network = ProxyNetwork.open(Objects.requireNonNull(addresses.get(ports.peer())), seed);
        return new Wiring(Kind.PROXY, ports, addresses, network, new LocalHosts(nodes, directory, files, null));
    }

    /** An address of its own for each node; only inside a testbed that runs in namespaces itself. */
    private static Wiring inNamespaces(
            List<String> nodes,
            PortPlan ports,
            Path directory,
            PrivateDirectory files,
            long seed,
            @Nullable Path capture)
            throws IOException {
        Map<String, Integer> numbers = ports.numbered(CLIENT_BASE, PEER_BASE);
        int peerPort = Objects.requireNonNull(numbers.get(ports.peer()));
        Path packets = capture == null ? null : files.standIn(capture);
        NamespaceNetwork network =
                NamespaceNetwork.open(new NamespaceNetwork.Settings(nodes, peerPort, Carrier.best(), seed, packets));
        return new Wiring(
                Kind.NAMESPACE,
                ports,
                at(nodes, network::address, numbers),
                network,
                new LocalHosts(nodes, directory, files, network));
    }

    /** The addresses of hosts; clients use the same network as nodes do, from another address. */
    private static Wiring onHosts(List<String> nodes, PortPlan ports, HostsFile file) throws IOException {
        Map<String, Integer> numbers = ports.numbered(file.httpPort(), file.raftPort());
        RemoteHosts hosts = RemoteHosts.open(file, nodes);
        try {
            Function<String, InetAddress> address =
                    node -> file.hosts().get(nodes.indexOf(node)).login().address();
            Network network = hosts.network(Objects.requireNonNull(numbers.get(ports.peer())));
            return new Wiring(Kind.HOSTS, ports, at(nodes, address, numbers), network, hosts);
        } catch (IOException | RuntimeException e) {
            ForEach.closeAfter(e, hosts::close);
            throw e;
        }
    }

    private static Map<String, Map<String, InetSocketAddress>> at(
            List<String> nodes, Function<String, InetAddress> address, Map<String, Integer> numbers) {
        Map<String, Map<String, InetSocketAddress>> addresses = new LinkedHashMap<>();
        numbers.forEach((port, number) ->
                addresses.put(port, byNode(nodes, node -> new InetSocketAddress(address.apply(node), number))));
        return addresses;
    }

    private static Map<String, InetSocketAddress> byNode(
            List<String> nodes, Function<String, InetSocketAddress> address) {
        Map<String, InetSocketAddress> byNode = new LinkedHashMap<>();
        nodes.forEach(node -> byNode.put(node, address.apply(node)));
        return Collections.unmodifiableMap(byNode);
    }

    public Kind kind() {
        return kind;
    }

    public Network network() {
        return network;
    }

    /** The ports of every node, as they were declared. */
    public List<Port> ports() {
        return ports.ports();
    }

    /** Where each node listens on a port. */
    public Map<String, InetSocketAddress> addresses(String port) {
        Map<String, InetSocketAddress> byNode = addresses.get(port);
        if (byNode == null) {
            throw new IllegalArgumentException("no port '" + port + "' is declared, only " + addresses.keySet());
        }
        return byNode;
    }

    /** Where a node listens on a port. The testbed reaches it there whatever faults are active. */
    public InetSocketAddress address(String node, String port) {
        return Objects.requireNonNull(addresses(port).get(node), node);
    }

    /**
     * Where one node must connect to reach a port of another, so that the faults of their link apply. Behind proxies each
     * pair of nodes has its own address; a node reaches itself directly.
     */
    public InetSocketAddress between(String from, String to, String port) {
        InetSocketAddress target = address(to, port);
        return network instanceof ProxyNetwork proxies ? proxies.address(from, to, target) : target;
    }

    /** {@link #addresses} of the first client port. */
    public Map<String, InetSocketAddress> http() {
        return addresses(ports.client());
    }

    /** {@link #address} of the first client port. */
    public InetSocketAddress httpOf(String node) {
        return address(node, ports.client());
    }

    /** {@link #between} for the first client port. */
    public InetSocketAddress httpBetween(String from, String to) {
        return between(from, to, ports.client());
    }

    /** {@link #address} of the first peer port. */
    public InetSocketAddress raftOf(String node) {
        return address(node, ports.peer());
    }

    /** By node, the words before its command that put it into its network namespace. */
    public Function<String, List<String>> prefix() {
        return network instanceof NamespaceNetwork namespaces ? namespaces::prefix : node -> List.of();
    }

    /** The {@code command} that the hosts file gives for a node's host; null for a node on this machine. */
    public @Nullable List<String> program(String node) {
        return hosts.program(node);
    }

    /** The way to an address on the loopback interface of a node's own namespace or host. */
    public SocketRoute loopback(String node, InetSocketAddress address) throws IOException {
        return hosts.inside(node, address);
    }

    /** Null if the nodes use that of their machine. Not API. */
    public @Nullable SharedMemory sharedMemory() {
        return hosts.sharedMemory();
    }

    NodeHosts hosts() {
        return hosts;
    }
}
