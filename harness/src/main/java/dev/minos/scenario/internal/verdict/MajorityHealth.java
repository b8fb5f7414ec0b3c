package dev.minos.scenario.internal.verdict;

import dev.minos.fault.Fault;
import dev.minos.fault.Link;
import dev.minos.fault.internal.support.Services;
import dev.minos.scenario.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What faults left of a cluster, as far as that follows from the log of faults: a majority of nodes that are up and can
 * all talk to each other, in both directions, can go on whatever became of the others. Pure functions, whose {@code nodes}
 * are those that a majority is one of; what befalls others does not count.
 */
final class MajorityHealth {
    /** Faults that take the nodes they name away. */
    private static final Set<String> DOWN = Set.of("kill", "pause", "stop", "wipe", "unsync-drop", "torn-write");
    /** Faults whose end is, or may be, the start of a process. */
    private static final Set<String> ENDED =
            Set.of("kill", "stop", "wipe", "unsync-drop", "torn-write", "disk-full", "disk-error", "memory", "attempt");
    /** Before the line of a fault that was begun and undone: nobody knows what it took away meanwhile. */
    static final String ATTEMPT = "attempt";
    /** A member that there was not. */
    private static final String ADD = "add";
    /** What a process may need until it serves, beside others that start, on a busy machine. */
    static final long STARTING_NANOS = Duration.ofSeconds(15).toNanos();
    /** Within which a majority that is up and connected has a leader again and serves. */
    static final long SERVING_NANOS = Duration.ofSeconds(3).toNanos();
    /** Beyond that there are too many majorities to look at. */
    private static final int MOST_NODES = 16;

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
        if (nodes.size() > MOST_NODES) {
            return Health.HAMPERED;
        }
        int[] reach = reach(nodes, inForce);
        int up = up(nodes, inForce);
        int majority = nodes.size() / 2 + 1;
        boolean left = false;
        for (int set = 1; set < 1 << nodes.size() && !left; set++) {
            left = Integer.bitCount(set) == majority && (set & ~up) == 0 && isConnected(set, reach);
        }
        if (!left) {
            return Health.LOST;
        }
        // The nodes may depend on a service, such as a coordinator.
        Predicate<FaultTimeline.Span> known = span -> (DOWN.contains(verb(span)) || Fault.cutsLinks(span.fault()))
                && Services.in(span.fault()).isEmpty();
        return inForce.stream().allMatch(known) ? Health.HEALTHY : Health.HAMPERED;
    }

    /** The longest times between two moments in which there was a healthy majority throughout. */
    static List<Stretch> stretches(List<String> nodes, List<FaultTimeline.Span> log, long from, long to) {
        List<FaultTimeline.Span> faults =
                log.stream().map(MajorityHealth::asAbsence).toList();
        List<Stretch> stretches = new ArrayList<>();
        long begun = -1;
        for (long moment : moments(faults, from, to)) {
            boolean healthy = moment < to && during(nodes, inForce(faults, moment)) == Health.HEALTHY;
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

    /** Whether it brings a member that there was not. */
    static boolean isAddition(String fault) {
        return verb(fault).equals(ADD);
    }

    /** Whether processes start when this fault is healed. */
    static boolean isStart(String fault) {
        return ENDED.contains(verb(fault));
    }

    /**
     * The same fault until the nodes that it has taken away must be there again. Who is added was not there before, and has
     * joined when that is logged.
     */
    private static FaultTimeline.Span asAbsence(FaultTimeline.Span fault) {
        if (isAddition(fault.fault())) {
            return new FaultTimeline.Span(fault.id(), "stop", 0, fault.fromNanos(), List.of(), fault.nodes());
        }
        boolean starts = isStart(fault.fault()) && fault.toNanos() < Long.MAX_VALUE - STARTING_NANOS;
        return new FaultTimeline.Span(
                fault.id(),
                fault.fault(),
                fault.fromNanos(),
                fault.toNanos() + (starts ? STARTING_NANOS : 0),
                fault.links(),
                fault.nodes());
    }

    /** The first word of a fault. */
    static String verb(FaultTimeline.Span span) {
        return verb(span.fault());
    }

    private static String verb(String fault) {
        int end = fault.indexOf(' ');
        return end < 0 ? fault : fault.substring(0, end);
    }

    private static int up(List<String> nodes, List<FaultTimeline.Span> inForce) {
        int up = (1 << nodes.size()) - 1;
        for (FaultTimeline.Span span : inForce) {
            if (DOWN.contains(verb(span))) {
                for (String node : span.nodes()) {
                    up &= nodes.contains(node) ? ~(1 << nodes.indexOf(node)) : ~0;
                }
            }
        }
        return up;
    }

    /** For each node the set of those with which it can talk in both directions, itself included. */
    private static int[] reach(List<String> nodes, List<FaultTimeline.Span> inForce) {
        int[] reach = new int[nodes.size()];
        Arrays.fill(reach, (1 << nodes.size()) - 1);
        for (FaultTimeline.Span span : inForce) {
            if (Fault.cutsLinks(span.fault())) {
                for (String link : span.links()) {
                    Link parsed = Link.parse(link);
                    int from = nodes.indexOf(parsed.from());
                    int to = nodes.indexOf(parsed.to());
                    if (from >= 0 && to >= 0) {
                        reach[from] &= ~(1 << to);
                        reach[to] &= ~(1 << from);
                    }
                }
            }
        }
        return reach;
    }

    private static boolean isConnected(int set, int[] reach) {
        for (int node = 0; node < reach.length; node++) {
            if ((set & 1 << node) != 0 && (set & ~reach[node]) != 0) {
                return false;
            }
        }
        return true;
    }
}
