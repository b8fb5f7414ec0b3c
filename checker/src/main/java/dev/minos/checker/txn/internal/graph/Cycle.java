package dev.minos.checker.txn.internal.graph;

import dev.minos.checker.txn.internal.graph.Criterion.Time;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Dependencies of which each starts where the one before ends, and the first where the last ends. */
public record Cycle(List<Dependency> edges) {
    public Cycle {
        edges = List.copyOf(edges);
    }

    /**
     * A cycle within a closed walk that visits no transaction twice, and starts at its earliest. If the walk has no two rw
     * edges in a row, then one of the two loops at a repeated transaction has none either, and that one is kept.
     */
    public static Cycle within(List<Dependency> walk) {
        List<Dependency> rest = new ArrayList<>(walk);
        Map<Integer, Integer> leftAt = new HashMap<>();
        int at = 0;
        while (at < rest.size()) {
            Integer earlier = leftAt.putIfAbsent(rest.get(at).from(), at);
            if (earlier == null) {
                at++;
                continue;
            }
            List<Dependency> loop = rest.subList(earlier, at);
            if (rest.get(earlier).kind() == Kind.RW && rest.get(at - 1).kind() == Kind.RW) {
                loop.forEach(edge -> leftAt.remove(edge.from()));
                loop.clear();
                at = earlier;
            } else {
                rest = new ArrayList<>(loop);
                break;
            }
        }
        List<Integer> sources = rest.stream().map(Dependency::from).toList();
        Collections.rotate(rest, -sources.indexOf(Collections.min(sources)));
        return new Cycle(rest);
    }

    public int length() {
        return edges.size();
    }

    public boolean has(Kind kind) {
        return edges.stream().anyMatch(edge -> edge.kind() == kind);
    }

    public Shape shape() {
        int antiDependencies = 0;
        for (int i = 0; i < length(); i++) {
            if (edges.get(i).kind() == Kind.RW) {
                if (edges.get((i + 1) % length()).kind() == Kind.RW) {
                    return Shape.G2;
                }
                antiDependencies++;
            }
        }
        if (antiDependencies == 0) {
            return has(Kind.WR) ? Shape.G1C : Shape.G0;
        }
        return antiDependencies == 1 ? Shape.G_SINGLE : Shape.G_NONADJACENT;
    }

    public Time time() {
        return has(Kind.REALTIME) ? Time.REALTIME : has(Kind.PROCESS) ? Time.PROCESS : Time.NONE;
    }
}
