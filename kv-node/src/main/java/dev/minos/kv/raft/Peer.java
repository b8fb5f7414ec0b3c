package dev.minos.kv.raft;

import java.net.InetSocketAddress;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster as this node sees it.
 *
 * @param raft where this node reaches the member's Raft server (a proxy perhaps)
 * @param http where clients reach it, null when not given
 * @param inner where this node itself reaches the member's HTTP, null when that is where clients do
 */
public record Peer(
        String id,
        InetSocketAddress raft,
        @Nullable InetSocketAddress http,
        @Nullable InetSocketAddress inner,
        Part part) {

    /** The role of a peer in the cluster. */
    public enum Part {
        /** A voter, which counts towards the quorum. */
        VOTER,
        /** A learner: it holds the data and serves reads, but neither votes nor counts towards the quorum. */
        LISTENER,
        /** Only its addresses are known; the cluster determines whether it is a member. */
        ACQUAINTANCE
    }

    public Peer(String id, InetSocketAddress raft, @Nullable InetSocketAddress http) {
        this(id, raft, http, null, Part.VOTER);
    }

    public Peer {
        if (!id.matches("[A-Za-z0-9_.-]{1,64}")) {
            throw new IllegalArgumentException(
                    "node id '" + id + "': only letters, digits, '_', '.' and '-' are allowed, at most 64 characters");
        }
    }

    public Peer as(Part other) {
        return new Peer(id, raft, http, inner, other);
    }

    RaftPeer toRaft() {
        RaftPeer.Builder peer = RaftPeer.newBuilder().setId(id).setAddress(hostAndPort(raft));
        if (part == Part.LISTENER) {
            peer.setStartupRole(RaftPeerRole.LISTENER);
        }
        if (http != null) {
            // Ratis has no field for an HTTP address. Its data stream is off, and this address of a peer travels with
            // the membership, so that members added later can be redirected to.
            peer.setDataStreamAddress(hostAndPort(http));
        }
        return peer.build();
    }

    /** A member from texts: addresses are of the form HOST:PORT. */
    public static Peer parse(String id, String raft, @Nullable String http) {
        return new Peer(id, address(raft), http == null ? null : address(http));
    }

    /** Returns this peer with another HTTP address for node-to-node requests. */
    public Peer reachedAt(String address) {
        return new Peer(id, raft, http, address(address), part);
    }

    /** An address of the form HOST:PORT. */
    public static InetSocketAddress address(String text) {
        int colon = text.trim().lastIndexOf(':');
        try {
            int port = Integer.parseInt(text.trim().substring(colon + 1));
            if (colon > 0 && port >= 0 && port <= 65_535) {
                return new InetSocketAddress(text.trim().substring(0, colon), port);
            }
        } catch (NumberFormatException e) {
            // Told below.
        }
        throw new IllegalArgumentException("'" + text + "' is not an address of the form HOST:PORT");
    }

    /** In the form that is parsed; an IPv6 address is in brackets. */
    public static String hostAndPort(InetSocketAddress address) {
        String host = address.getHostString();
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + address.getPort();
    }
}
