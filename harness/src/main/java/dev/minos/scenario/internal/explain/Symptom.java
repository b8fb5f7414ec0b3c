package dev.minos.scenario.internal.explain;

import dev.minos.history.Operation;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.util.List;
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
    static Symptom of(RecordedRun run, FailureKind kind) throws IOException {
        return switch (kind.category()) {
            case LOST_WRITES -> DataSymptoms.ofLoss(run, kind);
            case ANOMALY, STALENESS_BOUND -> DataSymptoms.ofAnomaly(run, kind);
            case CRASH_LINE, EXIT -> CrashSymptom.of(run, kind);
            case DIVERGED -> DataSymptoms.ofDivergence(run, kind);
            case STALL, NO_RECOVERY, OTHER -> OutageSymptom.of(run, kind);
        };
    }
}
