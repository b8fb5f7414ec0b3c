package dev.minos.report.internal.data;

import dev.minos.fault.Fault;
import dev.minos.fault.Link;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One injected fault, from its installation until it was healed (or until the run ended).
 *
 * @param phase what became of it: {@code installed}, {@code healed}, {@code skipped} or {@code failed}
 * @param evidence node → what proved that the fault was in force
 */
public record FaultWindow(
        int id,
        String fault,
        @Nullable String intent,
        String phase,
        long fromNanos,
        long toNanos,
        List<String> links,
        List<String> nodes,
        Map<String, String> evidence,
        @Nullable String reason) {

    public FaultWindow {
        links = List.copyOf(links);
        nodes = List.copyOf(nodes);
        evidence = Map.copyOf(evidence);
    }

    public boolean inForce() {
        return phase.equals("installed") || phase.equals("healed");
    }

    public boolean covers(long nanos) {
        return inForce() && fromNanos <= nanos && nanos < toNanos;
    }

    /** Whether this fault leaves the node without a majority of the cluster that it can talk to in both directions. */
    public boolean cutsFromMajority(String node, int clusterSize) {
        Set<String> lost = new HashSet<>();
        for (String link : links) {
            Link parsed = Link.parse(link);
            if (parsed.from().equals(node) || parsed.to().equals(node)) {
                lost.add(parsed.from().equals(node) ? parsed.to() : parsed.from());
            }
        }
        boolean silences = Fault.cutsLinks(fault) || fault.startsWith("stall ");
        return silences && !lost.isEmpty() && 2 * (clusterSize - lost.size()) <= clusterSize;
    }

    /** Whether this fault was aimed at the node itself, not only at somebody else. */
    public boolean hits(String node) {
        return links.isEmpty() && nodes.contains(node);
    }
}
