package dev.minos.scenario.internal.result;

import dev.minos.history.History;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Notices a run whose faults affected only nodes without clients. */
public final class MissedClients {
    private static final String START = "Warning: the faults affected only ";

    private MissedClients() {}

    /** The warning with which a run's remark ends, if any. */
    public static List<String> in(String remark) {
        return remark.contains(START) ? List.of(remark.substring(remark.indexOf(START))) : List.of();
    }

    /** A sentence for the verdict, or nothing. The final reads, from {@code endNanos} on, do not count. */
    public static String warning(Path run, List<String> nodes, History history, long endNanos) throws IOException {
        RunDirectory files = new RunDirectory(run);
        Set<String> hit = new TreeSet<>();
        FaultWindow.read(files.faults(), Long.MAX_VALUE).stream()
                .filter(FaultWindow::inForce)
                .forEach(fault -> hit.addAll(affected(fault, nodes)));
        if (hit.isEmpty()
                || !nodes.containsAll(hit)
                || IntStream.range(0, history.size())
                        .anyMatch(i ->
                                history.invokedNanos(i) < endNanos && hit.contains(String.valueOf(history.node(i))))) {
            return "";
        }
        // Only the file also names the nodes that redirected a request.
        Set<String> used = new HashSet<>();
        RunFiles.lines(files.history(), event -> {
            if (event.path("time").asLong() < endNanos) {
                used.add(event.path("node").asText());
            }
        });
        return Collections.disjoint(used, hit) && !Collections.disjoint(used, nodes)
                ? START + String.join(", ", hit) + ", which no client used; give each node a client."
                : "";
    }

    /** The minority of a partition, or else the nodes that all its links share, or else all its nodes. */
    private static Collection<String> affected(FaultWindow fault, List<String> nodes) {
        Set<String> hit = new HashSet<>();
        FaultPhase.of(List.of(fault), nodes).forEach(phase -> hit.addAll(phase.minority()));
        if (hit.isEmpty() && !fault.links().isEmpty()) {
            hit.addAll(nodes);
            fault.links().forEach(link -> hit.retainAll(List.of(link.split(">", 2))));
        }
        return hit.isEmpty() ? fault.nodes() : hit;
    }
}
