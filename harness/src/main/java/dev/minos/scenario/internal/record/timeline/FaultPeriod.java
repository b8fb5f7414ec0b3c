package dev.minos.scenario.internal.record.timeline;

import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/** A time in which the same faults were active. */
public record FaultPeriod(Interval time, List<FaultSpan> active) {
    /** Divides a time at each moment at which a fault may have begun or ended. Periods without a fault are included. */
    public static List<FaultPeriod> of(List<FaultSpan> faults, Interval whole) {
        TreeSet<Long> starts = new TreeSet<>(List.of(whole.fromNanos()));
        faults.forEach(fault -> starts.addAll(List.of(fault.fromNanos(), fault.toNanos())));
        starts.removeIf(nanos -> !whole.covers(nanos));
        return starts.stream()
                .map(from -> new FaultPeriod(
                        new Interval(from, Objects.requireNonNullElse(starts.higher(from), whole.toNanos())),
                        faults.stream()
                                .filter(fault -> fault.possible().covers(from))
                                .toList()))
                .toList();
    }

    public Topology topology(List<String> nodes) {
        return Topology.of(nodes, active);
    }
}
