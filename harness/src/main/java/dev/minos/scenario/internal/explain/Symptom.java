package dev.minos.scenario.internal.explain;

import dev.minos.history.Operation;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.timeline.Interval;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The part of a {@link Story} that shows the failure itself.
 *
 * @param title what happened, without its fault
 * @param summary this occurrence, in a sentence or two
 * @param fromNanos when the first of the lines began
 * @param operations those that the lines tell of
 */
record Symptom(String title, String summary, long fromNanos, List<Line> lines, List<Operation> operations) {
    static Symptom of(RecordedRun run, FailureKind kind) throws IOException {
        return switch (kind.category()) {
            case LOST_WRITES -> DataSymptoms.ofLoss(run);
            case ANOMALY, STALENESS_BOUND -> DataSymptoms.ofAnomaly(run, kind);
            case CRASH_LINE, EXIT -> CrashSymptom.of(run, kind);
            case DIVERGED -> DataSymptoms.ofDivergence(run);
            case STALL, NO_RECOVERY, OTHER -> OutageSymptom.of(run, kind);
        };
    }

    /** Returns a symptom that the run's files do not date. */
    static Symptom undated(String title, String summary) {
        return new Symptom(title, summary, Interval.OPEN, List.of(), List.of());
    }

    /** Returns the run's first failure of a kind in words, or else its verdict. */
    static String said(RunVerdict verdict, Clause.Kind kind) {
        return verdict.recorded().failures().stream()
                .filter(note -> note.kind() == kind)
                .map(Note::sentence)
                .findFirst()
                .orElse(verdict.sentence());
    }

    long toNanos() {
        return lines.stream().mapToLong(Line::nanos).max().orElse(fromNanos);
    }

    /** Returns the last acknowledged change among the operations. */
    Optional<Operation> write() {
        return operations.stream().filter(OperationLines::isChange).reduce((earlier, later) -> later);
    }

    boolean involves(String node) {
        return operations.isEmpty() || operations.stream().anyMatch(operation -> node.equals(operation.node()));
    }
}
