package dev.minos.scenario.internal.judge.mode;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Engine;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.dispatch.BoundedStaleness;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.StalenessBound;
import dev.minos.scenario.StalenessBound.Status;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.TrafficKinds;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The check of a mode's staleness bound, which follows the workload's own check.
 *
 * @param bound null if none is claimed
 * @param shown the result to report: the counterexamples to a violated bound replace those that a scenario may allow
 */
public record BoundCheck(@Nullable StalenessBound bound, CheckResult shown) {
    /** The detail of a mode that says whether it kept its bound. */
    public static final String DETAIL = "staleness bound";

    /** @param own the result of the workload's checker for the mode */
    public static BoundCheck of(
            Workload workload, String mode, History history, CheckResult own, CheckOptions options) {
        BoundCheck check = decide(workload, mode, history, own, options);
        return check.bound == null || check.bound.status() != Status.HOLDS || wasTested(workload, mode, history)
                ? check
                : new BoundCheck(
                        untested(workload, mode, "no " + mode + " read succeeded while anything was written"), own);
    }

    /**
     * Returns whether a read of the mode succeeded between two acknowledged writes. No other read can tell much about
     * its age.
     */
    private static boolean wasTested(Workload workload, String mode, History history) {
        IntSummaryStatistics writes = IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) == Outcome.OK && TrafficKinds.isWrite(workload.kind(), history, i))
                .map(history::completed)
                .summaryStatistics();
        return IntStream.range(0, history.size())
                .anyMatch(i -> history.outcome(i) == Outcome.OK
                        && mode.equals(history.mode(i))
                        && history.invoked(i) > writes.getMin()
                        && history.invoked(i) < writes.getMax());
    }

    private static BoundCheck decide(
            Workload workload, String mode, History history, CheckResult own, CheckOptions options) {
        Duration limit = workload.stalenessBound(mode);
        if (limit == null) {
            return new BoundCheck(null, own);
        }
        if (own.validity() == Validity.VALID && workload.kind().good(mode) == ModeResult.Word.LINEARIZABLE) {
            return new BoundCheck(new StalenessBound(limit, Status.HOLDS, null), own);
        }
        String obstacle = !workload.kind().isOfRegisters()
                ? "the workload '" + workload.kind().word() + "' is not one of registers"
                : own.verdict() == null ? own.reason() : WorkloadCheck.vacuity(workload, history, mode);
        if (obstacle != null) {
            return new BoundCheck(untested(workload, mode, obstacle), own);
        }
        CheckResult check = BoundedStaleness.check(
                history.withReadsOf(mode),
                limit,
                options.withEngine(Engine.AUTO).ignoringDoubts());
        Status status = switch (check.validity()) {
            case VALID -> Status.HOLDS;
            case INVALID -> Status.VIOLATED;
            case UNKNOWN -> Status.UNKNOWN;
        };
        StalenessBound bound = new StalenessBound(limit, status, check.reason());
        CheckResult shown = status == Status.VIOLATED ? check : own;
        return new BoundCheck(bound, shown.withDetail(DETAIL, List.of(bound.text())));
    }

    /**
     * Returns the result for a run that cannot test the bound, or null if none is claimed. A scenario that asks for the
     * bound cannot pass.
     */
    public static @Nullable StalenessBound untested(Workload workload, String mode, String why) {
        Duration limit = workload.stalenessBound(mode);
        Status status = workload.maxStaleness().containsKey(mode) ? Status.UNKNOWN : Status.UNCHECKED;
        return limit == null ? null : new StalenessBound(limit, status, why);
    }
}
