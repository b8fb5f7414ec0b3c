package dev.minos.scenario.internal.reach;

import dev.minos.system.NodeStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader that acknowledges writes. An election alone is no failover. Nor is a write: a deposed primary may keep
 * claiming its role and acknowledging, so only a newer claim replaces an older one. Not thread-safe.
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

    /** Whether this write, which a follower may have forwarded, completes a failover. */
    boolean acknowledged(String node, long invokedNanos) {
        NodeStatus status = statuses.get(node);
        Claim claim = status == null ? null : claims.get(status.leads() ? node : status.leader());
        Claim before = serving;
        if (claim == null || before == null || invokedNanos < claim.nanos() || claim.nanos() <= before.nanos()) {
            return false;
        }
        serving = claim;
        return !claim.node().equals(before.node());
    }

    /** A fault has taken this leader away. It is the one to replace, even if it has not acknowledged a write yet. */
    void lose(Claim leader) {
        serving = leader;
    }

    /** The leader that the next failover replaces. */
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
