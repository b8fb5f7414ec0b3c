package dev.minos.kv.startup;

import dev.minos.kv.cluster.ClusterIdentity;
import dev.minos.kv.http.PeerHttp.Identity;
import dev.minos.kv.raft.GroupBackups;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.startup.Introduction.RefusedException;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides from the other nodes' answers to {@code /identity} which cluster a disk belongs to. The starting thread calls it
 * first, then the thread of the {@link Introduction}.
 */
public final class ClusterAdmission {
    private static final Logger log = LoggerFactory.getLogger(ClusterAdmission.class);

    private final ClusterIdentity identity;
    private final DataDirectory data;

    /** The answer of a cluster that was running when it admitted this disk. */
    private @Nullable Identity running;

    public ClusterAdmission(ClusterIdentity identity, DataDirectory data) {
        this.identity = identity;
        this.data = data;
    }

    /** Its data is a backup's, and it has acknowledged no write yet. */
    static boolean isJustRestored(Identity answer) {
        return answer.backup() != null && answer.cluster() == null;
    }

    /**
     * The answers that count towards admitting this disk. The founders of a restored cluster must all hold the same
     * backup: Raft would take their snapshots for equal, or let empty disks outvote them.
     */
    Map<String, Identity> usable(Map<String, Identity> answers) throws RefusedException {
        String backup = data.backup();
        Map<String, Identity> usable = new HashMap<>();
        UUID seen = null;
        for (Map.Entry<String, Identity> one : answers.entrySet()) {
            Identity answer = one.getValue();
            if (answer.cluster() != null && seen != null && !seen.equals(answer.cluster())) {
                throw new RefusedException(
                        false,
                        "the nodes " + answers.keySet().stream().sorted().toList()
                                + " belong to different clusters: check the addresses in --peers or --join");
            }
            seen = answer.cluster() == null ? seen : answer.cluster();
            if (backup == null && isJustRestored(answer)) {
                return Map.of();
            }
            boolean differs = backup != null && !backup.equals(answer.backup());
            if (differs && (answer.data() || answer.cluster() != null)) {
                throw new RefusedException(
                        false,
                        "this node was restored from a backup, and " + one.getKey()
                                + " holds other data: restore the same backup on every node of --peers");
            }
            boolean isStarting = answer.cluster() != null && answer.members().isEmpty();
            if (!differs && !isStarting) {
                usable.put(one.getKey(), answer);
            }
        }
        return usable;
    }

    /**
     * Takes a step towards the {@link RestoreIndex}; true when it is settled, or this disk was not restored.
     *
     * @param answers the usable ones of the other voters
     * @param voter this node's id; null if it is a learner
     */
    boolean settleRestoreIndex(Map<String, Identity> answers, @Nullable String voter, int voters) throws IOException {
        if (data.backup() == null) {
            return true;
        }
        // A cluster that an older build restored has none.
        OptionalLong ofRunning = answers.values().stream()
                .filter(answer -> answer.cluster() != null)
                .mapToLong(Identity::restoreIndex)
                .max();
        if (ofRunning.isPresent()) {
            data.recordRestoreIndex(ofRunning.getAsLong());
            return true;
        }
        long vote = voter == null ? RestoreIndex.NONE : data.restoreIndex();
        if (voter != null && vote == RestoreIndex.NONE) {
            vote = RestoreIndex.vote(voter, answers, voters, Instant.now());
        }
        long chosen = RestoreIndex.chosen(vote, answers.values(), voters);
        long shown = chosen == RestoreIndex.NONE ? vote : chosen;
        if (shown != data.restoreIndex()) {
            data.recordRestoreIndex(shown);
        }
        return chosen != RestoreIndex.NONE;
    }

    void admittedBy(Collection<Identity> answers) {
        running = answers.stream()
                .filter(answer -> answer.cluster() != null)
                .findFirst()
                .orElse(null);
        if (running == null && !answers.stream().allMatch(Identity::founding)) {
            identity.endFounding();
        }
    }

    /**
     * Records the admission. A node counts as a founder of a running cluster only if its list of peers has every member.
     * With a shorter list, a few empty disks could elect a leader of their own under the cluster's identity.
     *
     * @param founders the ids in {@code --peers}; none with {@code --join}
     */
    public void record(String self, List<String> founders) throws IOException {
        if (data.restoreIndex() != RestoreIndex.NONE && data.holdsData()) {
            GroupBackups.beginAt(data.raft(), data.groups(), data.restoreIndex());
        }
        Identity answer = running;
        if (answer == null || answer.cluster() == null) {
            data.admit(founders);
            return;
        }
        Set<String> members = answer.members().keySet();
        data.admit(members.contains(self) && founders.containsAll(members) ? founders : List.of());
        if (answer.backup() != null && data.backup() == null) {
            data.recordRestoreIndex(answer.restoreIndex());
            data.recordBackup(answer.backup());
        }
        identity.adopt(answer.cluster());
        if (!founders.isEmpty() && !members.contains(self)) {
            log.warn("--peers names a running cluster of which this node is no member: it waits for POST /join");
        }
    }

    /** The peers to start Raft with. Unless it founded its cluster with them, the node takes its members from the log. */
    public List<Peer> initialPeers(List<Peer> peers) {
        return identity.id() == null
                        || data.isFoundedBy(peers.stream().map(Peer::id).toList())
                ? peers
                : peers.stream().map(peer -> peer.as(Peer.Part.ACQUAINTANCE)).toList();
    }

    boolean lacksIdentity() {
        return identity.id() == null;
    }

    /** Whether a running node's peer is of the same cluster; if so, a node without an identity learns from it. */
    boolean recognize(Identity answer) {
        UUID ours = identity.id();
        if (ours != null) {
            return ours.equals(answer.cluster());
        }
        // Data from before incarnations existed has only the configured addresses to go by.
        boolean isKin =
                identity.knowsAny(answer.identities().values()) || (identity.knowsNoOther() && !data.isFounding());
        if (isKin) {
            identity.vouchFor(answer.identities().values());
            if (answer.cluster() != null) {
                identity.adopt(answer.cluster());
            } else if (!answer.founding()) {
                identity.endFounding();
            }
        }
        return isKin;
    }
}
