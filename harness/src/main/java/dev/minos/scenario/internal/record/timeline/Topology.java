package dev.minos.scenario.internal.record.timeline;

import dev.minos.fault.Link;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that are up and the links that deliver messages while some faults are active. Only the given nodes count
 * towards a majority; a service or a non-voting member does not. Instances are immutable.
 */
public final class Topology {
    private final List<String> nodes;
    private final Set<String> down = new HashSet<>();

    /** For each node, the nodes that its messages do not reach. */
    private final Map<String, Set<String>> unreached = new HashMap<>();

    /**
     * The groups into which a partition divides the nodes. Both are empty if there are no such groups.
     *
     * @param majority the group with more than half of the nodes; empty if there is none
     * @param minority the nodes of all other groups
     */
    public record Sides(Set<String> majority, Set<String> minority) {
        /** Returns whether one node is on the majority side and the other on a minority side. */
        public boolean separate(String one, String other) {
            return (majority.contains(one) && minority.contains(other))
                    || (minority.contains(one) && majority.contains(other));
        }
    }

    private Topology(List<String> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    public static Topology of(List<String> nodes, Collection<FaultSpan> active) {
        Topology left = new Topology(nodes);
        for (FaultSpan fault : active) {
            if (fault.impact().stopsNodes()) {
                left.down.addAll(fault.nodes());
            } else if (fault.impact().silencesLinks()) {
                for (Link link : fault.links()) {
                    left.unreached
                            .computeIfAbsent(link.from(), first -> new HashSet<>())
                            .add(link.to());
                }
            }
        }
        return left;
    }

    public List<String> nodes() {
        return nodes;
    }

    /** Returns whether the node is paused or has no process. */
    public boolean isDown(String node) {
        return down.contains(node);
    }

    /** Returns whether the link in this direction is cut or stalled. */
    public boolean isCut(String from, String to) {
        return unreached.getOrDefault(from, Set.of()).contains(to);
    }

    private boolean areLinked(String one, String other) {
        return !isCut(one, other) && !isCut(other, one);
    }

    private List<String> linked(String node) {
        return nodes.stream().filter(other -> areLinked(node, other)).toList();
    }

    /** Returns the running nodes with which this one talks in both directions, itself included; none if it is down. */
    public List<String> peers(String node) {
        return linked(node).stream()
                .filter(other -> !isDown(node) && !isDown(other))
                .toList();
    }

    public boolean isMajority(long count) {
        return 2 * count > nodes.size();
    }

    /** Returns whether the node's links alone keep it from a majority, whichever nodes are down. */
    public boolean isCutOff(String node) {
        return nodes.contains(node) && !isMajority(linked(node).size());
    }

    /** Returns the nodes that do not talk to a majority of running nodes, because of their links or of nodes that are down. */
    public List<String> withoutMajority() {
        return nodes.stream().filter(node -> !isMajority(peers(node).size())).toList();
    }

    /**
     * Returns the nodes that the others must do without: those that are down, or cut off from more than half of the nodes. An
     * even split takes no node away, since a store with an outside coordinator may go on in either half.
     */
    public List<String> away() {
        return nodes.stream()
                .filter(node -> isDown(node)
                        || isMajority((long) nodes.size() - linked(node).size()))
                .toList();
    }

    /** Returns the sides of a partition, whichever nodes are down. A ring or a bridge has none, because its groups overlap. */
    public Sides sides() {
        Set<List<String>> groups = nodes.stream().map(this::linked).collect(Collectors.toSet());
        Sides sides = new Sides(new HashSet<>(), new HashSet<>());
        if (groups.size() > 1 && groups.stream().mapToInt(List::size).sum() == nodes.size()) {
            groups.forEach(group -> (isMajority(group.size()) ? sides.majority : sides.minority).addAll(group));
        }
        return sides;
    }

    /** Returns whether so many running nodes all talk to each other in both directions. */
    public boolean hasQuorum(int size) {
        return hasClique(nodes.stream().filter(node -> !isDown(node)).toList(), size);
    }

    /**
     * Returns whether so many of the nodes are all linked to each other. This is the bounded search for a vertex cover:
     * either the node with the most cuts stays out, or all nodes that it is cut from do.
     */
    private boolean hasClique(List<String> among, int size) {
        String worst = "";
        List<String> lost = List.of();
        int ends = 0;
        for (String node : among) {
            List<String> own =
                    among.stream().filter(other -> !areLinked(node, other)).toList();
            ends += own.size();
            if (own.size() > lost.size()) {
                worst = node;
                lost = own;
            }
        }
        int spare = among.size() - size;
        if (spare < 0 || ends / 2 > spare * lost.size()) {
            return false;
        }
        return ends == 0
                || Stream.of(List.of(worst), lost)
                        .anyMatch(out -> hasClique(
                                among.stream()
                                        .filter(node -> !out.contains(node))
                                        .toList(),
                                size));
    }
}
