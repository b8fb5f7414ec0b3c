package dev.minos.scenario.internal.explain;

import dev.minos.fault.FaultLog;
import dev.minos.fault.internal.language.Impact;
import dev.minos.history.Operation;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.verdict.DiskFaults;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.scenario.internal.record.timeline.Timeline;
import dev.minos.scenario.internal.record.timeline.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells what a run's timeline says about its faults and its nodes. */
record ClusterLines(Timeline timeline) {
    private static final long SLOW_INJECTION_NANOS = 50_000_000;

    /** Returns which nodes last reported that they lead, and which faults are active at this moment. */
    String state(long nanos) {
        String leaders = timeline.statusesAt(nanos).values().stream()
                .filter(status -> status.leads() && !isDown(status.node(), nanos) && !hasExited(status, nanos))
                .map(status -> status.node() + " leads" + inTerm(status.term()) + "; ")
                .collect(Collectors.joining());
        List<String> faults =
                timeline.activeAt(nanos).stream().map(FaultSpan::fault).toList();
        return leaders + (faults.isEmpty() ? "no fault is active" : "active: " + String.join("; ", faults));
    }

    /**
     * Returns the faults, the crashes and the changes of the nodes, in their order.
     *
     * @param write the acknowledged write that the failure concerns; null if there is none
     */
    List<Line> events(@Nullable Operation write) {
        List<Line> lines = new ArrayList<>();
        for (FaultSpan fault : timeline.faults()) {
            if (fault.tookEffect()) {
                lines.add(new Line(fault.fromNanos(), DiskFaults.text(fault) + completion(fault)));
            }
            if (fault.wasActive()
                    && fault.log().phase() == FaultLog.Phase.HEALED
                    && fault.impact() != Impact.RESTARTS) {
                lines.add(new Line(fault.certain().toNanos(), "end of " + fault.fault()));
            }
        }
        timeline.crashes()
                .forEach(crash ->
                        lines.add(new Line(crash.nanos(), crash.node() + " exits with code " + crash.exitCode())));
        timeline.events().events().stream()
                .filter(RunEvents.Event::isReceipt)
                .forEach(event -> lines.add(new Line(event.fromNanos(), event.node() + " receives a snapshot")));
        addStatuses(lines, write);
        lines.sort(Comparator.comparingLong(Line::nanos));
        return lines;
    }

    /** Returns a clause if the injection took long, because its effect may then follow the next lines. */
    private static String completion(FaultSpan fault) {
        long nanos = fault.certain().fromNanos();
        return nanos - fault.fromNanos() < SLOW_INJECTION_NANOS ? "" : "; in effect by " + new Line(nanos, "").time();
    }

    private boolean isDown(String node, long nanos) {
        return timeline.topologyDuring(nanos, nanos).isDown(node);
    }

    private boolean hasExited(StatusSample since, long nanos) {
        return timeline.crashes().stream()
                .anyMatch(exit ->
                        exit.node().equals(since.node()) && since.nanos() < exit.nanos() && exit.nanos() < nanos);
    }

    private void addStatuses(List<Line> lines, @Nullable Operation write) {
        Map<String, StatusSample> latest = new HashMap<>();
        Map<String, StatusSample> reported = new HashMap<>();
        for (StatusSample status : timeline.statuses()) {
            // A sample has the time of its request, which a paused node answers only later.
            if (status.error() == null && isDown(status.node(), status.nanos())) {
                continue;
            }
            StatusSample before = latest.put(status.node(), status);
            if (status.leads() && (before == null || !before.leads() || before.term() != status.term())) {
                lines.add(new Line(
                        status.nanos(), status.node() + " leads" + inTerm(status.term()) + absence(status, write)));
            }
            // The reports around a restart show what the node has kept.
            StatusSample earlier = status.error() == null ? reported.put(status.node(), status) : null;
            if (earlier != null
                    && earlier.term() + earlier.commit() > 0
                    && !NodeRow.status(earlier, "").equals(NodeRow.status(status, ""))
                    && (!earlier.equals(before) || status.term() < earlier.term())) {
                lines.add(new Line(
                        status.nanos(),
                        status.node() + ": " + NodeRow.status(status, "")
                                + (status.term() == 0 && earlier.term() > 0 ? ", term 0" : "") + "; at "
                                + new Line(earlier.nanos(), "").time() + " it had reported: "
                                + NodeRow.status(earlier, "")));
            }
        }
    }

    /** Returns a clause if a new leader was away throughout the write. */
    private String absence(StatusSample leader, @Nullable Operation write) {
        String writer = write == null ? null : write.node();
        if (write == null
                || writer == null
                || writer.equals(leader.node())
                || leader.nanos() < write.completedNanos()) {
            return "";
        }
        Topology then = timeline.topologyDuring(write.invokedNanos(), write.completedNanos());
        String where =
                then.isDown(leader.node()) ? "down" : then.isCut(writer, leader.node()) ? "cut off from " + writer : "";
        return where.isEmpty() ? "" : "; it was " + where + " during #" + write.index();
    }

    static String inTerm(long term) {
        return term > 0 ? " in term " + term : "";
    }
}
