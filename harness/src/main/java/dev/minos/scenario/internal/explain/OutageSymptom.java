package dev.minos.scenario.internal.explain;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.failure.StoreFailures;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.scenario.internal.record.timeline.NodeSpan;
import dev.minos.scenario.internal.record.timeline.Served;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.scenario.internal.record.timeline.Timeline;
import dev.minos.scenario.internal.record.timeline.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Tells the symptom of a failure that no single operation or crash shows. */
final class OutageSymptom {
    /** Fewer requests in a row may have met the last fault. */
    private static final int FEWEST_FAILURES = 3;

    private static final int MOST_KINDS = 2;
    private static final String WRITES = "writes";

    private OutageSymptom() {}

    /** Tells which nodes failed which requests during a stall or since the last fault, and what they reported then. */
    static Symptom of(RecordedRun run, FailureKind kind) throws IOException {
        if (kind.category() == FailureKind.Category.OTHER) {
            String sentence = run.verdict().recorded().failures().stream()
                    .filter(note -> StoreFailures.kind(note).equals(kind))
                    .map(Note::sentence)
                    .findFirst()
                    .orElse(kind.description());
            return Symptom.undated(StringUtils.uncapitalize(sentence.split(": ", 2)[0]), sentence);
        }
        boolean isStall = kind.category() == FailureKind.Category.STALL;
        Interval time = isStall ? stall(run) : sinceLastFault(run);
        History history = ViolationText.history(run);
        // The errors of a node that a fault keeps down say nothing about the store.
        Topology left = run.timeline().topologyDuring(time.fromNanos(), time.toNanos());
        Map<String, List<Integer>> failing = failing(history, time, left);
        List<Line> lines = new ArrayList<>();
        failing.entrySet().stream()
                .limit(MOST_KINDS)
                .forEach(
                        same -> lines.add(new Line(time.toNanos(), failures(history, same.getKey(), same.getValue()))));
        run.timeline().statusesAt(time.toNanos()).values().stream()
                .filter(status -> status.error() != null || !status.role().equals(NodeSpan.UNKNOWN))
                .collect(Collectors.groupingBy(
                        status -> NodeRow.status(status, ""),
                        LinkedHashMap::new,
                        Collectors.mapping(StatusSample::node, Collectors.toList())))
                .forEach(
                        (status, nodes) -> lines.add(new Line(time.toNanos(), FaultWords.list(nodes) + ": " + status)));
        String title = isStall
                ? "the cluster stops serving" + requests(failing)
                : nodes(run, history, failing) + requests(failing);
        String summary = Symptom.said(run.verdict(), isStall ? Clause.Kind.STALL : Clause.Kind.NO_RECOVERY);
        return new Symptom(title, summary, time.fromNanos(), lines, List.of());
    }

    private static Interval stall(RecordedRun run) throws IOException {
        return run.verdict().recorded().failures().stream()
                .filter(note ->
                        note.kind() == Clause.Kind.STALL && note.details().toNanos() > 0)
                .map(note ->
                        new Interval(note.details().fromNanos(), note.details().toNanos()))
                .findFirst()
                .orElse(sinceLastFault(run));
    }

    private static Interval sinceLastFault(RecordedRun run) throws IOException {
        Timeline timeline = run.timeline();
        long begun = run.info().begunNanos();
        long last = timeline.statuses().stream().mapToLong(StatusSample::nanos).reduce(begun, Math::max);
        long calm = timeline.faults().stream()
                .filter(FaultSpan::tookEffect)
                .mapToLong(FaultSpan::toNanos)
                .filter(nanos -> nanos < last)
                .reduce(begun, Math::max);
        return new Interval(calm, last);
    }

    /** Returns the rows of each kind of request that a node had been failing when this time ended. Writes come first. */
    private static Map<String, List<Integer>> failing(History history, Interval time, Topology left) {
        Map<List<String>, List<Integer>> inARow = new LinkedHashMap<>();
        for (int i = 0; i < history.size(); i++) {
            if (time.covers(history.invokedNanos(i))
                    && time.covers(history.completedNanos(i))
                    && !left.isDown(String.valueOf(history.node(i)))) {
                List<Integer> rows = inARow.computeIfAbsent(
                        List.of(NodeRow.kindOf(history, i), String.valueOf(history.node(i))), any -> new ArrayList<>());
                rows.add(i);
                if (Served.is(history, i)) {
                    rows.clear();
                }
            }
        }
        inARow.values().removeIf(rows -> rows.size() < FEWEST_FAILURES);
        Map<String, List<Integer>> byKind = new TreeMap<>(
                Comparator.comparing((String kind) -> !kind.endsWith(WRITES)).thenComparing(kind -> kind));
        inARow.forEach((kindAndNode, rows) -> byKind.computeIfAbsent(kindAndNode.get(0), any -> new ArrayList<>())
                .addAll(rows));
        return byKind;
    }

    private static String failures(History history, String kind, List<Integer> rows) {
        String error = NodeRow.mostFrequentError(history, rows)
                .map(same -> ": " + Phrases.shortened(String.valueOf(history.error(same.get(0)))))
                .orElse("");
        return FaultWords.subject(nodesOf(history, rows.stream()), "has", "have") + " failed " + rows.size() + " "
                + kind + " in a row" + error;
    }

    private static List<String> nodesOf(History history, Stream<Integer> rows) {
        return rows.map(row -> Objects.requireNonNullElse(history.node(row), "a node"))
                .distinct()
                .sorted()
                .toList();
    }

    private static String nodes(RecordedRun run, History history, Map<String, List<Integer>> failing) {
        int count = nodesOf(history, failing.values().stream().flatMap(List::stream))
                .size();
        if (count == 0) {
            return "the cluster does not recover";
        }
        if (count >= run.info().clusterSize()) {
            return "the cluster no longer serves";
        }
        return count == 1 ? "a node no longer serves" : "some nodes no longer serve";
    }

    /** Names the failing requests, unless they are of both kinds. */
    private static String requests(Map<String, List<Integer>> failing) {
        return Stream.of(WRITES, "reads")
                .filter(kind -> !failing.isEmpty() && failing.keySet().stream().allMatch(other -> other.endsWith(kind)))
                .map(kind -> " " + kind)
                .collect(Collectors.joining());
    }
}
