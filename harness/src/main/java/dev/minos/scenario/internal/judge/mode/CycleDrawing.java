package dev.minos.scenario.internal.judge.mode;

import dev.minos.checker.Anomaly.Evidence;
import java.util.ArrayList;
import java.util.List;

/** A cycle of dependencies in plain ASCII: transactions from top to bottom, and a sentence beside each edge. */
final class CycleDrawing {
    private static final int MOST_EDGES = 100;

    private CycleDrawing() {}

    /**
     * Returns the edges with which the evidence begins, if each starts where the one before ends and they close, and
     * otherwise an empty list.
     */
    static List<Evidence> cycleOf(List<Evidence> evidence) {
        List<Evidence> edges =
                evidence.stream().takeWhile(fact -> fact.edge() != null).toList();
        for (int i = 0; i < edges.size(); i++) {
            Integer end = edges.get(i).operations().get(1);
            if (edges.size() < 2
                    || !end.equals(
                            edges.get((i + 1) % edges.size()).operations().get(0))) {
                return List.of();
            }
        }
        return edges;
    }

    static List<String> draw(List<Evidence> cycle) {
        List<String> lines = new ArrayList<>();
        for (Evidence edge : cycle.subList(0, Math.min(MOST_EDGES, cycle.size()))) {
            if (!lines.isEmpty()) {
                lines.add("|    v");
            }
            lines.add((lines.isEmpty() ? "+-> T" : "|   T") + edge.operations().get(0));
            lines.add("|    | " + AnomalyText.plain(edge.edge() + ": " + edge.text()));
        }
        if (cycle.size() > MOST_EDGES) {
            lines.add("|    : " + (cycle.size() - MOST_EDGES) + " more edges; --json has them all");
        }
        if (!cycle.isEmpty()) {
            lines.add("+----+");
        }
        return lines;
    }
}
