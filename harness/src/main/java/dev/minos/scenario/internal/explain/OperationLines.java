package dev.minos.scenario.internal.explain;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.record.timeline.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tells of one operation, with what the timeline proves about its node while it was in progress. */
record OperationLines(Timeline timeline) {
    /**
     * Returns the line of an operation. An indeterminate operation is told at its invocation, and any other at its
     * completion.
     */
    Line of(Operation operation, String remark) {
        String node = Objects.requireNonNullElse(operation.node(), "a node");
        String what = "#" + operation.index() + ", " + what(operation);
        if (operation.outcome() == Outcome.INFO) {
            return new Line(
                    operation.invokedNanos(),
                    node + " gets " + what + ", which stays indeterminate" + error(operation) + remark);
        }
        String took = " after " + Phrases.duration(operation.completedNanos() - operation.invokedNanos());
        boolean isChange = operation.outcome() == Outcome.OK && !isRead(operation);
        String text;
        if (operation.outcome() == Outcome.FAIL) {
            text = node + " rejects " + what + "," + took + error(operation);
        } else if (operation.result() == null && isChange) {
            text = node + " acknowledges " + what + "," + took;
        } else {
            text = node + " returns " + value(operation.result()) + " to " + what + "," + took;
        }
        return new Line(
                operation.completedNanos(),
                text + remark + circumstances(node, operation) + (isChange ? fsyncs(operation) : ""));
    }

    static boolean isRead(Operation operation) {
        return operation.f().equals(Operation.READ)
                || TrafficKinds.isReadOnlyTransaction(operation.f(), operation.argument());
    }

    private static String what(Operation operation) {
        String from = operation.f().equals(Operation.CAS) ? " from " + value(operation.expected()) + " to" : "";
        return "the " + (operation.mode() == null ? "" : operation.mode() + " ") + operation.f()
                + (operation.key() == null ? "" : " of " + Phrases.key(operation.key()))
                + (operation.argument() == null
                        ? ""
                        : (from.isEmpty() ? " with" : from) + " " + value(operation.argument()));
    }

    static String value(@Nullable Object value) {
        return value == null ? "no value" : Phrases.shortened(Phrases.value(value));
    }

    private static String error(Operation operation) {
        return operation.error() == null ? "" : " (" + Phrases.shortened(operation.error()) + ")";
    }

    /** Returns the role that the node reported around the operation, and whether it certainly lacked a majority. */
    private String circumstances(String node, Operation operation) {
        List<String> facts = new ArrayList<>();
        if (timeline.topologyDuring(operation.invokedNanos(), operation.completedNanos())
                .withoutMajority()
                .contains(node)) {
            facts.add("reaches no majority");
        }
        timeline.tracks().stream()
                .filter(track -> track.node().equals(node))
                .map(track -> track.during(operation.invokedNanos(), operation.completedNanos()))
                .filter(roles -> !roles.isEmpty())
                .forEach(roles -> facts.add("is " + roles));
        return facts.isEmpty() ? "" : "; " + node + " " + String.join(" and ", facts);
    }

    /** Returns a clause if the disks were observed, and no majority of them had an fsync during the operation. */
    private String fsyncs(Operation change) {
        List<String> synced = timeline.syncedDuring(change.invokedNanos(), change.completedNanos());
        if (synced == null || 2 * synced.size() > timeline.nodes().size()) {
            return "";
        }
        return "; " + (synced.isEmpty() ? "no node" : "only " + String.join(" and ", synced))
                + " had an fsync between its request and its response";
    }
}
