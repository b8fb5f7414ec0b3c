package dev.minos.scenario;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The time in which a fault was in force, and what clients did meanwhile.
 *
 * @param traffic counts by read mode; everything that changes a key counts as {@code write}
 * @param left whether anything can have succeeded at some moment of it
 */
public record Window(
        int id, String fault, long fromNanos, long toNanos, Map<String, Counts> traffic, Left left, Recovery recovery) {
    public Window {
        traffic = Collections.unmodifiableMap(new LinkedHashMap<>(traffic));
    }

    /** Whether every kind of request was answered again after it; reads of a node's own state go on anyway. */
    public boolean recovered() {
        return traffic.keySet().stream()
                .allMatch(kind ->
                        kind.equals(Workload.OWN_STATE) || recovery.afterNanos().containsKey(kind));
    }

    /** The same of a run that was ended at this moment: a fault that was cut short left no time that a store must use. */
    public Window stoppedAt(long nanos) {
        return left == Left.A_SERVING_MAJORITY && toNanos >= nanos
                ? new Window(id, fault, fromNanos, toNanos, traffic, Left.A_MAJORITY, recovery)
                : this;
    }

    /** What the faults in force left of the cluster. */
    public enum Left {
        /** Up and connected for long enough: it must have served. */
        A_SERVING_MAJORITY,
        /** For a moment, or as far as anybody can say. */
        A_MAJORITY,
        NO_MAJORITY
    }

    /**
     * Operations that were under way within the window, and how those ended that were invoked within it; what succeeded only
     * after the window is in neither.
     */
    public record Counts(long invocations, long oks, long fails, long infos) {
        public static final Counts NONE = new Counts(0, 0, 0, 0);
    }
}
