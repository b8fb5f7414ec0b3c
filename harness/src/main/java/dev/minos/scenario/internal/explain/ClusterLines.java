package dev.minos.scenario.internal.explain;

import dev.minos.fault.FaultLog;
import dev.minos.history.Operation;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.scenario.internal.record.timeline.Timeline;
import dev.minos.scenario.internal.record.timeline.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Selects the faults and the changes of the nodes that belong to a symptom. */
record ClusterLines(Timeline timeline, Symptom symptom) {
    /** The order in which events get the room of a story. */
    private enum Rank {
        FAULT,
        /** A fact that a correct store should not show, such as a term that a restart has lowered. */
        CLUE,
        CONTEXT
    }

    /** @param begins the fault that the line begins; null for other events */
    record Event(Line line, Rank rank, @Nullable FaultSpan begins) {}

    /** Returns up to so many events, from the first of the symptom's faults to its last line. */
    List<Event> events(int room) {
        // One line is left for what the faults have caused.
        List<FaultSpan> faults = faults().stream().limit(room - 1).toList();
        long fromNanos = faults.stream().mapToLong(FaultSpan::fromNanos).reduce(symptom.fromNanos(), Math::min);
        List<Event> events = new ArrayList<>();
        faults.forEach(fault -> addFault(events, fault));
        addExitsAndSnapshots(events);
        addStatuses(events);
        return events.stream()
                .filter(event -> fromNanos <= event.line.nanos() && event.line.nanos() <= symptom.toNanos())
                .sorted(Comparator.comparing(Event::rank).thenComparingLong(event -> distance(event.line.nanos())))
                .limit(room)
                .toList();
    }

    /** Returns the faults that overlap the symptom, the likeliest to matter first, or else the last one before it. */
    private List<FaultSpan> faults() {
        List<FaultSpan> begun = timeline.faults().stream()
                .filter(fault -> fault.tookEffect() && fault.fromNanos() <= symptom.toNanos())
                .toList();
        Set<String> seen = new HashSet<>();
        List<FaultSpan> overlapping = begun.stream()
                .filter(fault -> fault.toNanos() >= symptom.fromNanos())
                .sorted(Comparator.comparing(FaultWords.Family::of)
                        .thenComparingLong(fault -> distance(fault.fromNanos())))
                .filter(fault -> seen.add(fault.fault()))
                .toList();
        return overlapping.isEmpty()
                ? begun.stream().max(Comparator.comparingLong(FaultSpan::toNanos)).stream()
                        .toList()
                : overlapping;
    }

    private long distance(long nanos) {
        return symptom.lines().stream()
                .mapToLong(line -> Math.abs(line.nanos() - nanos))
                .min()
                .orElse(-nanos);
    }

    private void addFault(List<Event> events, FaultSpan fault) {
        events.add(new Event(
                new Line(fault.fromNanos(), FaultWords.beginning(fault, timeline.nodes())), Rank.FAULT, fault));
        if (fault.log().phase() == FaultLog.Phase.HEALED
                && !FaultWords.end(fault).isEmpty()) {
            // Without its end, a fault would seem to last until the symptom.
            events.add(new Event(new Line(fault.certain().toNanos(), FaultWords.end(fault)), Rank.CLUE, null));
        }
    }

    private void addExitsAndSnapshots(List<Event> events) {
        timeline.crashes().stream()
                .map(crash -> new Line(crash.nanos(), crash.node() + " exits with code " + crash.exitCode()))
                .filter(exit -> symptom.lines().stream().noneMatch(own -> own.nanos() == exit.nanos()))
                .forEach(exit -> events.add(new Event(exit, Rank.CLUE, null)));
        timeline.events().events().stream()
                .filter(event -> event.isReceipt() && symptom.involves(event.node()))
                .forEach(event -> events.add(new Event(
                        new Line(event.fromNanos(), event.node() + " receives a snapshot"), Rank.CLUE, null)));
    }

    private void addStatuses(List<Event> events) {
        Map<String, StatusSample> reported = new HashMap<>();
        String leader = "";
        for (StatusSample status : timeline.statuses()) {
            // A sample has the time of its request, which a paused node answers only later.
            if (status.error() != null
                    || timeline.topologyDuring(status.nanos(), status.nanos()).isDown(status.node())) {
                continue;
            }
            StatusSample earlier = reported.put(status.node(), status);
            boolean isElected =
                    status.leads() && (earlier == null || !earlier.leads() || earlier.term() != status.term());
            if (isElected && !status.node().equals(leader)) {
                leader = status.node();
                addLeader(events, status);
            }
            if (earlier != null && status.term() < earlier.term()) {
                String text = status.node() + " reports term " + status.term() + ", after term " + earlier.term();
                events.add(new Event(new Line(status.nanos(), text), Rank.CLUE, null));
            }
        }
    }

    private void addLeader(List<Event> events, StatusSample leader) {
        String absence = symptom.write().map(write -> absence(leader, write)).orElse("");
        Line line = new Line(
                leader.nanos(),
                leader.node() + " reports that it leads" + (leader.term() > 0 ? " in term " + leader.term() : "")
                        + absence);
        if (!absence.isEmpty()) {
            events.add(new Event(line, Rank.CLUE, null));
        } else if (symptom.involves(leader.node())) {
            events.add(new Event(line, Rank.CONTEXT, null));
        }
    }

    /** Returns a clause if a new leader was away throughout the write. */
    private String absence(StatusSample leader, Operation write) {
        String writer = write.node();
        if (writer == null || writer.equals(leader.node()) || leader.nanos() < write.completedNanos()) {
            return "";
        }
        Topology then = timeline.topologyDuring(write.invokedNanos(), write.completedNanos());
        if (then.isDown(leader.node())) {
            return "; it was not running during that write";
        }
        return then.isCut(writer, leader.node()) ? "; it was cut off from " + writer + " during that write" : "";
    }
}
