package dev.minos.search.replication;

import dev.minos.fault.internal.language.Impact;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Topology;
import java.util.List;

/**
 * A fault that cut links or stopped nodes, with what the cluster did meanwhile.
 *
 * @param left the topology with only this fault active
 * @param leader the node that had last been seen to lead when the fault struck; empty if there was none
 * @param successors the other nodes that were elected while it was active
 * @param hasWrites whether a write was sent and acknowledged while it was active
 */
record Disruption(FaultSpan fault, Topology left, String leader, List<String> successors, boolean hasWrites) {
    Impact impact() {
        return fault.impact();
    }

    boolean crashes(String node) {
        return impact() == Impact.ENDS && left.isDown(node);
    }

    /** Returns the nodes that are stopped, or cannot talk to a majority. */
    List<String> absent() {
        return left.withoutMajority();
    }

    /** Returns the nodes that have missed acknowledged writes. */
    List<String> behind() {
        return hasWrites ? absent() : List.of();
    }

    boolean removesLeader() {
        return absent().contains(leader);
    }

    /** Returns whether another node took over from the absent leader, and the store acknowledged a write. */
    boolean failsOver() {
        return removesLeader() && !successors.isEmpty() && hasWrites;
    }

    /**
     * Returns whether the leader was replaced while it was cut off. Such a leader goes on taking writes, so it returns
     * with entries that no majority has.
     */
    boolean deposesByCut() {
        return failsOver() && impact().silencesLinks();
    }

    /**
     * Returns whether this fault struck while the other was active, so that the other's nodes had no time to catch up.
     */
    boolean interrupts(Disruption other) {
        return other.fault.fromNanos() < fault.fromNanos() && fault.fromNanos() < other.fault.toNanos();
    }
}
