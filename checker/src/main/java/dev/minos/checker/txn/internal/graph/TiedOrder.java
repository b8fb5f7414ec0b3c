package dev.minos.checker.txn.internal.graph;

import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.history.History;
import dev.minos.history.internal.column.EqualTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The order of each client among equal times, where the positions of a history lack it; {@link EqualTimes} says why. */
public final class TiedOrder {
    private TiedOrder() {}

    /** @param kind {@link Kind#PROCESS} or {@link Kind#REALTIME}, which differ if a client is a file of several processes */
    public static List<Dependency> of(Observations seen, Kind kind) {
        History history = seen.history();
        EqualTimes ties = history.equalTimes();
        if (ties == null || ties.dropped().isEmpty()) {
            return List.of();
        }
        List<Dependency> edges = new ArrayList<>();
        for (List<Integer> rows : IntStream.range(0, history.size())
                .filter(seen::isCommitted)
                .boxed()
                .collect(Collectors.groupingBy(row -> kind == Kind.PROCESS ? history.process(row) : 0))
                .values()) {
            int[][] predecessors = ties.predecessors(
                    rows.stream().mapToInt(history::invoked).toArray(),
                    rows.stream().mapToInt(history::completed).toArray());
            for (int i = 0; i < predecessors.length; i++) {
                for (int before : predecessors[i]) {
                    if (history.completed(rows.get(before)) > history.invoked(rows.get(i))) {
                        edges.add(new Dependency(kind, rows.get(before), rows.get(i)));
                    }
                }
            }
        }
        return edges;
    }
}
