package dev.minos.scenario.internal.explain;

import dev.minos.history.History;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.scenario.internal.record.timeline.Served;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.scenario.internal.record.timeline.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tells the symptom of a failure that no single operation or crash shows. */
final class OutageSymptom {
    private OutageSymptom() {}

    /** Tells what clients got during a stall or, for any other failure, since the last fault, and how the nodes ended. */
    static Symptom of(RecordedRun run, FailureKind kind) throws IOException {
        Timeline timeline = run.timeline();
        long last = timeline.statuses().stream()
                .mapToLong(StatusSample::nanos)
                .max()
                .orElse(0);
        long calm = timeline.faults().stream()
                .filter(FaultSpan::tookEffect)
                .mapToLong(FaultSpan::toNanos)
                .filter(nanos -> nanos < last)
                .max()
                .orElse(run.info().begunNanos());
        Interval time = run.verdict().recorded().failures().stream()
                .filter(note -> kind.category() == FailureKind.Category.STALL
                        && note.kind() == Clause.Kind.STALL
                        && note.details().toNanos() > 0)
                .map(note ->
                        new Interval(note.details().fromNanos(), note.details().toNanos()))
                .findFirst()
                .orElse(new Interval(calm, last));
        if (time.nanos() <= 0) {
            return new Symptom(kind.description(), 0, List.of(), null);
        }
        List<Line> lines = new ArrayList<>(service(ViolationText.history(run), time));
        timeline.statusesAt(time.toNanos())
                .forEach((node, status) ->
                        lines.add(new Line(time.toNanos(), node + ": " + NodeRow.status(status, ""))));
        return new Symptom(kind.description(), time.fromNanos(), lines, null);
    }

    /** Returns a line for each kind of request that began and ended in this time, with its most frequent error. */
    private static List<Line> service(History history, Interval time) {
        Map<String, List<Integer>> byKind = IntStream.range(0, history.size())
                .filter(i -> time.covers(history.invokedNanos(i)) && time.covers(history.completedNanos(i)))
                .boxed()
                .collect(Collectors.groupingBy(i -> NodeRow.kindOf(history, i), TreeMap::new, Collectors.toList()));
        List<Line> lines = new ArrayList<>();
        byKind.forEach((kind, rows) -> {
            List<Integer> unserved =
                    rows.stream().filter(i -> !Served.is(history, i)).toList();
            String error = NodeRow.mostFrequentError(history, unserved).stream()
                    .map(same -> "; " + NodeRow.counted(history, same))
                    .collect(Collectors.joining());
            lines.add(new Line(
                    time.toNanos(),
                    "since " + new Line(time.fromNanos(), "").time() + ", " + (rows.size() - unserved.size()) + " of "
                            + rows.size() + " " + kind + " were served" + error));
        });
        return lines;
    }
}
