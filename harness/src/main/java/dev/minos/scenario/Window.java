package dev.minos.scenario;

import dev.minos.scenario.internal.record.Recovery;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The time in which a fault was active, and what clients did meanwhile.
 *
 * @param hitsAService whether the fault names a service, such as a store's coordinator
 * @param traffic counts by read mode; everything that changes a key counts as {@code write}
 * @param left whether a majority remained, so that anything could succeed during it
 * @param nodeLocalModes the modes that nodes serve from their own replicas, whatever the fault
 */
public record Window(
        int id,
        String fault,
        boolean hitsAService,
        long fromNanos,
        long toNanos,
        Map<String, Counts> traffic,
        Left left,
        Recovery recovery,
        Set<String> nodeLocalModes) {
    public Window {
        traffic = Collections.unmodifiableMap(new LinkedHashMap<>(traffic));
        nodeLocalModes = Set.copyOf(nodeLocalModes);
    }

    /** Whether every kind of request was served again after it; node-local reads continue regardless. */
    public boolean recovered() {
        return traffic.keySet().stream()
                .allMatch(kind ->
                        nodeLocalModes.contains(kind) || recovery.afterNanos().containsKey(kind));
    }

    /** What the active faults left of the cluster. */
    public enum Left {
        /** Up and connected for long enough: it must have served. */
        A_SERVING_MAJORITY,
        /** A majority only briefly, or only as far as is known. */
        A_MAJORITY,
        NO_MAJORITY
    }

    /**
     * Operations that were in flight within the window, and how those ended that were invoked within it; what succeeded
     * only after the window is in neither.
     */
    public record Counts(long invocations, long oks, long fails, long infos) {}
}
