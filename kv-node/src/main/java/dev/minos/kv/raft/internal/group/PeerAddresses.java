package dev.minos.kv.raft.internal.group;

import dev.minos.kv.internal.cluster.ClusterIdentity;
import dev.minos.kv.raft.Peer;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/** The members with the addresses that this node was given for them. Any thread. */
public final class PeerAddresses {
    private final Map<String, Peer> peers = new HashMap<>();
    private final ClusterIdentity identity;

    public PeerAddresses(Peer self, List<Peer> others, ClusterIdentity identity) {
        this.identity = identity;
        peers.put(self.id(), self);
        others.forEach(peer -> peers.put(peer.id(), peer));
    }

    /** Where this node itself reaches a member's HTTP, as host:port; null when unknown. */
    public @Nullable String innerHttp(String member, RaftConfiguration members) {
        Peer known = peers.get(member);
        return known != null && known.inner() != null ? Peer.hostAndPort(known.inner()) : http(member, members);
    }

    /** Where this node reaches a member's Raft; null when unknown. */
    public @Nullable InetSocketAddress raft(RaftPeerId member, RaftConfiguration members) {
        Peer known = peers.get(member.toString());
        RaftPeer peer = members.getPeer(member);
        return known != null ? known.raft() : peer == null ? null : Peer.address(peer.getAddress());
    }

    /** Where this node reaches the Raft server of a node that is not a member yet. */
    InetSocketAddress raftOr(Peer joining) {
        return peers.getOrDefault(joining.id(), joining).raft();
    }

    /** Where clients reach a member, as host:port; null when unknown. */
    public @Nullable String http(String member, RaftConfiguration members) {
        Peer known = peers.get(member);
        if (known != null && known.http() != null) {
            return Peer.hostAndPort(known.http());
        }
        RaftPeer peer = members.getPeer(RaftPeerId.valueOf(member), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
        if (peer == null) {
            return null;
        }
        // A format 1 leader added members without an HTTP address.
        String address = peer.getDataStreamAddress();
        return address == null || address.isEmpty() ? identity.httpAddress(member) : address;
    }
}
