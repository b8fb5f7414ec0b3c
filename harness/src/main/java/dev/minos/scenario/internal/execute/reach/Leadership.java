package dev.minos.scenario.internal.execute.reach;

import dev.minos.system.NodeStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader that acknowledges writes. An election alone is no failover. Nor is a write: a deposed primary may
 * keep claiming its role and acknowledging, so only a newer claim replaces one that still stands. The class is not
 * thread-safe.
 */
final class Leadership {
    private final Map<String, NodeStatus> statuses = new HashMap<>();
    private final Map<String, Claim> claims = new HashMap<>();
    private @Nullable Claim serving;

    /** A node has reported since this time that it leads. */
    record Claim(String node, long term, long nanos) {}

    void answered(NodeStatus status, long nanos) {
        statuses.put(status.node(), status);
        Claim claim = claims.get(status.node());
        if (!status.leads()) {
            claims.remove(status.node());
        } else if (claim == null || claim.term() < status.term()) {
            claim = new Claim(status.node(), status.term(), nanos);
            claims.put(status.node(), claim);
            serving = serving == null ? claim : serving;
        }
    }

    /**
     * Records an acknowledged write, which a follower may have forwarded, and returns whether it completes a failover.
     */
    boolean acknowledged(String node, long invokedNanos) {
        Claim claim = behind(node);
        Claim before = serving;
        if (claim == null || before == null || invokedNanos < claim.nanos()) {
            return false;
        }
        if (claim.nanos() <= before.nanos() && claims.containsKey(before.node())) {
            return false;
        }
        serving = claim;
        return !claim.node().equals(before.node());
    }

    /**
     * Returns the leader that gets this node's writes. If the node names none, that is the newest leader, unless the
     * node itself led last.
     */
    private @Nullable Claim behind(String node) {
        NodeStatus status = statuses.get(node);
        if (status != null && (status.leads() || status.leader() != null)) {
            return claims.get(status.leads() ? node : status.leader());
        }
        return status != null && serving != null && serving.node().equals(node) ? null : newest();
    }

    /** Records that a fault has stopped the node. A client of it that is still served has found another node. */
    void stopped(String node) {
        statuses.remove(node);
    }

    /**
     * Records that a fault has taken this leader away. It is the one to replace, even if it has not acknowledged a
     * write yet.
     */
    void lose(Claim leader) {
        serving = leader;
    }

    /** Returns the leader that the next failover replaces. */
    @Nullable
    Claim serving() {
        return serving;
    }

    @Nullable
    Claim newest() {
        return claims.values().stream()
                .max(Comparator.comparingLong(Claim::nanos))
                .orElse(serving);
    }
}
