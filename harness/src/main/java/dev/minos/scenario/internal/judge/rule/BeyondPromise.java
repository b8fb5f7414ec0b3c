package dev.minos.scenario.internal.judge.rule;

import dev.minos.checker.Anomaly;
import dev.minos.scenario.Condition;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Hazards;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.mode.AnomalyKind;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.scenario.internal.record.WriteModeResult;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.Promises.Hazard;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Decides whether a run failed in a way that its store does not promise to avoid. The run fails all the same, but a search
 * reports no finding for it.
 *
 * @param declared the store's own promises, without those to which the scenario holds it
 */
public record BeyondPromise(Scenario scenario, Promises declared, int nodes) {
    /** Returns the decision as a part of the verdict: a remark for users, and a clause for {@link #excuses}. */
    public Notes decide(List<ModeResult> modes, RunRecord run) {
        List<Anomaly> anomalies = modes.stream()
                .filter(mode -> !mode.met())
                .flatMap(mode -> mode.anomalies().stream())
                .toList();
        boolean hasLost = !run.lostWrites().isEmpty()
                || run.lostWrites().modes().stream().anyMatch(WriteModeResult::violated)
                || hasFailed(run, Clause.Kind.CHANGED_KEY)
                || anomalies.stream().anyMatch(AnomalyKind::mayFollowLoss);
        Set<Hazard> hazards = hasLost ? hazards(declared, run) : Set.of();
        List<String> told = new ArrayList<>();
        if (anomalies.stream().allMatch(AnomalyKind::mayFollowLoss)) {
            hazards.forEach(hazard -> told.add(hazard.disclaimer()));
        }
        if (scenario.holdTo().contains(Promises.MAJORITY)
                && !declared.servesWithAnyMajority(nodes)
                && hasFailed(run, Clause.Kind.STALL)) {
            told.add("the store does not promise to serve with any majority");
        }
        String remark =
                told.isEmpty() ? "" : "These faults are beyond the promise: " + String.join(", and ", told) + ".";
        List<Note> excuses = hazards(declared.heldTo(scenario.holdTo()), run).stream()
                .filter(hazards::contains)
                .map(hazard -> Effect.FACT.of(Clause.Kind.BEYOND_PROMISE.saying(hazard.disclaimer())))
                .toList();
        return Notes.remark(remark).and(new Notes(excuses));
    }

    /** Returns whether the failure may follow from a loss that the verdict records as beyond the promise. */
    public static boolean excuses(RunVerdict verdict, FailureKind failure) {
        if (!verdict.has(Clause.Kind.BEYOND_PROMISE)) {
            return false;
        }
        if (failure.releasedKeys().contains(FailureKind.LOST_WRITES.key())) {
            // A node that has kept a key of an earlier episode may serve it beside one that has lost it.
            return true;
        }
        ModeResult mode = failure.mode() == null ? null : verdict.mode(failure.mode());
        return mode == null
                ? failure.equals(FailureKind.LOST_WRITES)
                : mode.anomalies().stream()
                        .filter(anomaly -> failure.covers(mode, anomaly))
                        .map(AnomalyKind::mayFollowLoss)
                        .reduce(Boolean::logicalAnd)
                        .orElse(false);
    }

    /** Returns the hazards of a run. A store may also fail over under faults that were chosen to avoid that. */
    private Set<Hazard> hazards(Promises promises, RunRecord run) {
        Set<Hazard> hazards = new Hazards(promises, nodes).of(scenario);
        if (run.conditions().reached().counts().getOrDefault(Condition.Kind.FAILOVER.text(), 0L) > 0
                && promises.failsOver()
                && !promises.failsOverSafely()) {
            hazards.add(Hazard.FAILOVER);
        }
        return hazards;
    }

    private static boolean hasFailed(RunRecord run, Clause.Kind kind) {
        return run.failures().stream().anyMatch(reason -> reason.kind() == kind);
    }
}
