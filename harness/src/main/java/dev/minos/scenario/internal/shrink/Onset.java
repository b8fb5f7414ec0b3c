package dev.minos.scenario.internal.shrink;

import dev.minos.checker.Anomaly;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.fault.AdminFault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.DiskFaults;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * When a run first failed, on its own clock. A fault that began later cannot be the cause.
 *
 * @param nanos when the first anomaly was complete; {@link #NEVER} if no operation dates the failure
 * @param writeNanos when the operation that it contradicts completed. A final read finds a write missing long after
 *     the faults that lost it
 * @param harmNanos until when the faults may have caused the failure
 */
record Onset(long nanos, long writeNanos, long harmNanos, List<FaultSpan> faults) {
    static final long NEVER = Long.MAX_VALUE;

    /** The violation may come later the next time. */
    static final Duration MARGIN = Duration.ofSeconds(2);

    private static final long NEAR_NANOS = 1_000_000_000;
    private static final int MOST_SHOWN = 10;

    static Onset of(RecordedRun recorded, FailureKind kind) throws IOException {
        RunVerdict verdict = recorded.verdict();
        History history =
                kind.isWrongData() ? recorded.history() : History.builder().build();
        List<Integer> lost = verdict.recorded().lostWrites().keys().stream()
                .flatMap(key -> key.operations().stream())
                .toList();
        long writeNanos =
                inOrder(history, lost).stream().mapToLong(Onset::end).min().orElse(NEVER);
        boolean isLoss = kind.equals(FailureKind.LOST_WRITES);
        // An anomaly before the first lost write has another cause.
        long earliest = isLoss && writeNanos != NEVER ? writeNanos : 0;
        long nanos = NEVER;
        for (ModeResult mode : verdict.modes()) {
            for (Anomaly anomaly : mode.anomalies()) {
                List<Operation> cited = kind.covers(mode, anomaly) ? inOrder(history, anomaly.operations()) : List.of();
                Operation last = cited.isEmpty() ? null : cited.get(cited.size() - 1);
                // Other evidence than a counterexample may cite a lost write without the read that missed it.
                if (last != null
                        && (last.result() != null || !mode.violations().isEmpty())
                        && end(last) >= earliest
                        && end(last) < nanos) {
                    nanos = end(last);
                    writeNanos = end(cited.get(Math.max(0, cited.size() - 2)));
                }
            }
        }
        // A read may miss a write long before the store drops it.
        long harmNanos = isLoss ? Math.max(nanos, recorded.info().endedNanos()) : nanos;
        return new Onset(nanos, writeNanos, harmNanos, recorded.faults());
    }

    private static List<Operation> inOrder(History history, List<Integer> indexes) {
        return AnomalyText.cited(history, indexes).stream()
                .sorted(Comparator.comparingLong(Onset::end))
                .toList();
    }

    private static long end(Operation operation) {
        return operation.outcome() == Outcome.INFO ? operation.invokedNanos() : operation.completedNanos();
    }

    /**
     * Returns when each step began, or {@link #NEVER} for one that did not. The log does not name steps, but equal
     * steps strike in their order. If it has a fault that fits no step, all count as begun at zero.
     */
    List<Long> starts(Plan plan) {
        List<FaultSpan> struck = faults.stream().filter(Onset::struck).toList();
        // A plan that was made from the log has no step for a skipped fault.
        List<FaultSpan> left = new ArrayList<>(plan.steps().size() > struck.size() ? faults : struck);
        left.sort(Comparator.comparingLong(FaultSpan::fromNanos));
        List<Long> starts = new ArrayList<>();
        for (Plan.Step step : plan.steps()) {
            FaultSpan its =
                    left.stream().filter(fault -> fits(fault, step)).findFirst().orElse(null);
            left.remove(its);
            // An operation whose node crashes is never confirmed, but may have led to that crash point.
            boolean wasSent = its != null
                    && step.fault() instanceof AdminFault
                    && !its.nodes().isEmpty();
            starts.add(its != null && (struck(its) || wasSent) ? its.fromNanos() : NEVER);
        }
        return left.stream().anyMatch(FaultSpan::wasActive)
                ? starts.stream().map(start -> 0L).toList()
                : starts;
    }

    private static boolean struck(FaultSpan fault) {
        return fault.log().phase() != FaultLog.Phase.SKIPPED;
    }

    private static boolean fits(FaultSpan fault, Plan.Step step) {
        String line = step.fault().line();
        String trigger = fault.log().trigger();
        return (line.equals(fault.log().intent()) || line.equals(fault.fault()))
                && (trigger == null
                        ? step.trigger() == null || !struck(fault)
                        : step.trigger() != null
                                && trigger.startsWith(step.trigger().text()));
    }

    boolean follows(long startNanos) {
        return startNanos != NEVER && startNanos <= nanos;
    }

    /**
     * Ends each fault soon after the violation, since a round that does not fail would otherwise wait for it in vain.
     * One that a step before the violation replaces ends by itself.
     */
    Candidate trimmed(Candidate faults, List<Long> starts) {
        Candidate result = faults;
        for (int i = 0; nanos != NEVER && faults.endsWithPlan() && i < faults.size(); i++) {
            if (follows(starts.get(i)) && faults.replacement(i).stream().noneMatch(next -> follows(starts.get(next)))) {
                Plan.Step step = faults.plan().steps().get(i);
                // A delay of all links does no harm by itself.
                long end = Widening.delaysLinks(step) ? nanos : harmNanos;
                Duration enough = enoughFor(Duration.ofNanos(end - starts.get(i)));
                result = result.with(i, step.withTimes(step.at(), Collections.min(List.of(step.hold(), enough))));
            }
        }
        return result;
    }

    /** Returns how long a fault must last in a replay to cover a time that was recorded. */
    static Duration enoughFor(Duration recorded) {
        return Candidate.rounded(withSlack(recorded).plus(MARGIN));
    }

    /**
     * Returns a recorded time with room for a slower replay. A replay may be a quarter slower than the recorded run.
     */
    static Duration withSlack(Duration recorded) {
        return recorded.plus(recorded.dividedBy(4));
    }

    boolean isUpToWrite(long startNanos) {
        return follows(startNanos) && startNanos - NEAR_NANOS <= writeNanos;
    }

    /** Returns the faults that were active at or just before the violation, or around the write that it contradicts. */
    List<String> nearest() {
        List<FaultSpan> before = faults.stream()
                .filter(fault -> fault.tookEffect() && follows(fault.fromNanos()))
                .toList();
        List<String> near = before.stream()
                .filter(fault -> fault.toNanos() >= nanos - NEAR_NANOS
                        || (isUpToWrite(fault.fromNanos()) && fault.toNanos() >= writeNanos - NEAR_NANOS))
                .map(Onset::text)
                .toList();
        List<String> shown = near.isEmpty() ? before.stream().map(Onset::text).toList() : near;
        return shown.subList(Math.max(0, shown.size() - MOST_SHOWN), shown.size());
    }

    private static String text(FaultSpan fault) {
        return "at " + Phrases.seconds(fault.fromNanos()) + ": " + fault.fault()
                + (fault.log().evidence().containsKey(FileStep.EVIDENCE) ? DiskFaults.details(fault) : "");
    }
}
