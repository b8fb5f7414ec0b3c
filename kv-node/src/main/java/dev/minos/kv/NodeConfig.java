package dev.minos.kv;

import dev.minos.kv.http.Limits;
import dev.minos.kv.http.OnFollower;
import dev.minos.kv.raft.ConsistentReads;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.RaftSettings;
import dev.minos.kv.raft.group.PeerAddresses;
import dev.minos.kv.startup.Security;
import dev.minos.kv.store.StoreLimits;
import dev.minos.kv.store.StoreMemory;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of one node. Values are checked here, so that a node that starts has a configuration that is valid.
 *
 * @param self this node with its own addresses
 * @param peers all members as this node reaches them, itself included; for a node that joins, those that it knows
 * @param join HTTP addresses of a cluster to become a member of
 * @param groups the number of Raft groups; 0 for as many as the data directory has, or 1 where it is new
 * @param failpoints the address that accepts failpoint rules, null for a node that has none
 * @param cacheBytes the memory that the stores take outside of the heap
 * @param writeTimeout after this a write that is still pending is reported as indeterminate
 * @param leaderLease how long a leader answers default reads without hearing from a quorum; from {@code electionMin} on,
 *     they can be stale
 */
public record NodeConfig(
        Peer self,
        List<Peer> peers,
        List<InetSocketAddress> join,
        Path data,
        int groups,
        long cacheBytes,
        Duration electionMin,
        Duration electionMax,
        ConsistentReads consistentReads,
        long snapshotEvery,
        int segmentBytes,
        Duration writeTimeout,
        Limits limits,
        StoreLimits storeLimits,
        @Nullable InetSocketAddress failpoints,
        Security security,
        OnFollower onFollower,
        Duration leaderLease) {
    public NodeConfig {
        peers = List.copyOf(peers);
        join = List.copyOf(join);
        Set<String> ids = new HashSet<>();
        for (Peer peer : peers) {
            if (!ids.add(peer.id())) {
                throw new IllegalArgumentException("--peers lists " + peer.id() + " twice");
            }
        }
        if (join.isEmpty() && !ids.contains(self.id())) {
            throw new IllegalArgumentException("--peers does not list this node, " + self.id());
        }
        if (cacheBytes < StoreMemory.LEAST_BYTES) {
            throw new IllegalArgumentException("--cache: must be at least " + (StoreMemory.LEAST_BYTES >> 20) + "MiB");
        }
        boolean isAlone = join.isEmpty() && ids.size() == 1;
        if (!isAlone && security.tokens() != null && security.nodeToken() == null) {
            throw new IllegalArgumentException(
                    "--node-token is missing: with --tokens, nodes need it to authenticate to each other");
        }
        if (security.nodeToken() != null && security.tokens() == null) {
            throw new IllegalArgumentException("--node-token requires --tokens");
        }
        requireSense(electionMin, electionMax, writeTimeout);
        security.requireSafe(self);
        if (!isAlone) {
            requireConcrete("--http", Objects.requireNonNull(self.http()));
            requireConcrete("--raft", self.raft());
            requireUriHosts(self);
            peers.forEach(NodeConfig::requireUriHosts);
        }
        if (snapshotEvery < 10 || segmentBytes < 16 << 10) {
            throw new IllegalArgumentException(
                    snapshotEvery < 10
                            ? "--snapshot-every " + snapshotEvery + " is less than 10 entries"
                            : "--segment-bytes " + segmentBytes + " is less than 16384");
        }
    }

    private static void requireSense(Duration electionMin, Duration electionMax, Duration write) {
        if (electionMin.compareTo(RaftSettings.LEAST_ELECTION) < 0 || electionMax.compareTo(electionMin) < 0) {
            throw new IllegalArgumentException("--election-timeout " + electionMin.toMillis() + "ms.."
                    + electionMax.toMillis() + "ms: MIN must be at least " + RaftSettings.LEAST_ELECTION.toMillis()
                    + "ms, and MAX at least MIN");
        }
        if (write.isZero()) {
            throw new IllegalArgumentException("--write-timeout: must be positive");
        }
    }

    /** Others are told this address, so it must be one by which they can reach it. */
    private static void requireConcrete(String flag, InetSocketAddress address) {
        if (PeerAddresses.isWildcard(address)) {
            throw new IllegalArgumentException(flag + " " + Peer.hostAndPort(address)
                    + ": must be an address that the other nodes can connect to, unless you set --advertise"
                    + flag.substring(1));
        }
    }

    /** The clients of gRPC and of HTTP connect only to a host that {@link URI} accepts, even if its name resolves. */
    private static void requireUriHosts(Peer peer) {
        for (InetSocketAddress address : Arrays.asList(peer.raft(), peer.http(), peer.inner())) {
            if (address == null) {
                continue;
            }
            try {
                new URI("//" + Peer.hostAndPort(address)).parseServerAuthority();
            } catch (URISyntaxException e) {
                throw new IllegalArgumentException(
                        "the nodes cannot connect to " + peer.id() + " at '" + address.getHostString()
                                + "': a host name may have letters, digits, '-' and '.', but no underscore, and the part"
                                + " after its last dot must begin with a letter; use another name or an IP address",
                        e);
            }
        }
    }

    /**
     * The peers of a command line.
     *
     * @param list {@code n1=RAFT/HTTP,n2=RAFT/HTTP/INNER-HTTP,…}, empty for a cluster of this node alone
     */
    static List<Peer> listed(String list) {
        List<Peer> peers = new ArrayList<>();
        for (String item : list.isBlank() ? new String[0] : list.split(",")) {
            int equals = item.indexOf('=');
            String[] addresses = item.substring(equals + 1).split("/", -1);
            if (equals < 1 || addresses.length < 2 || addresses.length > 3) {
                throw new IllegalArgumentException(
                        "--peers: '" + item + "' is not of the form ID=RAFT/HTTP or ID=RAFT/HTTP/INNER-HTTP");
            }
            String id = item.substring(0, equals).trim();
            Peer peer = parse(item, id, addresses[0], addresses[1]);
            peers.add(addresses.length == 3 ? peer.reachedAt(addresses[2]) : peer);
        }
        return peers;
    }

    /**
     * @param self this node with its own addresses, which replace those that the list gives for it
     * @param listeners the ids of those that do not vote
     */
    static List<Peer> peers(Peer self, List<Peer> listed, List<String> listeners) {
        List<Peer> peers = listed.stream()
                .map(peer -> peer.id().equals(self.id()) ? self : peer)
                .toList();
        return withParts(peers.isEmpty() ? List.of(self) : peers, listeners);
    }

    private static List<Peer> withParts(List<Peer> peers, List<String> listeners) {
        List<String> ids = peers.stream().map(Peer::id).toList();
        for (String listener : listeners) {
            if (!ids.contains(listener)) {
                throw new IllegalArgumentException("--listeners: '" + listener + "' is not among the peers " + ids);
            }
        }
        if (listeners.containsAll(ids)) {
            throw new IllegalArgumentException("--listeners: at least one peer must be a voter");
        }
        return peers.stream()
                .map(peer -> listeners.contains(peer.id()) ? peer.as(Peer.Part.LISTENER) : peer)
                .toList();
    }

    /** The peers of a joining node: only their addresses, without their membership. */
    static List<Peer> acquaintances(Peer self, List<Peer> listed) {
        return listed.stream()
                .filter(peer -> !peer.id().equals(self.id()))
                .map(peer -> peer.as(Peer.Part.ACQUAINTANCE))
                .toList();
    }

    private static Peer parse(String item, String id, String raft, String http) {
        try {
            return Peer.parse(id, raft, http);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--peers: '" + item + "': " + e.getMessage(), e);
        }
    }
}
