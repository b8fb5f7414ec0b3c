package dev.minos.scenario.internal.judge.service;

import dev.minos.fault.internal.language.Impact;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.record.timeline.FaultPeriod;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.scenario.internal.record.timeline.Topology;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides from the faults when a cluster owed service: a majority of nodes that are up and connected can make progress,
 * whatever happens to the others. The {@code nodes} of each method are the voters.
 */
public final class MajorityHealth {
    /** The time that a process may need until it serves, while others start on a busy machine. */
    public static final long STARTING_NANOS = Duration.ofSeconds(15).toNanos();

    /** The time within which a majority that is up and connected has a leader again and serves. */
    public static final long SERVING_NANOS = Duration.ofSeconds(3).toNanos();

    private MajorityHealth() {}

    /** The state of a cluster at one moment. */
    enum Health {
        /** Some majority was up and connected, and nothing else was wrong. */
        HEALTHY,
        /** A majority remained, but a fault of unknown effect was active, such as a slow link or the removal of a member. */
        HAMPERED,
        /** No majority was up and connected. */
        LOST
    }

    /** Returns the health of the cluster while all these faults are active. */
    static Health during(List<String> nodes, List<FaultSpan> active) {
        return during(nodes, nodes.size() / 2 + 1, active);
    }

    private static Health during(List<String> nodes, int quorum, List<FaultSpan> active) {
        if (!Topology.of(nodes, active).hasQuorum(quorum)) {
            return Health.LOST;
        }
        // The nodes may depend on a service, such as a coordinator. A stalled link blocks its senders for an unknown
        // time.
        Predicate<FaultSpan> isKnown =
                span -> (span.impact().stopsNodes() || span.impact() == Impact.CUTS_LINKS) && !span.hitsAService();
        return active.stream().allMatch(isKnown) ? Health.HEALTHY : Health.HAMPERED;
    }

    /** Returns the longest intervals between two moments in which a majority was healthy throughout. */
    static List<Interval> stretches(List<String> nodes, List<FaultSpan> faults, long from, long to) {
        return stretches(nodes, nodes.size() / 2 + 1, faults, from, to);
    }

    /** Returns the longest intervals between two moments in which {@code quorum} nodes were healthy throughout. */
    static List<Interval> stretches(List<String> nodes, int quorum, List<FaultSpan> faults, long from, long to) {
        Deque<Interval> stretches = new ArrayDeque<>();
        for (FaultPeriod period :
                FaultPeriod.of(faults.stream().map(MajorityHealth::asAbsence).toList(), new Interval(from, to))) {
            if (during(nodes, quorum, period.active()) == Health.HEALTHY) {
                Interval time = period.time();
                boolean continues = !stretches.isEmpty() && stretches.getLast().toNanos() == time.fromNanos();
                stretches.add(continues ? stretches.removeLast().until(time.toNanos()) : time);
            }
        }
        return List.copyOf(stretches);
    }

    /** Returns whether a majority remained between these moments, and whether it had the time to elect a leader and serve. */
    static Window.Left left(List<String> nodes, List<FaultSpan> faults, long from, long to) {
        if (stretches(nodes, faults, from, to).stream().anyMatch(stretch -> stretch.nanos() >= SERVING_NANOS)) {
            return Window.Left.A_SERVING_MAJORITY;
        }
        boolean isLost = from < to
                && FaultPeriod.of(faults, new Interval(from, to)).stream()
                        .allMatch(period -> during(nodes, period.active()) == Health.LOST);
        return isLost ? Window.Left.NO_MAJORITY : Window.Left.A_MAJORITY;
    }

    /**
     * Extends a fault until the nodes that it has taken away must have started. A member that joins counts as absent
     * until it joins.
     */
    private static FaultSpan asAbsence(FaultSpan fault) {
        if (fault.impact() == Impact.ADDS_MEMBER) {
            return fault.actingAs(Impact.ENDS).during(new Interval(0, fault.fromNanos()));
        }
        boolean starts = fault.impact().mayStartNodesOnHealing() && fault.toNanos() < Interval.OPEN - STARTING_NANOS;
        return starts ? fault.until(fault.toNanos() + STARTING_NANOS) : fault;
    }
}
