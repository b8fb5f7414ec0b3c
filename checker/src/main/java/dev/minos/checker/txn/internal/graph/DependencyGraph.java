package dev.minos.checker.txn.internal.graph;

import dev.minos.checker.txn.internal.observe.Observations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** All {@link Edges} in adjacency arrays. A {@link View} selects those that count for a level. One thread. */
public final class DependencyGraph {
    final Observations seen;
    final int nodes;

    /** Node {@code v} has the edges from {@code first[v]} up to {@code first[v + 1]}. */
    final int[] first;

    final int[] targets;
    final byte[] kinds;

    private final Map<Criterion, Components> cyclic = new HashMap<>();
    private final Set<Criterion> acyclic = new HashSet<>();

    public DependencyGraph(Observations seen) {
        this(seen, List.of());
    }

    /** @param known edges that the history does not show */
    public DependencyGraph(Observations seen, List<Dependency> known) {
        this.seen = seen;
        int[] starts = new int[seen.history().size() + seen.okTransactions() + seen.keys() + 2];
        nodes = Edges.list(seen, (from, to, kind) -> starts[from + 2]++);
        known.forEach(edge -> starts[edge.from() + 2]++);
        for (int node = 2; node < nodes + 2; node++) {
            starts[node] += starts[node - 1];
        }
        int[] ends = new int[starts[nodes + 1]];
        byte[] labels = new byte[ends.length];
        Edges.list(seen, (from, to, kind) -> {
            int edge = starts[from + 1]++;
            ends[edge] = to;
            labels[edge] = (byte) kind.ordinal();
        });
        for (Dependency dependency : known) {
            int edge = starts[dependency.from() + 1]++;
            ends[edge] = dependency.to();
            labels[edge] = (byte) dependency.kind().ordinal();
        }
        first = starts;
        targets = ends;
        kinds = labels;
    }

    public View view(Criterion criterion) {
        return new View(this, criterion);
    }

    /** Whether the criterion is violated in every version order, by the edges that all of them share. */
    public boolean hasCycle(Criterion criterion) {
        for (Criterion known : acyclic) {
            if (known.includes(criterion)) {
                return false;
            }
        }
        return components(criterion).hasCycle();
    }

    Components components(Criterion criterion) {
        Components components = cyclic.get(criterion);
        if (components == null) {
            components = new Components(view(criterion));
            if (components.hasCycle()) {
                cyclic.put(criterion, components);
            } else {
                acyclic.add(criterion);
            }
        }
        return components;
    }

    /** Whether any process ran one committed transaction after another. */
    public boolean hasProcessOrder() {
        return IntStream.range(0, kinds.length).anyMatch(edge -> kinds[edge] == Kind.PROCESS.ordinal());
    }

    boolean isHelper(int node) {
        return node >= seen.history().size();
    }

    boolean hasEdge(int from, int to, Kind kind) {
        for (int edge = first[from]; edge < first[from + 1]; edge++) {
            if (targets[edge] == to && kinds[edge] == kind.ordinal()) {
                return true;
            }
        }
        return false;
    }
}
