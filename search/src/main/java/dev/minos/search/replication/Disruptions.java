package dev.minos.search.replication;

import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.record.timeline.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults and the changes of the leader in one run, from which {@link Situation}s are recognized. */
public record Disruptions(List<Disruption> disruptions, List<RunEvents.Event> events) {
    /** Reads the disruptions of a run. A run without faults or without the leader's status has none. */
    public static Disruptions of(RunResult run, Timeline timeline) {
        long firstNanos =
                timeline.faults().stream().mapToLong(FaultSpan::fromNanos).min().orElse(0);
        Set<Integer> served = run.windows().stream()
                .filter(window ->
                        Stream.ofNullable(window.traffic().get(Workload.WRITE)).anyMatch(writes -> writes.oks() > 0))
                .map(Window::id)
                .collect(Collectors.toSet());
        return of(
                timeline.nodes(),
                timeline.leaderAt(firstNanos - 1).orElse(""),
                timeline.faults(),
                served,
                timeline.events().events());
    }

    /** @param served the ids of the faults under which a write was acknowledged */
    static Disruptions of(
            List<String> nodes,
            String firstLeader,
            List<FaultSpan> faults,
            Set<Integer> served,
            List<RunEvents.Event> events) {
        Disruptions bare = new Disruptions(List.of(), events);
        List<Disruption> disruptions = new ArrayList<>();
        for (FaultSpan fault : faults) {
            Impact impact = fault.impact();
            if (nodes.size() >= 3 && fault.wasActive() && (impact.stopsNodes() || impact.silencesLinks())) {
                String leader =
                        bare.elected(Long.MIN_VALUE, fault.fromNanos()).reduce(firstLeader, (old, next) -> next);
                List<String> successors = bare.elected(fault.fromNanos(), fault.toNanos())
                        .filter(node -> !node.equals(leader))
                        .toList();
                disruptions.add(
                        new Disruption(fault, fault.alone(nodes), leader, successors, served.contains(fault.id())));
            }
        }
        return new Disruptions(disruptions, events);
    }

    /** Returns the names of the situations that the run has reached. */
    public List<String> reached() {
        return Stream.of(Situation.values())
                .filter(one -> one.isIn(this))
                .map(Situation::text)
                .toList();
    }

    Stream<RunEvents.Event> events(Trigger.Event kind) {
        return events.stream().filter(event -> event.kind().equals(kind.text()));
    }

    /** Returns the nodes that became the leader between two moments, in order. */
    Stream<String> elected(long fromNanos, long toNanos) {
        return events(Trigger.Event.NEW_LEADER)
                .filter(event -> fromNanos <= event.fromNanos() && event.fromNanos() < toNanos)
                .map(RunEvents.Event::node);
    }

    boolean any(Predicate<Disruption> test) {
        return disruptions.stream().anyMatch(test);
    }

    /** Returns whether some fault, paired with a later one that struck while it was active, passes the test. */
    boolean anyOverlap(BiPredicate<Disruption, Disruption> test) {
        return any(first -> any(second -> second.interrupts(first) && test.test(first, second)));
    }

    /** Returns the moment at which a node that this fault has taken away returned, after any faults that took over from it. */
    long returnNanos(String node, Disruption from) {
        return disruptions.stream()
                .filter(next -> next.interrupts(from) && next.absent().contains(node))
                .mapToLong(next -> returnNanos(node, next))
                .reduce(from.fault().toNanos(), Math::max);
    }
}
