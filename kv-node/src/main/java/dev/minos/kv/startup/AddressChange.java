package dev.minos.kv.startup;

import dev.minos.kv.KvNode;
import dev.minos.kv.NodeConfig;
import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.cluster.InvalidChangeException;
import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.http.StatusProbe;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.raft.group.PeerAddresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces the new addresses of a member that has moved since its last start. The old addresses come from the data
 * directory, because the Raft configuration may name a proxy. Runs on the starting thread.
 */
public record AddressChange(NodeConfig config, DataDirectory data, PeerHttp peers) {
    private static final Logger log = LoggerFactory.getLogger(AddressChange.class);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /** A first refusal may only mean that this node was slow to respond. */
    private static final int MOST_REFUSALS = 5;
    /** Marks an unfinished change, which has to be undone if the node returns to its old addresses. */
    private static final String MOVING = " moving";
    /** Builds of older formats cannot change a member's addresses. */
    private static final int MOVES_FORMAT = 4;

    /**
     * Refuses to start if this member still runs at its old address. Call it before Raft starts: two processes with one
     * member's data could vote twice.
     */
    public void refuseCopy(ClusterIdentity identity) throws KvNode.StartException {
        String old = Objects.requireNonNullElse(data.addresses(), current()).split("/", -1)[0];
        String id = config.self().id();
        if (!current().startsWith(old + "/")
                && !identity.knowsNoOther()
                && identity.runsAt(id, Peer.address(old), config.security().tls())) {
            throw Joining.refused(id + " still runs at " + old + "; stop it, then move its current data directory");
        }
    }

    public void detect(RaftNode raft) throws IOException {
        String old = data.addresses();
        // Older builds kept no record. But a node without --peers gave its own addresses, so they are not a proxy's.
        boolean isSelfAnnounced =
                config.peers().size() <= 1 && (data.isJoined() || data.isFoundedBy(List.of(raft.id())));
        if (old == null && (raft.isAlone() || (isSelfAnnounced && raft.isMember()))) {
            old = configured(raft);
        }
        if (old != null && !old.equals(current()) && raft.isMember()) {
            raft.addresses().beginMove();
            data.recordAddresses(old.replace(MOVING, "") + MOVING);
        } else {
            data.recordAddresses(current());
        }
    }

    /** Announces a move, and returns once the cluster has committed the addresses. */
    public void announce(RaftNode raft) throws KvNode.StartException, IOException, InterruptedException {
        long sinceNanos = System.nanoTime();
        int refusals = 0;
        while (raft.addresses().isMoving() && raft.isMember()) {
            String reason = "no leader has recorded it; list every member's current addresses in --peers on all nodes";
            try {
                if (isAccepted(raft)) {
                    data.recordAddresses(current());
                    break;
                }
            } catch (InvalidChangeException e) {
                reason = String.valueOf(e.getMessage());
                refusals++;
            }
            if (refusals == MOST_REFUSALS || System.nanoTime() - sinceNanos > PATIENCE.toNanos()) {
                String message = "this node cannot move to " + current() + ": " + reason + "; or start it at "
                        + String.valueOf(data.addresses()).replace(MOVING, "") + " again"
                        + (data.usedFormat() < MOVES_FORMAT ? ", and upgrade every member before the move" : "");
                // With --peers, the other members may be moving too, and be started later.
                if (refusals == MOST_REFUSALS || config.peers().size() <= 1) {
                    throw Joining.refused(message);
                }
                log.warn("{}", message);
                sinceNanos = System.nanoTime();
            }
            Thread.sleep(250);
        }
        raft.addresses().endMove();
    }

    private boolean isAccepted(RaftNode raft) throws InterruptedException {
        RaftPeer known = raft.groups().get(0).division().getPeer();
        Peer self = new Peer(
                raft.id(),
                concrete(config.self().raft(), known.getAddress()),
                concrete(Objects.requireNonNull(config.self().http()), known.getDataStreamAddress()));
        List<KvGroup> led = raft.groups().stream().filter(KvGroup::leads).toList();
        try {
            led.forEach(group -> group.membership()
                    .add(self.as(Peer.Part.ACQUAINTANCE), new StatusProbe(peers))
                    .join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof InvalidChangeException refused) {
                throw refused;
            }
            return false;
        }
        if (led.size() == data.groups()) {
            return true;
        }
        Stream<String> members = raft.groups().get(0).members().stream()
                .flatMap(member -> Stream.ofNullable(raft.innerHttpAddress(member.id())));
        for (String address : Stream.concat(members, config.join().stream().map(Peer::hostAndPort))
                .toList()) {
            if (!raft.isAlone() && isAcceptedAt(address, self)) {
                // An older leader accepts a new HTTP address, and ignores it.
                return data.usedFormat() >= MOVES_FORMAT || configured(raft).equals(text(self));
            }
        }
        return false;
    }

    private static String configured(RaftNode raft) {
        RaftPeer known = raft.groups().get(0).division().getPeer();
        return known.getAddress() + "/" + known.getDataStreamAddress();
    }

    private boolean isAcceptedAt(String address, Peer self) throws InterruptedException {
        try {
            PeerHttp.Identity other = peers.identity(address).join();
            if (current().endsWith("/" + address) || !Objects.equals(other.cluster(), data.cluster())) {
                return false;
            }
            if (!other.members().containsKey(self.id()) && config.join().isEmpty()) {
                return false; // The request would undo its removal.
            }
            HttpResponse<String> reply = Joining.ask(peers, address, self, data.groups());
            if (reply.statusCode() == 409 && !reply.body().contains("\"error\":\"busy\"")) {
                throw new InvalidChangeException(reply.body());
            }
            return reply.statusCode() == 200;
        } catch (IOException | CompletionException unreachable) {
            return false;
        }
    }

    /**
     * Replaces a wildcard host by the old one, at which a node that now listens on every interface is still reachable.
     */
    private static InetSocketAddress concrete(InetSocketAddress address, @Nullable String old) {
        return PeerAddresses.isWildcard(address) && old != null && !old.isEmpty()
                ? new InetSocketAddress(Peer.address(old).getHostString(), address.getPort())
                : address;
    }

    private String current() {
        return text(config.self());
    }

    private static String text(Peer peer) {
        return Peer.hostAndPort(peer.raft()) + "/" + Peer.hostAndPort(Objects.requireNonNull(peer.http()));
    }
}
