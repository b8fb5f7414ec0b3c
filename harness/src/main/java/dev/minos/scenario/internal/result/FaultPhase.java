package dev.minos.scenario.internal.result;

import dev.minos.fault.Fault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A time in which the same faults were active, and the sides into which they divided the nodes.
 *
 * @param majority the side with more than half of the nodes; empty if there is none
 * @param minority the nodes of all other sides
 */
record FaultPhase(long fromNanos, long toNanos, Set<String> majority, Set<String> minority) {

    /** The times with at least one active fault. */
    static List<FaultPhase> of(List<FaultWindow> faults, List<String> nodes) {
        TreeSet<Long> changes = new TreeSet<>();
        faults.forEach(fault -> changes.addAll(List.of(fault.fromNanos(), fault.toNanos())));
        List<FaultPhase> phases = new ArrayList<>();
        for (long from : changes) {
            List<FaultWindow> active = faults.stream()
                    .filter(fault -> fault.fromNanos() <= from && from < fault.toNanos())
                    .toList();
            if (!active.isEmpty()) {
                Set<String> cut = new HashSet<>();
                active.stream()
                        .filter(fault -> Fault.cutsLinks(fault.fault()))
                        .forEach(fault -> cut.addAll(fault.links()));
                phases.add(of(from, changes.tailSet(from, false).first(), nodes, cut));
            }
        }
        return phases;
    }

    boolean covers(long nanos) {
        return fromNanos <= nanos && nanos < toNanos;
    }

    /** Whether one node is on the majority side and the other on a minority side. */
    boolean separates(String one, String other) {
        return (majority.contains(one) && minority.contains(other))
                || (minority.contains(one) && majority.contains(other));
    }

    /** There are sides only if "reaches in both directions" divides the nodes; in a ring or a bridge it overlaps. */
    private static FaultPhase of(long from, long to, List<String> nodes, Set<String> cut) {
        Set<Set<String>> sides = new HashSet<>();
        for (String node : nodes) {
            sides.add(nodes.stream()
                    .filter(other -> !cut.contains(node + ">" + other) && !cut.contains(other + ">" + node))
                    .collect(Collectors.toSet()));
        }
        Set<String> majority = new HashSet<>();
        Set<String> minority = new HashSet<>();
        if (sides.size() > 1 && sides.stream().mapToInt(Set::size).sum() == nodes.size()) {
            sides.forEach(side -> (2 * side.size() > nodes.size() ? majority : minority).addAll(side));
        }
        return new FaultPhase(from, to, majority, minority);
    }
}
