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
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what the testbed knows of the moment of an operation: which faults hit its node or that of the write which it missed, and
 * who led. A fault elsewhere is not named, since nothing ties it to the violation.
 */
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
        List<Operation> missed = others.stream()
                .filter(op -> !OperationText.reads(op) && op.outcome() == Outcome.OK)
                .filter(op -> violation.roleOf(op.index()).type() == Role.NEWER_STATE)
                .filter(op -> op.node() != null && !node.equals(op.node()))
                .toList();
        Optional<FaultWindow> fault = faultAt(node, read, missed);
        sentences.add(faultSentence(node, read, fault.orElse(null)));
        sentences.add(leaderSentence(node, read));
        sentences.add(writerSentence(missed, read, fault.orElse(null)));
        sentences.removeIf(String::isEmpty);
        return String.join(" ", sentences);
    }

    /** Of the faults that had hit the node or its link to a writer: an active one, else one during a missed write, else the last. */
    private Optional<FaultWindow> faultAt(String node, Operation read, List<Operation> missed) {
        long when = read.completedNanos();
        return faults.stream()
                .filter(f -> f.inForce() && f.fromNanos() <= when)
                .filter(f -> touches(f, node)
                        || missed.stream()
                                .anyMatch(write -> f.toNanos() > write.invokedNanos()
                                        && f.links().contains(write.node() + ">" + node)))
                .max(Comparator.comparing((FaultWindow f) -> f.covers(when))
                        .thenComparing(f -> f.covers(when) && (cuts(f, node) || f.hits(node)))
                        .thenComparing(f -> missed.stream().anyMatch(write -> f.covers(write.completedNanos())))
                        .thenComparingLong(FaultWindow::fromNanos));
    }

    /** A fault on links has every node at one of their ends, so it counts only for those that lose the most. */
    private boolean touches(FaultWindow fault, String node) {
        Map<String, Long> ends = fault.links().stream()
                .flatMap(link -> Stream.of(link.split(">", 2)))
                .collect(Collectors.groupingBy(end -> end, Collectors.counting()));
        return fault.hits(node)
                || cuts(fault, node)
                || (ends.containsKey(node) && ends.get(node).equals(Collections.max(ends.values())));
    }

    private String faultSentence(String node, Operation read, @Nullable FaultWindow fault) {
        String answered = (OperationText.reads(read) ? "The read" : "The operation") + " was served by " + node;
        long when = read.completedNanos();
        if (fault == null) {
            return answered
                    + (faults.stream().anyMatch(f -> f.tookEffect() && f.fromNanos() <= when)
                            ? "."
                            : "; no fault was active.");
        }
        if (!fault.covers(when)) {
            return answered + ", " + Formats.duration(when - fault.toNanos()) + " after " + name(fault)
                    + " was healed.";
        }
        String since = Formats.duration(when - fault.fromNanos());
        return cuts(fault, node)
                ? answered + ", which " + name(fault) + " had cut off from the majority " + since + " earlier."
                : answered + ", " + since + " after " + name(fault) + " took effect.";
    }

    private static String name(FaultWindow fault) {
        return "“" + Formats.visible(fault.fault(), 60) + "”";
    }

    /** Only the statuses tell how many nodes a majority is. */
    private boolean cuts(FaultWindow fault, String node) {
        return !tracks.isEmpty() && fault.cutsFromMajority(node, tracks.size());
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

    /** @param named the fault at the read's node; the writer's is named too only if that one was over before the write */
    private String writerSentence(List<Operation> missed, Operation read, @Nullable FaultWindow named) {
        if (missed.isEmpty()) {
            return "";
        }
        List<String> nodes = missed.stream()
                .map(op -> Formats.visible(String.valueOf(op.node()), 20))
                .distinct()
                .toList();
        Operation write = missed.get(0);
        String during = faults.stream()
                .filter(f -> nodes.size() == 1 && f.inForce() && touches(f, nodes.get(0)))
                .filter(f -> f.toNanos() > write.invokedNanos() && f.fromNanos() <= read.completedNanos())
                .min(Comparator.comparingLong(FaultWindow::fromNanos))
                .filter(f -> named == null || named.toNanos() < write.invokedNanos())
                .map(f -> f.fromNanos() > write.completedNanos()
                        ? ", " + Formats.duration(f.fromNanos() - write.completedNanos()) + " before " + name(f)
                                + " took effect"
                        : ", and overlapped " + name(f))
                .orElse("");
        return "The newer write had been acknowledged by " + Formats.list(nodes) + during + ".";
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
