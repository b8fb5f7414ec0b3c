package dev.minos.kv.raft.task;

import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.cluster.Disks;
import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.group.Conf;
import dev.minos.kv.raft.group.PeerAddresses;
import dev.minos.kv.security.Tls;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

/**
 * Completes the record of {@link Disks}. A join records the new member's disk, and founders record those that they have met.
 * For any other member, the leader records the first disk that responds under its id.
 */
public final class DiskRecorder extends Chore {
    /** Builds of older formats do not expect the change of priorities that commits the record. */
    private static final int LEAST_FORMAT = 4;

    private final List<KvGroup> groups;
    private final ClusterIdentity identity;
    private final PeerAddresses addresses;
    private final @Nullable Tls tls;
    private final BiConsumer<KvGroup, Map<String, String>> record;

    /** @param record commits disks by their ids */
    public DiskRecorder(
            List<KvGroup> groups,
            ClusterIdentity identity,
            PeerAddresses addresses,
            @Nullable Tls tls,
            BiConsumer<KvGroup, Map<String, String>> record) {
        super("minos-disks", Duration.ofMillis(500));
        this.groups = groups;
        this.identity = identity;
        this.addresses = addresses;
        this.tls = tls;
        this.record = record;
    }

    @Override
    protected void look() {
        members(groups.get(0)).forEach(identity::learnDisk);
        Map<RaftPeer, Optional<String>> asked = new HashMap<>();
        for (KvGroup group : groups) {
            if (identity.format() < LEAST_FORMAT || !group.leads()) {
                continue;
            }
            Map<String, String> found = new HashMap<>();
            for (RaftPeer member : members(group)) {
                if (Disks.of(member) == null) {
                    asked.computeIfAbsent(member, this::ask)
                            .ifPresent(disk -> found.put(member.getId().toString(), disk));
                }
            }
            if (!found.isEmpty()) {
                record.accept(group, found);
            }
        }
    }

    private Optional<String> ask(RaftPeer member) {
        return Optional.ofNullable(
                identity.diskAt(member.getId().toString(), Peer.address(addresses.raft(member)), tls));
    }

    private static List<RaftPeer> members(KvGroup group) {
        return Conf.of(group.division().getRaftConf()).all().toList();
    }
}
