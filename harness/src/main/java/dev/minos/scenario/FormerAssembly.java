package dev.minos.scenario;

import dev.minos.scenario.internal.failure.BeyondPromise;
import dev.minos.scenario.internal.result.Figures;
import dev.minos.scenario.internal.result.Limits;
import dev.minos.scenario.internal.result.RunRecord;
import dev.minos.scenario.internal.result.RunVerdict;
import dev.minos.scenario.internal.result.Verdicts;
import dev.minos.scenario.internal.rule.FinishedRun;
import dev.minos.scenario.internal.verdict.Checks;
import dev.minos.scenario.internal.verdict.FormerRules;
import dev.minos.scenario.internal.verdict.Liveness;
import dev.minos.scenario.internal.verdict.Notes;
import dev.minos.scenario.internal.verdict.Observed;
import dev.minos.scenario.internal.verdict.RunningTally;
import dev.minos.scenario.internal.verdict.Traffic;
import dev.minos.scenario.internal.verdict.TrafficCount;
import dev.minos.scenario.internal.verdict.WorkloadCheck;
import dev.minos.system.internal.spi.MaelstromTasks;
import dev.minos.system.internal.spi.Promises;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The assembly that the list of rules replaces. Every run computes both, and fails if they differ. */
record FormerAssembly(
        Scenario scenario,
        boolean interrupted,
        List<ModeResult> judged,
        Liveness.Rule liveness,
        Promises declared,
        RunConditions conditions,
        List<Liveness.KeyOutage> outages,
        @Nullable String latencyWarning,
        String silentLinks) {
    static void compare(FinishedRun run, RunVerdict now) {
        FinishedRun.Circumstances around = run.circumstances();
        FormerAssembly former = new FormerAssembly(
                run.scenario(),
                run.interrupted(),
                run.modes(),
                around.liveness(),
                around.declared(),
                around.conditions(),
                around.outages(),
                around.latencyWarning(),
                around.silentLinks());
        Observed observed = run.observed();
        RunningTally tally = observed.tally();
        RunVerdict before = tally == null ? former.ofHistory(observed) : former.ofTally(observed, tally);
        boolean hasBegun = observed.begunNanos() != 0;
        boolean isSame = essence(before, hasBegun).equals(essence(now, hasBegun));
        String line =
                isSame ? "same " + now.cause() : "differs " + essence(before, hasBegun) + " " + essence(now, hasBegun);
        String file = System.getenv("MINOS_COMPARED");
        try {
            if (file != null) {
                Files.writeString(Path.of(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!isSame) {
            throw new IllegalStateException(line);
        }
    }

    /** Only the clause "no fault took effect" has moved, and a cluster that never served lists one more check. */
    private static List<Object> essence(RunVerdict verdict, boolean hasBegun) {
        Observations seen = verdict.recorded().observations();
        return List.of(
                verdict.conclusion(),
                verdict.cause(),
                seen.storeFailureReasons(),
                seen.testbedFailures(),
                seen.untestedReasons().stream().map(Clause::toString).sorted().toList(),
                seen.interrupted(),
                seen.remark(),
                hasBegun ? verdict.checks() : List.of(),
                verdict.has(Clause.Kind.OVERLOADED),
                verdict.has(Clause.Kind.BEYOND_PROMISE),
                verdict.recorded().operations(),
                verdict.recorded().windows(),
                seen.untested().contains("no fault took effect") ? "" : verdict.sentence());
    }

    private static Observations found(Observed observed) {
        return FormerRules.FOUND.getOrDefault(observed.cluster(), Observations.NONE);
    }

    private RunVerdict ofHistory(Observed observed) {
        Workload workload = scenario.workload();
        List<ModeResult> modes = judged;
        Traffic traffic = TrafficCount.of(
                        observed.history(), observed.voters(), observed.faults(), workload, observed.endNanos())
                .until(observed.online().stop());
        List<String> untested = WorkloadCheck.untested(workload.kind(), observed.history(), modes, traffic.windows());
        List<Clause> detour = Stream.ofNullable(traffic.detour(observed.faults(), observed.linkBytes()))
                .map(Clause.Kind.FAULT_NOT_VERIFIED::saying)
                .toList();
        String remark = WorkloadCheck.remark(workload.kind(), observed.history());
        Observations seen = found(observed)
                .and(stalls(observed))
                .and(new Observations(List.of(), List.of(), untested, interrupted, remark))
                .and(Observations.of(List.of(), detour));
        RunRecord recorded = withPromises(observed, modes, recorded(observed, traffic, seen.and(limits(modes, seen))));
        return Verdicts.of(modes, recorded);
    }

    private RunRecord withPromises(Observed observed, List<ModeResult> modes, RunRecord recorded) {
        return recorded.with(
                new BeyondPromise(scenario, declared, observed.voters().size()).decide(modes, recorded));
    }

    /** The figures of a run that was cut short are not judged. */
    private Observations limits(List<ModeResult> modes, Observations seen) {
        WorkloadKind kind = scenario.workload().kind();
        String limits = kind.settings().get(Limits.SETTING);
        return limits == null
                        || !kind.word().equals(MaelstromTasks.WORKLOAD)
                        || seen.interrupted()
                        || !seen.storeFailures().isEmpty()
                ? Observations.NONE
                : Limits.parse(limits)
                        .judge(Figures.of(modes, conditions.figures()), latencyWarning)
                        .observations();
    }

    /** An endless run keeps no history in memory: its modes have the results of the online check. */
    private RunVerdict ofTally(Observed observed, RunningTally tally) {
        List<ModeResult> modes = observed.online().asModes(scenario).stream()
                .map(mode -> mode.unlessVacuous(tally.vacuity(mode.mode())))
                .toList();
        Observations found = found(observed);
        // A signal is its normal end, and may keep faults from being healed.
        List<String> testbedFailures = interrupted ? List.of() : found.testbedFailures();
        Observations seen = new Observations(
                found.storeFailures(),
                testbedFailures,
                found.untested(),
                false,
                tally.text() + ".",
                found.reasons(),
                found.checks());
        Traffic traffic = tally.traffic().until(observed.online().stop());
        seen = seen.and(Objects.requireNonNull(liveness).listed(tally.stalls()).observations());
        // The online check does not tell a lost value from an invented one, so no promise is cited for either.
        return Verdicts.of(modes, withPromises(observed, List.of(), recorded(observed, traffic, seen)));
    }

    private RunRecord recorded(Observed observed, Traffic traffic, Observations seen) {
        OnlineResult.Stop stop = observed.online().stop();
        String stopped = stop == null
                ? ""
                : String.format(
                        Locale.ROOT,
                        "The run was stopped after %.1f s, at a violation in %s reads.",
                        (stop.nanos() - observed.begunNanos()) / 1e9,
                        stop.mode());
        boolean failsOver = Objects.requireNonNull(liveness)
                .promises()
                .servesWithAnyMajority(observed.voters().size());
        return new RunRecord(
                Notes.of(seen.and(Observations.of(
                                List.of(),
                                new FormerRules(traffic.whole(), traffic.windows()).gaps(scenario, failsOver)))
                        .and(observed.machine()
                                .during(observed.begunNanos(), observed.endNanos())
                                .observations())
                        .and(new Observations(List.of(), List.of(), List.of(), false, stopped))
                        .and(silence(observed, seen))),
                observed.finals().lost(),
                observed.online(),
                traffic.whole().values().stream()
                        .mapToLong(Window.Counts::invocations)
                        .sum(),
                traffic.windows(),
                observed.unexplained(),
                conditions);
    }

    /** Links also fall silent in a healthy cluster, after a failover, so they are named only where they may be the cause. */
    private Observations silence(Observed observed, Observations seen) {
        Set<Clause.Kind> symptoms = Set.of(Clause.Kind.DIVERGED, Clause.Kind.NO_RECOVERY, Clause.Kind.STALL);
        boolean matters = !observed.finals().lost().isEmpty()
                || seen.reasons().stream().map(Clause::kind).anyMatch(symptoms::contains);
        return new Observations(List.of(), List.of(), List.of(), false, matters ? silentLinks : "");
    }

    /** Times in which the cluster should have gone on and did not. */
    private Observations stalls(Observed observed) {
        if (observed.begunNanos() == 0 || (interrupted && liveness.isAsserted())) {
            return FormerRules.listed(Checks.LIVENESS, Observations.NONE, "the run was interrupted");
        }
        return liveness.listed(Liveness.of(observed, scenario.workload(), liveness, outages))
                .observations();
    }
}
