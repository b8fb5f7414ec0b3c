package dev.minos.kv.raft.task;

import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.group.PeerAddresses;
import dev.minos.kv.raft.transport.PeerConnections;
import dev.minos.kv.security.Tls;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

/** Tells the connections where the members are, so that they follow a member whose address has changed. */
public final class AddressTracker extends Chore {
    private final PeerConnections connections;
    private final KvGroup group;
    private final PeerAddresses addresses;
    private final @Nullable Tls tls;
    private final Searches schedule = new Searches();

    public AddressTracker(PeerConnections connections, KvGroup group, PeerAddresses addresses, @Nullable Tls tls) {
        super("minos-addresses", Duration.ofMillis(250));
        this.connections = connections;
        this.group = group;
        this.addresses = addresses;
        this.tls = tls;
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
                connections.use(peer.getId(), addresses.raft(peer));
            }
        }
    }
}
