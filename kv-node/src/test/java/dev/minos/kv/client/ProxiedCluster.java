package dev.minos.kv.client;

import static java.util.stream.Collectors.joining;

import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.ProxyNetwork;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.kv.fixture.FreePorts;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.raft.Peer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Puts proxies between the nodes of a cluster, and between them and one client. One thread. */
final class ProxiedCluster implements AutoCloseable {
    static final String CLIENT = "client";

    private final TestCluster cluster;
    private final ProxyNetwork network;
    private final List<String> flags;

    ProxiedCluster(TestCluster cluster, String... flags) throws IOException {
        Map<String, InetSocketAddress> addresses = new HashMap<>();
        cluster.ids().forEach(id -> addresses.put(id, Peer.address(cluster.node(id).raft)));
        addresses.put(CLIENT, new InetSocketAddress("127.0.0.1", FreePorts.next()));
        this.cluster = cluster;
        this.network = ProxyNetwork.open(addresses, 1);
        this.flags = List.of(flags);
    }

    void launchAll() throws IOException {
        for (String id : cluster.ids()) {
            launch(id);
        }
        cluster.ids().forEach(cluster::awaitHealthy);
    }

    void launch(String id) throws IOException {
        String peers = cluster.ids().stream()
                .map(other -> other + "=" + Peer.hostAndPort(network.address(id, other)) + "/"
                        + cluster.node(other).http + "/" + http(id, other))
                .collect(joining(","));
        cluster.launchAlone(
                id, Stream.concat(Stream.of("--peers", peers), flags.stream()).toArray(String[]::new));
    }

    /** A client that reaches these nodes through the proxies. */
    KvClient client(List<String> ids) {
        return KvClient.connect(ids.stream().map(id -> http(CLIENT, id)).toArray(String[]::new));
    }

    private String http(String from, String to) {
        return Peer.hostAndPort(network.address(from, to, Peer.address(cluster.node(to).http)));
    }

    /** Troubles both directions between a node or the client and all other nodes. */
    void separate(String one, Trouble trouble) throws IOException {
        List<Link> links = new ArrayList<>();
        cluster.allBut(one).forEach(other -> links.addAll(List.of(new Link(one, other), new Link(other, one))));
        network.impose(new Network.Rule(links, trouble));
    }

    void heal() throws IOException {
        for (Network.Rule rule : List.copyOf(network.rules())) {
            network.lift(rule);
        }
    }

    @Override
    public void close() throws IOException {
        network.close();
    }
}
