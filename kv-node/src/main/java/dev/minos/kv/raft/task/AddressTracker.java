package dev.minos.kv.raft.task;

import dev.minos.kv.cluster.StampingRpc;
import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.group.PeerAddresses;
import dev.minos.kv.security.Tls;
import dev.minos.kv.support.Internals;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reconnects to members whose address has changed. Ratis keeps the first address of an id for good and has no API to
 * replace it, so this wraps its private factory of connections.
 */
public final class AddressTracker extends Chore {
    /** The members' present addresses. */
    private final Map<RaftPeerId, String> present = new ConcurrentHashMap<>();
    /** The address of each connection, unless it was made before this tracker. */
    private final Map<RaftPeerId, String> dialed = new ConcurrentHashMap<>();

    private final PeerProxyMap<?> connections;
    private final KvGroup group;
    private final PeerAddresses addresses;
    private final @Nullable Tls tls;
    private final Searches schedule = new Searches();

    @SuppressWarnings("unchecked") // The type of the field.
    public AddressTracker(RaftServer server, KvGroup group, PeerAddresses addresses, @Nullable Tls tls) {
        super("minos-addresses", Duration.ofMillis(250));
        this.connections = ((GrpcServicesImpl) ((StampingRpc) server.getServerRpc()).grpc()).getProxies();
        this.group = group;
        this.addresses = addresses;
        this.tls = tls;
        var plain = (CheckedFunction<RaftPeer, Object, IOException>) Internals.field(connections, "createProxy");
        CheckedFunction<RaftPeer, Object, IOException> redirected = peer -> {
            String address = present.getOrDefault(peer.getId(), peer.getAddress());
            dialed.put(peer.getId(), address);
            return plain.apply(RaftPeer.newBuilder(peer).setAddress(address).build());
        };
        Internals.set(connections, "createProxy", redirected);
    }

    /** When to look for members at former addresses. One that is back there can win an election before anyone has found it. */
    static final class Searches {
        /** The last term in which the members were looked for while it had a leader. */
        private long searchedTerm = -1;

        boolean isDue(long term, @Nullable String leader) {
            boolean isDue = leader == null || term != searchedTerm;
            if (leader != null) {
                searchedTerm = term;
            }
            return isDue;
        }
    }

    @Override
    protected void look() {
        boolean searches = schedule.isDue(group.term(), group.leader());
        for (RaftPeerRole role : List.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)) {
            for (RaftPeer peer : group.division().getRaftConf().getCurrentPeers(role)) {
                if (searches) {
                    addresses.lookFor(peer, tls);
                }
                String address = addresses.raft(peer);
                present.put(peer.getId(), address);
                String used = dialed.get(peer.getId());
                // A member that has been replaced no longer shows that it has moved, but the log has its first address.
                if (used == null ? PeerAddresses.hasMoved(peer) : !used.equals(address)) {
                    dialed.put(peer.getId(), address);
                    connections.resetProxy(peer.getId());
                }
            }
        }
    }
}
