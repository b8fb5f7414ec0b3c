package dev.minos.scenario.internal.judge.rule;

import dev.minos.history.History;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Detects a run whose faults affected only nodes without clients. */
public final class MissedClients {
    private MissedClients() {}

    /**
     * Returns a sentence for the verdict, or an empty string. The final reads, from {@code endNanos} on, do not count.
     */
    public static String warning(List<FaultSpan> faults, List<String> nodes, History history, long endNanos) {
        Set<String> hit = new TreeSet<>();
        faults.stream().filter(FaultSpan::wasActive).forEach(fault -> hit.addAll(fault.targets(nodes)));
        Set<@Nullable String> used = new HashSet<>();
        for (int i = 0; i < history.size() && history.invokedNanos(i) < endNanos; i++) {
            used.add(history.askedNode(i));
            used.add(history.node(i));
        }
        boolean isMissed =
                !hit.isEmpty() && nodes.containsAll(hit) && hit.stream().noneMatch(used::contains);
        return isMissed && nodes.stream().anyMatch(used::contains)
                ? "Warning: the faults affected only " + String.join(", ", hit)
                        + ", which no client used; give each node a client."
                : "";
    }
}
