package dev.minos.kv.raft.group;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/** The voters and learners of a group, in the form that a change of members needs. */
public record Conf(List<RaftPeer> voters, List<RaftPeer> listeners) {
    public static Conf of(RaftConfiguration conf) {
        return new Conf(List.copyOf(conf.getCurrentPeers()), List.copyOf(conf.getCurrentPeers(RaftPeerRole.LISTENER)));
    }

    public Stream<RaftPeer> all() {
        return Stream.concat(voters.stream(), listeners.stream());
    }

    public List<String> voterIds() {
        return voters.stream().map(peer -> peer.getId().toString()).toList();
    }

    public boolean has(String id) {
        return all().anyMatch(peer -> peer.getId().toString().equals(id));
    }

    public Conf voting(RaftPeer added) {
        return new Conf(with(voters, added), listeners);
    }

    public Conf listening(RaftPeer added) {
        return new Conf(voters, with(listeners, added));
    }

    public Conf without(String id) {
        return new Conf(without(voters, id), without(listeners, id));
    }

    /** Ratis ignores a change of addresses or disks alone, but not of priorities. They stay equal, and so have no effect. */
    public Conf updating(UnaryOperator<RaftPeer> update) {
        UnaryOperator<RaftPeer> next = peer -> ranked(update.apply(peer), 1);
        return new Conf(
                voters.stream().map(next).toList(), listeners.stream().map(next).toList());
    }

    private RaftPeer ranked(RaftPeer peer, int raise) {
        return RaftPeer.newBuilder(peer)
                .setPriority(voters.get(0).getPriority() + raise)
                .build();
    }

    private List<RaftPeer> with(List<RaftPeer> peers, RaftPeer added) {
        return Stream.concat(peers.stream(), Stream.of(ranked(PeerAddresses.inheriting(added, all()), 0)))
                .toList();
    }

    private List<RaftPeer> without(List<RaftPeer> peers, String id) {
        Predicate<RaftPeer> leaves = peer -> peer.getId().toString().equals(id);
        return peers.stream()
                .filter(leaves.negate())
                .map(peer -> PeerAddresses.inheriting(peer, all().filter(leaves)))
                .toList();
    }
}
