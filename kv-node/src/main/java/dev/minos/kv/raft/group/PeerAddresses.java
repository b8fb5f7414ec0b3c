package dev.minos.kv.raft.group;

import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.security.Tls;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * The members' addresses. Those in {@code --peers} override the Raft configuration, unless the member has moved away from
 * them. The configuration keeps a member's former addresses in its otherwise unused admin address, together with those that it
 * has {@linkplain #inheriting inherited}. Any thread.
 */
public final class PeerAddresses {
    private static final int MOST_FORMER = 64;

    /** By member, its former addresses when it was found at one of them; its next move outdates the entry. */
    private final Map<String, String> returned = new ConcurrentHashMap<>();

    private volatile boolean isMoving;
    private final Map<String, Peer> peers = new HashMap<>();
    private final ClusterIdentity identity;

    public PeerAddresses(Peer self, List<Peer> others, ClusterIdentity identity) {
        this.identity = identity;
        peers.put(self.id(), self);
        others.forEach(peer -> peers.put(peer.id(), peer));
    }

    public static boolean isWildcard(InetSocketAddress address) {
        return address.getAddress() != null && address.getAddress().isAnyLocalAddress();
    }

    /** Whether this node has new addresses that its cluster has not committed yet. */
    public boolean isMoving() {
        return isMoving;
    }

    public void beginMove() {
        isMoving = true;
    }

    public void endMove() {
        isMoving = false;
    }

    /** A member with new addresses; it keeps its HTTP address unless one is given. */
    public static RaftPeer moved(RaftPeer from, Peer to) {
        Stream<String> left = Stream.of(from.getAddress(), Objects.requireNonNullElse(from.getDataStreamAddress(), ""));
        return withFormer(from, Stream.concat(former(from).stream(), left).toList())
                .setAddress(Peer.hostAndPort(to.raft()))
                .setDataStreamAddress(to.http() == null ? from.getDataStreamAddress() : Peer.hostAndPort(to.http()))
                .build();
    }

    /**
     * A member that also has the former addresses of others. They pass from a removed member to the rest, and from those to a
     * new one, so that {@code --peers} stays outdated for a member that has moved and is then replaced.
     */
    static RaftPeer inheriting(RaftPeer heir, Stream<RaftPeer> others) {
        List<String> all = Stream.concat(Stream.of(heir), others)
                .flatMap(peer -> former(peer).stream())
                .distinct()
                .toList();
        return former(heir).containsAll(all) ? heir : withFormer(heir, all).build();
    }

    private static RaftPeer.Builder withFormer(RaftPeer peer, List<String> addresses) {
        List<String> former = new ArrayList<>(addresses);
        while (former.size() > MOST_FORMER) {
            former.remove(MOST_FORMER / 2); // A list of peers most likely has the first or a recent one.
        }
        return RaftPeer.newBuilder(peer).setAdminAddress(String.join(",", former));
    }

    private static List<String> former(RaftPeer peer) {
        return List.of(Objects.requireNonNullElse(peer.getAdminAddress(), "").split(","));
    }

    private boolean hasLeft(@Nullable RaftPeer peer, InetSocketAddress given) {
        return peer != null
                && former(peer).contains(Peer.hostAndPort(given))
                && !peer.getAdminAddress().equals(returned.get(peer.getId().toString()));
    }

    /** Finds a member at a former address, for a cluster that moved back as a whole. It blocks. */
    public void lookFor(RaftPeer peer, @Nullable Tls tls) {
        Peer known = peers.get(peer.getId().toString());
        if (known != null
                && !raft(peer).equals(Peer.hostAndPort(known.raft()))
                && identity.runsAt(known.id(), known.raft(), tls)) {
            returned.put(known.id(), peer.getAdminAddress());
        }
    }

    /** Where this node reaches a member's Raft, as host:port. */
    public String raft(RaftPeer peer) {
        Peer known = peers.get(peer.getId().toString());
        return known == null || hasLeft(peer, known.raft()) ? peer.getAddress() : Peer.hostAndPort(known.raft());
    }

    /** Where this node itself reaches a member's HTTP, as host:port; null when unknown. */
    public @Nullable String innerHttp(String member, RaftConfiguration members) {
        Peer known = peers.get(member);
        return known != null && known.inner() != null ? Peer.hostAndPort(known.inner()) : http(member, members);
    }

    /** Where this node would reach the HTTP of a member that advertises this address, as host:port. */
    String innerHttp(String member, InetSocketAddress advertised) {
        Peer known = peers.get(member);
        return Peer.hostAndPort(known != null && known.inner() != null ? known.inner() : advertised);
    }

    /** Where this node reaches a member's Raft; null when unknown. */
    public @Nullable InetSocketAddress raft(RaftPeerId member, RaftConfiguration members) {
        Peer known = peers.get(member.toString());
        RaftPeer peer = members.getPeer(member);
        return peer != null ? Peer.address(raft(peer)) : known == null ? null : known.raft();
    }

    /** Where this node reaches the Raft server of a node that is not a member yet, as host:port. */
    public String raftOfJoining(RaftPeer joining, Conf members) {
        return raft(inheriting(joining, members.all()));
    }

    /** By id, the HTTP addresses in {@code --peers} that still apply, also to a node that joins under such an id later. */
    public Map<String, String> fixedHttp(Conf members) {
        Map<String, String> fixed = new HashMap<>();
        peers.forEach((id, peer) -> {
            InetSocketAddress http = peer.http();
            if (http != null && members.all().noneMatch(member -> hasLeft(member, http))) {
                fixed.put(id, Peer.hostAndPort(http));
            }
        });
        return fixed;
    }

    /** Where clients reach a member, as host:port; null when unknown. */
    public @Nullable String http(String member, RaftConfiguration members) {
        Peer known = peers.get(member);
        RaftPeer peer = members.getPeer(RaftPeerId.valueOf(member), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
        if (known != null && known.http() != null && !hasLeft(peer, known.http())) {
            return Peer.hostAndPort(known.http());
        }
        if (peer == null) {
            return null;
        }
        // A format 1 leader added members without an HTTP address.
        String address = peer.getDataStreamAddress();
        return address == null || address.isEmpty() ? identity.httpAddress(member) : address;
    }
}
