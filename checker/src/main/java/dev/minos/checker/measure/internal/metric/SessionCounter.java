package dev.minos.checker.measure.internal.metric;

import dev.minos.checker.measure.internal.key.Evidence;
import dev.minos.checker.measure.internal.metric.Sessions.Guarantee;
import dev.minos.checker.measure.internal.metric.Sessions.Tally;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts violations of the session guarantees over keys. One thread. */
final class SessionCounter {
    private final Map<Guarantee, Set<Integer>> processes = new EnumMap<>(Guarantee.class);
    private final Map<Guarantee, Integer> operations = new EnumMap<>(Guarantee.class);
    private final Map<Guarantee, Evidence> first = new EnumMap<>(Guarantee.class);
    private final Set<Guarantee> tested = EnumSet.noneOf(Guarantee.class);

    void addTested(Set<Guarantee> guarantees) {
        tested.addAll(guarantees);
    }

    void add(Guarantee guarantee, int process, Evidence evidence) {
        processes.computeIfAbsent(guarantee, g -> new HashSet<>()).add(process);
        operations.merge(guarantee, 1, Integer::sum);
        first.putIfAbsent(guarantee, evidence);
    }

    void add(SessionCounter other) {
        other.processes.forEach((guarantee, ids) ->
                processes.computeIfAbsent(guarantee, g -> new HashSet<>()).addAll(ids));
        other.operations.forEach((guarantee, count) -> operations.merge(guarantee, count, Integer::sum));
        other.first.forEach(first::putIfAbsent);
        tested.addAll(other.tested);
    }

    Sessions sessions() {
        List<Tally> out = new ArrayList<>();
        for (Guarantee guarantee : Guarantee.values()) {
            out.add(new Tally(
                    guarantee,
                    operations.getOrDefault(guarantee, 0),
                    processes.getOrDefault(guarantee, Set.of()).size(),
                    first.get(guarantee),
                    tested.contains(guarantee) || first.containsKey(guarantee)));
        }
        return new Sessions(out);
    }
}
