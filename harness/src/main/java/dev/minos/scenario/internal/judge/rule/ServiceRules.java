package dev.minos.scenario.internal.judge.rule;

import dev.minos.scenario.internal.judge.service.FinalResults;
import dev.minos.scenario.internal.judge.service.Liveness;
import dev.minos.scenario.internal.judge.service.Observed;
import dev.minos.scenario.internal.judge.service.RunningTally;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.baseline.LoadFit;
import java.util.List;
import java.util.stream.Stream;

/** The rules on whether the store served and recovered in time. */
final class ServiceRules {
    private ServiceRules() {}

    /**
     * Keeps a run from passing if it ended early because the cluster took too long to recover. Even if the final checks
     * then pass, the run has left out the rest of its faults.
     */
    static Notes recovery(FinishedRun run) {
        Notes last = finalChecks(run).and(WorkloadRules.writeModes(run));
        boolean isExplained = run.isStopped() || last.has(Effect.STORE_FAILED) || last.has(Effect.UNTESTED);
        return run.cluster().missedRecovery() && !isExplained
                ? Notes.of(
                        Effect.UNTESTED.of("the cluster took too long to recover from a fault, so the run ended early"))
                : Notes.NONE;
    }

    static Notes finalChecks(FinishedRun run) {
        Observed observed = run.observed();
        return observed.finals().judged(run.circumstances().liveness().isAsserted(), observed.machine());
    }

    static Notes summary(FinishedRun run) {
        RunningTally tally = run.observed().tally();
        return tally == null ? Notes.NONE : Notes.remark(tally.text() + ".");
    }

    static Notes liveness(FinishedRun run) {
        Observed observed = run.observed();
        Liveness.Rule rule = run.circumstances().liveness();
        RunningTally tally = observed.tally();
        if (tally != null) {
            return rule.listed(tally.stalls());
        }
        if (observed.begunNanos() == 0 || (run.interrupted() && rule.isAsserted())) {
            return Notes.NONE.asCheck(Checks.LIVENESS, FinalResults.INTERRUPTED);
        }
        Notes stalls = Liveness.of(
                observed, run.scenario().workload(), rule, run.circumstances().outages());
        return rule.listed(new Notes(
                stalls.all().stream().map(note -> unlessOfProxies(run, note)).toList()));
    }

    private static Note unlessOfProxies(FinishedRun run, Note note) {
        return run.stallDoubt() != null && run.isStallBehindProxies(note)
                ? Effect.UNTESTED.of(
                        note.kind().saying(note.sentence() + "; inconclusive, because " + run.stallDoubt()))
                : note;
    }

    static Notes overload(FinishedRun run) {
        Observed observed = run.observed();
        return observed.machine().during(observed.begunNanos(), observed.endNanos());
    }

    /**
     * Returns remarks on the load. An author may overload a store on purpose, so that is pointed out only where it may
     * explain the outcome.
     */
    static Notes load(FinishedRun run, Notes earlier) {
        LoadFit fit = run.circumstances().load();
        boolean matters = earlier.has(Effect.UNTESTED) || earlier.has(Clause.Kind.STALL);
        return Notes.remark(fit.change()).and(Notes.remark(matters ? fit.advice() : ""));
    }

    /**
     * Names the links that fell silent. Links also fall silent in a healthy cluster, after a failover, so they are
     * named only where they may be the cause.
     */
    static Notes silentLinks(FinishedRun run, Notes earlier) {
        boolean matters = !run.observed().finals().lost().isEmpty()
                || Stream.of(Clause.Kind.DIVERGED, Clause.Kind.NO_RECOVERY, Clause.Kind.STALL)
                        .anyMatch(earlier::has);
        return matters ? Notes.remark(run.circumstances().silentLinks()) : Notes.NONE;
    }

    /**
     * Notes whether the run failed beyond the store's promises. The online check does not tell a lost value from an
     * invented one, so no promise is cited for its violations.
     */
    static Notes promises(FinishedRun run, Notes earlier) {
        return new BeyondPromise(
                        run.scenario(),
                        run.circumstances().declared(),
                        run.observed().voters().size())
                .decide(run.hasHistory() ? run.modes() : List.of(), run.record(earlier));
    }
}
