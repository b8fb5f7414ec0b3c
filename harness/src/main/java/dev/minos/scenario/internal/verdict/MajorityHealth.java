package dev.minos.scenario.internal.verdict;

import dev.minos.fault.Link;
import dev.minos.fault.internal.language.Impact;
import dev.minos.scenario.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What faults left of a cluster, as far as that follows from the log of faults: a majority of nodes that are up and can
 * all talk to each other, in both directions, can go on whatever became of the others. Pure functions, whose {@code nodes}
 * are those that a majority is one of; what befalls others does not count.
 */
public final class MajorityHealth {
    /** What a process may need until it serves, beside others that start, on a busy machine. */
    public static final long STARTING_NANOS = Duration.ofSeconds(15).toNanos();
    /** Within which a majority that is up and connected has a leader again and serves. */
    public static final long SERVING_NANOS = Duration.ofSeconds(3).toNanos();

    private MajorityHealth() {}

    /** How it was with a cluster at one moment. */
    enum Health {
        /** Some majority was up and connected, and nothing else was wrong. */
        HEALTHY,
        /** Something was wrong of which nobody can say what it takes away: slow links, lost packets, members that go. */
        HAMPERED,
        /** There was no majority that could do anything. */
        LOST
    }

    /** A time without interruption. */
    record Stretch(long fromNanos, long toNanos) {}

    /** While these faults were in force, all at once. */
    static Health during(List<String> nodes, List<FaultTimeline.Span> inForce) {
        return during(nodes, nodes.size() / 2 + 1, inForce);
    }

    private static Health during(List<String> nodes, int quorum, List<FaultTimeline.Span> inForce) {
        if (!hasClique(up(nodes, inForce), cuts(inForce), quorum)) {
            return Health.LOST;
        }
        // The nodes may depend on a service, such as a coordinator.
        Predicate<FaultTimeline.Span> known =
                span -> (span.impact().stopsNodes() || span.impact() == Impact.CUTS_LINKS) && !span.hitsAService();
        return inForce.stream().allMatch(known) ? Health.HEALTHY : Health.HAMPERED;
    }

    /** The longest times between two moments in which there was a healthy majority throughout. */
    static List<Stretch> stretches(List<String> nodes, List<FaultTimeline.Span> log, long from, long to) {
        return stretches(nodes, nodes.size() / 2 + 1, log, from, to);
    }

    /** The same for a store that needs so many nodes, in place of a majority. */
    static List<Stretch> stretches(List<String> nodes, int quorum, List<FaultTimeline.Span> log, long from, long to) {
        List<FaultTimeline.Span> faults =
                log.stream().map(MajorityHealth::asAbsence).toList();
        List<Stretch> stretches = new ArrayList<>();
        long begun = -1;
        for (long moment : moments(faults, from, to)) {
            boolean healthy = moment < to && during(nodes, quorum, inForce(faults, moment)) == Health.HEALTHY;
            if (healthy && begun < 0) {
                begun = moment;
            } else if (!healthy && begun >= 0) {
                stretches.add(new Stretch(begun, moment));
                begun = -1;
            }
        }
        return stretches;
    }

    /** Whether a majority was there at some time between these moments, and long enough to elect a leader and to serve. */
    static Window.Left left(List<String> nodes, List<FaultTimeline.Span> faults, long from, long to) {
        if (stretches(nodes, faults, from, to).stream()
                .anyMatch(stretch -> stretch.toNanos() - stretch.fromNanos() >= SERVING_NANOS)) {
            return Window.Left.A_SERVING_MAJORITY;
        }
        for (long moment : moments(faults, from, to)) {
            if (moment < to && during(nodes, inForce(faults, moment)) != Health.LOST) {
                return Window.Left.A_MAJORITY;
            }
        }
        return from < to ? Window.Left.NO_MAJORITY : Window.Left.A_MAJORITY;
    }

    /** When anything began or ended, and the two ends themselves. */
    private static SortedSet<Long> moments(List<FaultTimeline.Span> faults, long from, long to) {
        SortedSet<Long> moments = new TreeSet<>(List.of(from, to));
        for (FaultTimeline.Span fault : faults) {
            moments.add(Math.min(to, Math.max(from, fault.fromNanos())));
            moments.add(Math.min(to, Math.max(from, fault.toNanos())));
        }
        return moments;
    }

    private static List<FaultTimeline.Span> inForce(List<FaultTimeline.Span> faults, long nanos) {
        return faults.stream()
                .filter(fault -> fault.fromNanos() <= nanos && nanos < fault.toNanos())
                .toList();
    }

    /**
     * The same fault until the nodes that it has taken away must be there again. Who is added was not there before, and has
     * joined when that is logged.
     */
    private static FaultTimeline.Span asAbsence(FaultTimeline.Span fault) {
        if (fault.impact() == Impact.ADDS_MEMBER) {
            return new FaultTimeline.Span(
                    fault.id(), fault.fault(), Impact.ENDS, 0, fault.fromNanos(), List.of(), fault.nodes());
        }
        boolean starts = fault.impact().mayStartNodesOnHealing() && fault.toNanos() < Long.MAX_VALUE - STARTING_NANOS;
        return starts ? fault.until(fault.toNanos() + STARTING_NANOS) : fault;
    }

    private static Set<String> up(List<String> nodes, List<FaultTimeline.Span> inForce) {
        Set<String> up = new HashSet<>(nodes);
        inForce.stream()
                .filter(span -> span.impact().stopsNodes())
                .forEach(span -> span.nodes().forEach(up::remove));
        return up;
    }

    /** For each node, those from which it is cut off in either direction. */
    private static Map<String, Set<String>> cuts(List<FaultTimeline.Span> inForce) {
        Map<String, Set<String>> cuts = new HashMap<>();
        inForce.stream()
                .filter(span -> span.impact() == Impact.CUTS_LINKS)
                .flatMap(span -> span.links().stream())
                .map(Link::parse)
                .forEach(link -> {
                    cuts.computeIfAbsent(link.from(), node -> new HashSet<>()).add(link.to());
                    cuts.computeIfAbsent(link.to(), node -> new HashSet<>()).add(link.from());
                });
        return cuts;
    }

    /**
     * Whether so many of the nodes have no cut between them. This is the bounded search for a vertex cover: either the node
     * with the most cuts stays out, or all from which it is cut off do.
     */
    private static boolean hasClique(Set<String> nodes, Map<String, Set<String>> cuts, int size) {
        String worst = "";
        List<String> peers = List.of();
        int ends = 0;
        for (String node : nodes) {
            List<String> own = cuts.getOrDefault(node, Set.of()).stream()
                    .filter(nodes::contains)
                    .toList();
            ends += own.size();
            if (own.size() > peers.size()) {
                worst = node;
                peers = own;
            }
        }
        int spare = nodes.size() - size;
        if (spare < 0 || ends / 2 > spare * peers.size()) {
            return false;
        }
        return ends == 0
                || Stream.of(List.of(worst), peers).anyMatch(out -> {
                    Set<String> rest = new HashSet<>(nodes);
                    out.forEach(rest::remove);
                    return hasClique(rest, cuts, size);
                });
    }
}
