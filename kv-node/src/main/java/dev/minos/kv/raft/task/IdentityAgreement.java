package dev.minos.kv.raft.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.kv.cluster.BuildVersion;
import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.cluster.FormatGate;
import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.Ending;
import dev.minos.kv.raft.GroupClosedException;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.NodeStatus;
import dev.minos.kv.store.Command;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Commits the cluster's identity to group 0 when the {@link FormatGate} allows it, and adopts the committed one. The
 * first proposal to be applied wins. It also moves the cluster to the newest format. The task ends once this node's
 * store holds the identity and the cluster has that format.
 */
public final class IdentityAgreement extends Chore {
    private static final String NAME = "cluster";

    /** A new cluster serves nothing until this is done. */
    private static final Duration PERIOD = Duration.ofMillis(10);

    private final List<KvGroup> groups;
    private final ClusterIdentity identity;
    private final FormatGate gate;
    private final Ending ending;
    private boolean isAdopted;
    private CompletableFuture<?> proposal = CompletableFuture.completedFuture(null);

    public IdentityAgreement(List<KvGroup> groups, ClusterIdentity identity, FormatGate gate, Ending ending) {
        super("minos-identity", PERIOD);
        this.groups = groups;
        this.identity = identity;
        this.gate = gate;
        this.ending = ending;
    }

    @Override
    protected void look() {
        KvGroup first = groups.get(0);
        byte[] committed;
        try {
            committed = first.read(store -> store.meta(NAME));
        } catch (GroupClosedException e) {
            return; // The node is stopping.
        }
        // Before the identity, so that a new cluster has format 3 as soon as it serves.
        for (int format = BuildVersion.FORMAT; format > Math.max(2, identity.usedFormat()); format--) {
            if (first.isReadyLeader() && gate.tryClose(format, others(), first.term())) {
                identity.useFormat(format);
                groups.forEach(KvGroup::sendHeartbeats);
            }
        }
        if (committed != null) {
            adopt(UUID.fromString(new String(committed, UTF_8)));
        } else if (identity.id() == null
                && proposal.isDone()
                && first.isReadyLeader()
                && gate.tryClose(2, others(), first.term())) {
            byte[] random = UUID.randomUUID().toString().getBytes(UTF_8);
            proposal = first.write(new Command.SetMeta(NAME, random));
        }
    }

    private void adopt(UUID committed) {
        if (!isAdopted) {
            isAdopted = true;
            record(committed);
        }
        if (identity.usedFormat() == BuildVersion.FORMAT) {
            close();
        }
    }

    private void record(UUID committed) {
        try {
            if (!identity.adopt(committed)) {
                ending.broken(
                        "node.properties names cluster " + identity.id() + ", but the data belongs to " + committed);
            }
        } catch (UncheckedIOException e) {
            ending.broken(String.valueOf(e.getMessage()));
        }
        // Followers learn the identity from the next message, and are not ready before.
        groups.forEach(KvGroup::sendHeartbeats);
    }

    /** On the leader of group 0: the members that keep the cluster from its next format. Any thread. */
    public List<String> awaited() {
        KvGroup first = groups.get(0);
        return identity.format() < BuildVersion.FORMAT && first.isReadyLeader()
                ? gate.awaited(identity.format() + 1, others(), first.term())
                : List.of();
    }

    private Set<String> others() {
        return groups.stream()
                .flatMap(group -> group.members().stream())
                .map(NodeStatus.Member::id)
                .filter(id -> !id.equals(groups.get(0).division().getId().toString()))
                .collect(Collectors.toSet());
    }
}
