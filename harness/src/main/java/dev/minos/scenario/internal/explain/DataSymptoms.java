package dev.minos.scenario.internal.explain;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Counterexample;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.mode.AnomalyKind;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Clause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells the symptoms of wrong data by the operations that show them. */
final class DataSymptoms {
    private static final int MOST_OPERATIONS = 5;
    private static final String LOSS = "an acknowledged write is lost";
    private static final String DIVERGENCE = "the replicas diverge";

    private DataSymptoms() {}

    static Symptom ofAnomaly(RecordedRun run, FailureKind kind) throws IOException {
        ModeResult mode = run.verdict().mode(String.valueOf(kind.mode()));
        if (mode == null) {
            return Symptom.undated("a stale read", Symptom.said(run.verdict(), Clause.Kind.CHANGED_KEY));
        }
        // The runs of early releases have only counterexamples.
        Anomaly anomaly = mode.anomalies().stream()
                .min(Comparator.comparing(one -> !kind.covers(mode, one)))
                .or(() -> mode.violations().stream()
                        .findFirst()
                        .map(one -> Anomaly.of(
                                "nonlinearizable",
                                one.sentence(),
                                new Anomaly.Evidence(one.sentence(), one.operations()))))
                .orElse(null);
        if (anomaly == null) {
            return Symptom.undated(kind.description(), run.verdict().sentence());
        }
        if (RepeatSymptom.TITLES.containsKey(anomaly.name())) {
            return RepeatSymptom.of(run, anomaly);
        }
        List<Integer> indexes = new ArrayList<>(anomaly.operations());
        indexes.removeIf(index ->
                mode.violations().stream().anyMatch(one -> one.roleTypes().get(index) == Counterexample.Role.SETUP));
        List<Operation> cited = AnomalyText.cited(ViolationText.history(run), indexes);
        List<Operation> told = cited.subList(Math.max(0, cited.size() - MOST_OPERATIONS), cited.size());
        return of(run, title(run, kind, mode, anomaly, told), anomaly.description(), told);
    }

    private static String title(
            RecordedRun run, FailureKind kind, ModeResult mode, Anomaly anomaly, List<Operation> told)
            throws IOException {
        String inMode =
                mode.mode().equals(OperationLines.of(run).usualMode()) ? "" : " in the mode '" + mode.mode() + "'";
        if (kind.category() == FailureKind.Category.STALENESS_BOUND) {
            return "a read" + inMode + " exceeds its staleness bound";
        }
        if (AnomalyKind.of(anomaly.name()) == AnomalyKind.INVENTED) {
            return told.stream().anyMatch(one -> one.outcome() == Outcome.FAIL)
                    ? "a rejected write takes effect"
                    : "a read" + inMode + " returns a value that was not written";
        }
        if (!mode.subject().linearizability() && mode.violations().isEmpty()) {
            return "the guarantee '" + mode.mode() + "' is violated (" + AnomalyKind.family(anomaly.name()) + ")";
        }
        return switch (anomaly.name()) {
            case "stale-read", "missed-write", "resurrected-value" ->
                spansRestart(run, told) ? "an acknowledged write is missing" + inMode : "a stale read" + inMode;
            case "lost-update" -> "two conditional writes replace the same value";
            case "false-cas-mismatch" -> "a conditional write is refused although its value was there";
            default -> "operations" + inMode + " are not linearizable";
        };
    }

    /** Returns whether a node that took part in the operations was restarted between the first and the last of them. */
    private static boolean spansRestart(RecordedRun run, List<Operation> told) throws IOException {
        if (told.isEmpty()) {
            return false;
        }
        Operation last = Collections.max(told, Comparator.comparingLong(Operation::invokedNanos));
        long from = told.stream()
                .filter(one -> !one.equals(last))
                .mapToLong(Operation::invokedNanos)
                .max()
                .orElse(0);
        return run.faults().stream()
                .filter(fault -> fault.tookEffect() && fault.impact().restartsNodes())
                .filter(fault -> from < fault.fromNanos() && fault.fromNanos() < last.completedNanos())
                .anyMatch(fault -> told.stream().anyMatch(one -> fault.nodes().contains(String.valueOf(one.node()))));
    }

    private static Symptom of(RecordedRun run, String title, String summary, List<Operation> told) throws IOException {
        if (told.isEmpty()) {
            return Symptom.undated(title, summary);
        }
        OperationLines lines = OperationLines.of(run);
        long fromNanos = told.stream().mapToLong(Operation::invokedNanos).min().orElseThrow();
        return new Symptom(
                title,
                summary,
                fromNanos,
                told.stream().map(operation -> lines.of(operation, "")).toList(),
                told);
    }

    /** Tells of the write that the verdict names, of the last read that returned it, and of the first read after that. */
    static Symptom ofLoss(RecordedRun run) throws IOException {
        History history = ViolationText.history(run);
        List<Operation> lost = run.verdict().recorded().lostWrites().keys().stream()
                .limit(1)
                .flatMap(key -> AnomalyText.cited(history, key.operations()).stream())
                .toList();
        String count = run.verdict().recorded().lostWrites().sentence();
        if (lost.isEmpty()) {
            return Symptom.undated(
                    LOSS, count.isEmpty() ? Symptom.said(run.verdict(), Clause.Kind.CHANGED_KEY) : count);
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
        OperationLines told = OperationLines.of(run);
        List<Line> lines = new ArrayList<>(List.of(told.of(write, "")));
        seen.ifPresent(read -> lines.add(told.of(read, "")));
        // A counter's reads do not show which updates they contain.
        boolean isVisible = write.f().equals(Operation.DELETE)
                || !(write.argument() instanceof Number)
                || reads.stream().noneMatch(read -> read.result() instanceof Number);
        Optional<Operation> first = reads.stream()
                .filter(read -> isVisible && read.invokedNanos() > goneNanos)
                // A concurrent write may have replaced it in the usual way, long before both were lost.
                .filter(read -> !write.f().equals(Operation.WRITE)
                        || Objects.equals(
                                read.result(), reads.get(reads.size() - 1).result()))
                .findFirst();
        Optional<Operation> missing = first.or(
                () -> reads.stream().filter(read -> !returns(read, write)).reduce((earlier, last) -> last));
        missing.ifPresent(
                read -> lines.add(told.of(read, first.isPresent() ? "; no later read shows that write" : "")));
        return new Symptom(
                LOSS,
                count,
                write.invokedNanos(),
                lines,
                Stream.concat(Stream.of(write), missing.stream()).toList());
    }

    private static boolean returns(Operation read, Operation write) {
        Object value = write.f().equals(Operation.DELETE) ? null : write.argument();
        return read.result() instanceof Collection<?> elements
                ? elements.stream().anyMatch(element -> Objects.equals(element, value))
                : Objects.equals(read.result(), value);
    }

    /** Tells of the first key whose last reads at two nodes differ, although they began after every write. */
    static Symptom ofDivergence(RecordedRun run) throws IOException {
        String summary = Symptom.said(run.verdict(), Clause.Kind.DIVERGED);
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
                return of(run, DIVERGENCE, summary, told);
            }
        }
        return Symptom.undated(DIVERGENCE, summary);
    }
}
