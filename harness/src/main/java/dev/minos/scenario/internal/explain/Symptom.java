package dev.minos.scenario.internal.explain;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Counterexample;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.scenario.internal.record.timeline.Served;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.scenario.internal.record.timeline.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a {@link Story} that show the failure itself.
 *
 * @param fromNanos when the first of them began
 * @param write the last acknowledged change among its operations; null if there is none
 */
record Symptom(
        String title,
        long fromNanos,
        List<Line> lines,
        @Nullable Operation write) {
    private static final int MOST_OPERATIONS = 6;

    static Symptom of(RecordedRun run, FailureKind kind) throws IOException {
        return switch (kind.category()) {
            case LOST_WRITES -> ofLoss(run, kind);
            case ANOMALY, STALENESS_BOUND -> ofAnomaly(run, kind);
            case CRASH_LINE, EXIT -> ofCrash(run, kind);
            case DIVERGED -> ofDivergence(run, kind);
            case STALL, NO_RECOVERY, OTHER -> ofOutage(run, kind);
        };
    }

    private static Symptom ofAnomaly(RecordedRun run, FailureKind kind) throws IOException {
        ModeResult mode = run.verdict().mode(String.valueOf(kind.mode()));
        if (mode == null) {
            return ofOutage(run, kind);
        }
        List<Integer> indexes = new ArrayList<>(mode.anomalies().stream()
                .sorted(Comparator.comparing(anomaly -> !kind.covers(mode, anomaly)))
                .map(Anomaly::operations)
                .findFirst()
                .or(() -> mode.violations().stream()
                        .map(ModeResult.Violation::operations)
                        .findFirst())
                .orElse(List.of()));
        indexes.removeIf(index ->
                mode.violations().stream().anyMatch(one -> one.roleTypes().get(index) == Counterexample.Role.SETUP));
        List<Operation> cited = AnomalyText.cited(ViolationText.history(run), indexes);
        return of(run, kind, cited.subList(Math.max(0, cited.size() - MOST_OPERATIONS), cited.size()));
    }

    private static Symptom of(RecordedRun run, FailureKind kind, List<Operation> told) throws IOException {
        OperationLines lines = new OperationLines(run.timeline());
        return of(
                kind,
                told,
                told.stream().map(operation -> lines.of(operation, "")).toList());
    }

    private static Symptom of(FailureKind kind, List<Operation> told, List<Line> lines) {
        Operation write = told.stream()
                .filter(operation -> operation.outcome() == Outcome.OK && !OperationLines.isRead(operation))
                .reduce((earlier, later) -> later)
                .orElse(null);
        return new Symptom(kind.description(), told.isEmpty() ? 0 : told.get(0).invokedNanos(), lines, write);
    }

    /** Tells of the write that the verdict names, of the last read that returned it, and of the first read after that. */
    private static Symptom ofLoss(RecordedRun run, FailureKind kind) throws IOException {
        History history = ViolationText.history(run);
        List<Operation> lost = run.verdict().recorded().lostWrites().keys().stream()
                .limit(1)
                .flatMap(key -> AnomalyText.cited(history, key.operations()).stream())
                .toList();
        if (lost.isEmpty()) {
            return ofOutage(run, kind);
        }
        Operation write = lost.get(lost.size() - 1);
        List<Operation> reads = IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) == Outcome.OK
                        && history.f(i).equals(Operation.READ)
                        && history.completedNanos(i) > write.invokedNanos())
                .mapToObj(history::operation)
                .filter(read -> Objects.equals(read.key(), write.key()))
                .toList();
        Optional<Operation> seen = reads.stream()
                .filter(read -> returns(read, write))
                .max(Comparator.comparingLong(Operation::completedNanos));
        long goneNanos = Math.max(
                write.completedNanos(), seen.map(Operation::completedNanos).orElse(0L));
        OperationLines told = new OperationLines(run.timeline());
        List<Line> lines = new ArrayList<>(List.of(told.of(write, "")));
        seen.ifPresent(read -> lines.add(told.of(read, "")));
        // A counter's reads do not show which updates they contain.
        boolean isVisible = write.f().equals(Operation.DELETE)
                || !(write.argument() instanceof Number)
                || reads.stream().noneMatch(read -> read.result() instanceof Number);
        Optional<Operation> first = reads.stream()
                .filter(read -> isVisible && read.invokedNanos() > goneNanos)
                .findFirst();
        first.ifPresentOrElse(
                read -> lines.add(told.of(read, "; no later read shows #" + write.index())),
                () -> reads.stream()
                        .filter(read -> !returns(read, write))
                        .reduce((earlier, last) -> last)
                        .ifPresent(read -> lines.add(told.of(read, ""))));
        return of(kind, List.of(write), lines);
    }

    private static boolean returns(Operation read, Operation write) {
        Object value = write.f().equals(Operation.DELETE) ? null : write.argument();
        return read.result() instanceof Collection<?> elements
                ? elements.stream().anyMatch(element -> Objects.equals(element, value))
                : Objects.equals(read.result(), value);
    }

    /** Tells of the first key whose last reads at two nodes differ, although they began after every write. */
    private static Symptom ofDivergence(RecordedRun run, FailureKind kind) throws IOException {
        History history = ViolationText.history(run);
        List<Operation> operations = IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) != Outcome.FAIL)
                .mapToObj(history::operation)
                .filter(operation -> operation.key() != null)
                .toList();
        for (List<Operation> ofKey : operations.stream()
                .collect(Collectors.groupingBy(
                        operation -> String.valueOf(operation.key()), LinkedHashMap::new, Collectors.toList()))
                .values()) {
            List<Operation> writes = ofKey.stream()
                    .filter(operation -> !OperationLines.isRead(operation))
                    .toList();
            long written =
                    writes.stream().mapToLong(Operation::completedNanos).max().orElse(0);
            Map<List<String>, Operation> lastReads = new LinkedHashMap<>();
            ofKey.stream()
                    .filter(read -> read.outcome() == Outcome.OK && read.invokedNanos() > written)
                    .forEach(read ->
                            lastReads.put(List.of(String.valueOf(read.node()), String.valueOf(read.mode())), read));
            Map<String, Operation> byResult = new LinkedHashMap<>();
            lastReads.values().forEach(read -> byResult.put(String.valueOf(read.result()), read));
            if (byResult.size() > 1) {
                List<Operation> told = new ArrayList<>(writes.subList(Math.max(0, writes.size() - 2), writes.size()));
                told.addAll(byResult.values());
                return of(run, kind, told);
            }
        }
        return ofOutage(run, kind);
    }

    private static Symptom ofCrash(RecordedRun run, FailureKind kind) throws IOException {
        for (Note crash : run.verdict().recorded().failures()) {
            Clause clause = crash.clause();
            OptionalLong nanos = crash.symptom().equals(kind.key()) ? timeOf(run, clause) : OptionalLong.empty();
            if (nanos.isPresent()) {
                String what = clause.node()
                        + (clause.kind() == Clause.Kind.CRASH_LINE
                                ? " logs a crash"
                                : " exits with code " + clause.exitCode());
                String message = crash.details().message().isEmpty()
                        ? ""
                        : (clause.kind() == Clause.Kind.CRASH_LINE ? ": " : "; the end of its log has: ")
                                + crash.details().message();
                long at = nanos.getAsLong();
                return new Symptom(
                        what + " at " + Phrases.seconds(at) + message, at, List.of(new Line(at, what + message)), null);
            }
        }
        return new Symptom(kind.description(), 0, List.of(), null);
    }

    private static OptionalLong timeOf(RecordedRun run, Clause crash) throws IOException {
        boolean isLine = crash.kind() == Clause.Kind.CRASH_LINE;
        LongStream exits = run.timeline().crashes().stream()
                .filter(exit -> exit.node().equals(crash.node()) && (isLine || exit.exitCode() == crash.exitCode()))
                .mapToLong(Timeline.Crash::nanos);
        if (!isLine) {
            return exits.findFirst();
        }
        // A line without a time of its own is dated when Minos reads it, which can be after the exit. A crashed node
        // stays down.
        OptionalLong logged = run.log(crash.node(), List.of()).timeOf(crash.logged());
        return logged.isEmpty()
                ? logged
                : LongStream.concat(logged.stream(), exits).min();
    }

    /** Tells what clients got during a stall or, for any other failure, since the last fault, and how the nodes ended. */
    private static Symptom ofOutage(RecordedRun run, FailureKind kind) throws IOException {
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
