package dev.minos.scenario.internal.explain;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.scenario.internal.record.timeline.Timeline;
import dev.minos.system.ReadMode;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells of one operation, with what the timeline proves about its node while it was in progress.
 *
 * @param usualMode the read mode that goes without saying
 */
record OperationLines(Timeline timeline, String usualMode) {
    static OperationLines of(RecordedRun run) throws IOException {
        String strongest = run.info().systemModes().stream()
                .map(ReadMode::name)
                .findFirst()
                .orElse("");
        return new OperationLines(run.timeline(), strongest);
    }

    /** Returns the line of an operation, at its completion or, if it is indeterminate, at its invocation. */
    Line of(Operation operation, String remark) {
        String node = Objects.requireNonNullElse(operation.node(), "a node");
        String subject = node + (leads(node, operation) ? ", the leader, " : " ");
        if (operation.outcome() == Outcome.INFO) {
            return new Line(
                    operation.invokedNanos(), subject + "is sent " + what(operation) + ", whose outcome stays unknown");
        }
        boolean lacksMajority = operation.outcome() == Outcome.OK
                && timeline.topologyDuring(operation.invokedNanos(), operation.completedNanos())
                        .withoutMajority()
                        .contains(node);
        return new Line(
                operation.completedNanos(),
                subject + response(operation) + (lacksMajority ? ", although it reaches no majority" : "") + remark);
    }

    private String response(Operation operation) {
        if (operation.outcome() == Outcome.FAIL) {
            return "rejects " + what(operation)
                    + (operation.error() == null ? "" : " (" + Phrases.shortened(operation.error()) + ")");
        }
        if (operation.f().equals(Operation.READ) && operation.key() != null) {
            boolean isUsual = operation.mode() == null || operation.mode().equals(usualMode);
            return "returns " + value(operation.result()) + " for " + Phrases.key(operation.key())
                    + (isUsual ? "" : " in the mode '" + operation.mode() + "'");
        }
        String fsyncs = isChange(operation) ? fsyncs(operation) : "";
        return operation.result() == null
                ? "acknowledges " + what(operation) + fsyncs
                : "returns " + value(operation.result()) + " to " + what(operation) + fsyncs;
    }

    static boolean isRead(Operation operation) {
        return operation.f().equals(Operation.READ)
                || TrafficKinds.isReadOnlyTransaction(operation.f(), operation.argument());
    }

    static boolean isChange(Operation operation) {
        return operation.outcome() == Outcome.OK && !isRead(operation);
    }

    static String what(Operation operation) {
        String key = operation.key() == null ? "" : Phrases.key(operation.key());
        return switch (key.isEmpty() ? "" : operation.f()) {
            case Operation.WRITE -> key + " = " + value(operation.argument());
            case "append" -> key + " += " + value(operation.argument());
            case Operation.CAS ->
                key + " = " + value(operation.argument()) + " in place of " + value(operation.expected());
            default ->
                "the " + operation.f() + (key.isEmpty() ? "" : " of " + key)
                        + (operation.argument() == null ? "" : " with " + value(operation.argument()));
        };
    }

    private static String value(@Nullable Object value) {
        return value == null ? "no value" : Phrases.shortened(Phrases.value(value));
    }

    /** Returns whether the node said that it leads, both before the operation and after it. */
    private boolean leads(String node, Operation operation) {
        StatusSample before = timeline.statusesAt(operation.invokedNanos()).get(node);
        Optional<StatusSample> after = timeline.statuses().stream()
                .filter(status -> status.node().equals(node) && status.nanos() >= operation.completedNanos())
                .findFirst();
        return before != null
                && before.leads()
                && after.filter(status -> status.error() == null && !status.leads())
                        .isEmpty();
    }

    /** Returns a clause if the disks were observed, and no majority of them had an fsync during the operation. */
    private String fsyncs(Operation change) {
        List<String> synced = timeline.syncedDuring(change.invokedNanos(), change.completedNanos());
        if (synced == null || 2 * synced.size() > timeline.nodes().size()) {
            return "";
        }
        return synced.isEmpty() ? " without any fsync" : " after an fsync on only " + FaultWords.list(synced);
    }
}
