package dev.minos.report.internal.anomaly;

import dev.minos.checker.Counterexample.Role;
import dev.minos.fault.internal.language.Impact;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.NodeSpan;
import dev.minos.scenario.internal.record.timeline.NodeTrack;
import dev.minos.scenario.internal.record.timeline.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what the testbed knows of the moment of an operation: which faults hit its node or that of the write which it missed, and
 * who led. A fault elsewhere is named only beside one of those, if it could explain the violation equally well.
 */
record FaultContext(List<FaultSpan> faults, List<NodeTrack> tracks) {
    private static final Set<Role> CULPRITS = Set.of(Role.STALE_OBSERVATION, Role.CULPRIT);
    private static final int MOST_NAMED = 4;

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
        return Topology.of(
                                nodes(),
                                faults.stream()
                                        .filter(fault -> fault.covers(when))
                                        .toList())
                        .isCutOff(node)
                || (own != null && other.isPresent() && other.get().supersedes(own));
    }

    /** Sentences to follow the judge's own, or none where nothing is known. */
    String of(Operation read, List<Operation> others, Violation violation) {
        String node = read.node();
        if (node == null || read.completedNanos() < 0 || (faults.isEmpty() && tracks.isEmpty())) {
            return "";
        }
        List<String> sentences = new ArrayList<>();
        List<Operation> newer = others.stream()
                .filter(op -> !OperationText.reads(op) && op.outcome() == Outcome.OK)
                .filter(op -> violation.roleOf(op.index()).type() == Role.NEWER_STATE)
                .toList();
        List<Operation> missed = newer.stream()
                .filter(op -> op.node() != null && !node.equals(op.node()))
                .toList();
        FaultSpan fault = faultAt(node, read, missed).orElse(null);
        FaultSpan ofWriter = faultAtWriter(missed, read, fault).orElse(null);
        List<FaultSpan> equals = equallyLikely(
                Stream.of(fault, ofWriter).filter(Objects::nonNull).toList(), read, newer);
        boolean isClear = equals.isEmpty();
        boolean isCutOff = fault != null && fault.covers(read.completedNanos()) && cuts(fault, node);
        sentences.add(faultSentence(node, read, isClear || isCutOff ? fault : null));
        sentences.add(leaderSentence(node, read));
        sentences.add(writerSentence(missed, isClear ? ofWriter : null));
        if (!isClear) {
            sentences.add("Several faults could explain it: "
                    + (equals.size() > MOST_NAMED
                            ? equals.size() + " from " + name(equals.get(0)) + " to "
                                    + name(equals.get(equals.size() - 1))
                            : Formats.list(
                                    equals.stream().map(FaultContext::name).toList()))
                    + ".");
        }
        sentences.removeIf(String::isEmpty);
        return String.join(" ", sentences);
    }

    /**
     * The suspects and their rivals, or nothing if they have none. A rival came between the write and the read. It must be able
     * to lose data, unless no suspect can and none was active at either operation.
     */
    private List<FaultSpan> equallyLikely(List<FaultSpan> suspects, Operation read, List<Operation> newer) {
        long when = read.completedNanos();
        long since = newer.stream()
                .mapToLong(Operation::invokedNanos)
                .min()
                .orElseGet(() ->
                        suspects.stream().mapToLong(FaultSpan::fromNanos).min().orElse(when));
        boolean standsOut = suspects.stream()
                .anyMatch(f -> mayLoseData(f)
                        || f.covers(when)
                        || newer.stream().anyMatch(write -> f.covers(write.completedNanos())));
        List<FaultSpan> all = faults.stream()
                .filter(f -> suspects.contains(f)
                        || (f.tookEffect()
                                && f.toNanos() > since
                                && f.fromNanos() <= when
                                && (!standsOut || mayLoseData(f))))
                .toList();
        return suspects.isEmpty() || suspects.containsAll(all) ? List.of() : all;
    }

    private static boolean mayLoseData(FaultSpan fault) {
        return fault.impact() != Impact.PAUSES && !fault.impact().isOnLinks();
    }

    /** Of the faults that had hit the node or its link to a writer: an active one, else one during a missed write, else the last. */
    private Optional<FaultSpan> faultAt(String node, Operation read, List<Operation> missed) {
        long when = read.completedNanos();
        return faults.stream()
                .filter(f -> f.wasActive() && f.fromNanos() <= when)
                .filter(f -> touches(f, node)
                        || missed.stream()
                                .anyMatch(write -> f.toNanos() > write.invokedNanos()
                                        && f.links().stream()
                                                .anyMatch(link -> link.from().equals(write.node())
                                                        && link.to().equals(node))))
                .max(Comparator.comparing((FaultSpan f) -> f.covers(when))
                        .thenComparing(f -> f.covers(when)
                                && (cuts(f, node)
                                        || (f.links().isEmpty() && f.nodes().contains(node))))
                        .thenComparing(f -> missed.stream().anyMatch(write -> f.covers(write.completedNanos())))
                        .thenComparingLong(FaultSpan::fromNanos));
    }

    private boolean touches(FaultSpan fault, String node) {
        return fault.targets(nodes()).contains(node);
    }

    private String faultSentence(String node, Operation read, @Nullable FaultSpan fault) {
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

    private static String name(FaultSpan fault) {
        return "“" + Formats.visible(fault.fault(), 60) + "”";
    }

    private boolean cuts(FaultSpan fault, String node) {
        return fault.alone(nodes()).isCutOff(node);
    }

    private List<String> nodes() {
        return tracks.stream().map(NodeTrack::node).toList();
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
    private Optional<FaultSpan> faultAtWriter(List<Operation> missed, Operation read, @Nullable FaultSpan named) {
        if (missed.stream().map(Operation::node).distinct().count() != 1) {
            return Optional.empty();
        }
        Operation write = missed.get(0);
        return faults.stream()
                .filter(f -> f.wasActive() && touches(f, String.valueOf(write.node())))
                .filter(f -> f.toNanos() > write.invokedNanos() && f.fromNanos() <= read.completedNanos())
                .min(Comparator.comparingLong(FaultSpan::fromNanos))
                .filter(f -> named == null || named.toNanos() < write.invokedNanos());
    }

    private static String writerSentence(List<Operation> missed, @Nullable FaultSpan fault) {
        if (missed.isEmpty()) {
            return "";
        }
        List<String> nodes = missed.stream()
                .map(op -> Formats.visible(String.valueOf(op.node()), 20))
                .distinct()
                .toList();
        Operation write = missed.get(0);
        String during = Optional.ofNullable(fault)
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
