package dev.minos.search.replication;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.result.RunFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults and the changes of the leader in one run, from which {@link Situation}s are recognized. */
public record Timeline(List<Disruption> disruptions, List<RunEvents.Event> events) {
    /** A run without a leader's status or without faults has an empty timeline. */
    public static Timeline read(RunResult run, RunEvents events) throws IOException {
        RunDirectory directory = new RunDirectory(run.directory());
        List<FaultWindow> faults = FaultWindow.read(directory.faults(), Long.MAX_VALUE);
        long firstNanos =
                faults.stream().mapToLong(FaultWindow::fromNanos).min().orElse(0);
        Set<String> nodes = new TreeSet<>();
        List<String> leaders = new ArrayList<>(List.of(""));
        for (JsonNode status : RunFiles.lines(directory.status())) {
            nodes.add(status.path("node").asText());
            if (status.path("role").asText().equals("leader")
                    && status.path("time").asLong() < firstNanos) {
                leaders.add(status.path("node").asText());
            }
        }
        Set<Integer> served = run.windows().stream()
                .filter(window ->
                        Stream.ofNullable(window.traffic().get(Workload.WRITE)).anyMatch(writes -> writes.oks() > 0))
                .map(Window::id)
                .collect(Collectors.toSet());
        return of(List.copyOf(nodes), leaders.get(leaders.size() - 1), faults, served, events.events());
    }

    /** @param served the ids of the faults under which a write was acknowledged */
    static Timeline of(
            List<String> nodes,
            String firstLeader,
            List<FaultWindow> faults,
            Set<Integer> served,
            List<RunEvents.Event> events) {
        Timeline bare = new Timeline(List.of(), events);
        List<Disruption> disruptions = new ArrayList<>();
        for (FaultWindow fault : faults) {
            Impact impact = Impact.of(fault.fault());
            if (nodes.size() >= 3 && fault.inForce() && (impact.stopsNodes() || impact.silencesLinks())) {
                String leader =
                        bare.elected(Long.MIN_VALUE, fault.fromNanos()).reduce(firstLeader, (old, next) -> next);
                List<String> successors = bare.elected(fault.fromNanos(), fault.toNanos())
                        .filter(node -> !node.equals(leader))
                        .toList();
                disruptions.add(new Disruption(fault, nodes, leader, successors, served.contains(fault.id())));
            }
        }
        return new Timeline(disruptions, events);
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

    /** Tests each fault together with each later one that struck while it was active. */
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
