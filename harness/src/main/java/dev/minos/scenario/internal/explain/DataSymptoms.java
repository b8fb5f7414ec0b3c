package dev.minos.scenario.internal.explain;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Counterexample;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tells the symptoms of wrong data by the operations that show them. */
final class DataSymptoms {
    private static final int MOST_OPERATIONS = 6;

    private DataSymptoms() {}

    static Symptom ofAnomaly(RecordedRun run, FailureKind kind) throws IOException {
        ModeResult mode = run.verdict().mode(String.valueOf(kind.mode()));
        if (mode == null) {
            return OutageSymptom.of(run, kind);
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
    static Symptom ofLoss(RecordedRun run, FailureKind kind) throws IOException {
        History history = ViolationText.history(run);
        List<Operation> lost = run.verdict().recorded().lostWrites().keys().stream()
                .limit(1)
                .flatMap(key -> AnomalyText.cited(history, key.operations()).stream())
                .toList();
        if (lost.isEmpty()) {
            return OutageSymptom.of(run, kind);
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
    static Symptom ofDivergence(RecordedRun run, FailureKind kind) throws IOException {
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
        return OutageSymptom.of(run, kind);
    }
}
