package dev.minos.report.internal.anomaly;

import dev.minos.checker.Counterexample.Role;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.status.NodeSpan;
import dev.minos.scenario.internal.status.NodeTrack;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Says what the testbed knows of the moment of an operation: which faults hit its node, and who led. */
record FaultContext(List<FaultWindow> faults, List<NodeTrack> tracks) {
    private static final Set<Role> CULPRITS = Set.of(Role.STALE_OBSERVATION, Role.CULPRIT);

    /**
     * The operation that a counterexample turns on: the one whose role says so, else a read that was answered by a node that
     * was cut off or no longer led, else the last read. Other anomalies single out no operation.
     */
    Optional<Operation> culprit(List<Operation> operations, Violation violation) {
        if (!violation.isCounterexample()) {
            return Optional.empty();
        }
        return operations.stream()
                .filter(op -> CULPRITS.contains(violation.roleOf(op.index()).type()))
                .findFirst()
                .or(() -> operations.stream()
                        .filter(OperationText::reads)
                        .max(Comparator.comparing(this::isOutOfTouch).thenComparingInt(Operation::invoked)));
    }

    private boolean isOutOfTouch(Operation op) {
        String node = op.node();
        if (node == null || op.completedNanos() < 0) {
            return false;
        }
        long when = op.completedNanos();
        NodeSpan own = spanOf(node, when);
        Optional<NodeSpan> other = leaderBeside(node, when);
        return faults.stream().anyMatch(fault -> fault.covers(when) && cuts(fault, node))
                || (own != null && other.isPresent() && other.get().supersedes(own));
    }

    /** Sentences to follow the judge's own, or none where nothing is known. */
    String of(Operation read, List<Operation> others, Violation violation) {
        String node = read.node();
        if (node == null || read.completedNanos() < 0 || (faults.isEmpty() && tracks.isEmpty())) {
            return "";
        }
        List<String> sentences = new ArrayList<>();
        sentences.add(faultSentence(node, read));
        sentences.add(leaderSentence(node, read));
        sentences.add(writerSentence(node, others, violation));
        sentences.removeIf(String::isEmpty);
        return String.join(" ", sentences);
    }

    private String faultSentence(String node, Operation read) {
        String answered = (OperationText.reads(read) ? "The read" : "The operation") + " was served by " + node;
        long when = read.completedNanos();
        Optional<FaultWindow> force = faults.stream()
                .filter(f -> f.covers(when))
                .max(Comparator.comparing((FaultWindow f) -> cuts(f, node) || f.hits(node))
                        .thenComparingLong(FaultWindow::fromNanos));
        if (force.isEmpty()) {
            return answered + lately(when) + ".";
        }
        FaultWindow fault = force.get();
        String since = Formats.duration(when - fault.fromNanos());
        String name = "“" + Formats.visible(fault.fault(), 60) + "”";
        return cuts(fault, node)
                ? answered + ", which " + name + " had cut off from the majority " + since + " earlier."
                : answered + ", " + since + " after " + name + " took effect.";
    }

    private boolean cuts(FaultWindow fault, String node) {
        return fault.cutsFromMajority(node, tracks.size());
    }

    private String lately(long when) {
        return faults.stream()
                .filter(f -> f.inForce() && f.toNanos() <= when)
                .max(Comparator.comparingLong(FaultWindow::toNanos))
                .map(f -> ", " + Formats.duration(when - f.toNanos()) + " after “" + Formats.visible(f.fault(), 60)
                        + "” was healed")
                .orElse("; no fault was active");
    }

    private String leaderSentence(String node, Operation read) {
        long when = read.completedNanos();
        @Nullable NodeSpan own = spanOf(node, when);
        Optional<NodeSpan> other = leaderBeside(node, when);
        if (own != null
                && own.leads()
                && own.fromNanos() <= read.invokedNanos()
                && other.isPresent()
                && other.get().supersedes(own)) {
            return node + " still believed it was the leader" + own.termAfter(" of term ") + ", while "
                    + other.get().node() + " had been the leader" + other.get().termAfter(" of term ") + " for "
                    + Formats.duration(when - other.get().fromNanos()) + ".";
        }
        return Formats.visible(NodeTrack.during(tracks, read), 400);
    }

    /** Of the other nodes the one that took itself for the leader of the highest term. */
    private Optional<NodeSpan> leaderBeside(String node, long when) {
        return tracks.stream()
                .filter(track -> !track.node().equals(node))
                .map(track -> track.at(when))
                .filter(span -> span != null && span.leads())
                .max(Comparator.comparingLong(span -> span == null ? -1 : span.term()));
    }

    private static String writerSentence(String node, List<Operation> others, Violation violation) {
        List<String> nodes = others.stream()
                .filter(op -> !OperationText.reads(op) && op.outcome() == Outcome.OK)
                .filter(op -> violation.roleOf(op.index()).type() == Role.NEWER_STATE)
                .filter(op -> op.node() != null && !node.equals(op.node()))
                .map(op -> Formats.visible(String.valueOf(op.node()), 20))
                .distinct()
                .toList();
        return nodes.isEmpty() ? "" : "The newer write had been acknowledged by " + Formats.list(nodes) + ".";
    }

    private @Nullable NodeSpan spanOf(String node, long when) {
        return tracks.stream()
                .filter(track -> track.node().equals(node))
                .map(track -> track.at(when))
                .filter(span -> span != null)
                .findFirst()
                .orElse(null);
    }
}
