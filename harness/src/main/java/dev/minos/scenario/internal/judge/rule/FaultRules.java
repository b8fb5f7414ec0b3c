package dev.minos.scenario.internal.judge.rule;

import dev.minos.scenario.internal.judge.service.ClusterFacts;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.timeline.FaultOutcomes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The rules that check whether the testbed did what the scenario asks for. */
final class FaultRules {
    private FaultRules() {}

    static Notes tookEffect(FinishedRun run) {
        return new Notes(unverified(run).stream()
                .map(Clause.Kind.FAULT_NOT_VERIFIED::saying)
                .map(Effect.UNTESTED::of)
                .toList());
    }

    private static List<String> unverified(FinishedRun run) {
        FaultOutcomes outcomes = run.cluster().outcomes();
        List<String> unverified = new ArrayList<>();
        boolean othersSuffice =
                run.policy().toleratesUnverifiedFaults() && !outcomes.spans().isEmpty();
        if (!othersSuffice && !run.isStopped()) {
            unverified.addAll(outcomes.unshown());
        }
        if (!run.policy().toleratesSkippedFaults()) {
            outcomes.skipped().stream().distinct().forEach(unverified::add);
        }
        if (run.scenario().rounds() > 1) {
            // The rule {@code purpose} already names the steps that took effect in no round.
            unverified.retainAll(outcomes.forcedStops());
        }
        if (run.scenario().breaks() && (run.traffic().windows().isEmpty() || outcomes.metNothing())) {
            unverified.add("no fault took effect");
        }
        return unverified;
    }

    static Notes plan(FinishedRun run) {
        FaultOutcomes outcomes = run.cluster().outcomes();
        List<String> cutShort = outcomes.cutShort().stream().distinct().toList();
        return Effect.UNTESTED
                .ofAll(run.policy().holdsToPlan() ? outcomes.late() : List.of())
                .and(
                        run.policy().toleratesHealingByHand() || run.interrupted()
                                ? Notes.remark(
                                        cutShort.stream().map(one -> one + ".").collect(Collectors.joining(" ")))
                                : Effect.UNTESTED.ofAll(cutShort));
    }

    /**
     * Makes the run unknown if its disk faults may have missed the store's data. A power failure that spares the
     * store's log shows nothing.
     */
    static Notes outsideFiles(FinishedRun run) {
        String doubt = run.diskDoubt();
        return doubt == null ? Notes.NONE : Notes.of(Effect.UNTESTED.of(Clause.Kind.OUTSIDE_FILES.saying(doubt)));
    }

    /**
     * Notes each simulated disk that did not act like a real one. That does not affect a pass, but {@code Verdicts}
     * makes a failure unknown.
     */
    static Notes diskLimits(FinishedRun run) {
        return new Notes(run.circumstances().diskLimits().stream()
                .map(Clause.Kind.TESTBED_LIMIT::saying)
                .map(Effect.FACT::of)
                .toList());
    }

    /**
     * Notes the testbed's failures. A fault that stays unhealed because its node cannot start again is the store's
     * failure instead.
     */
    static Notes testbed(FinishedRun run) {
        if (run.isStopped()) {
            return Notes.NONE;
        }
        ClusterFacts cluster = run.cluster();
        List<String> down = List.of();
        if (cluster.missedRecovery()) {
            down = cluster.nodes();
        } else if (!cluster.crashes().found().isEmpty()) {
            down = cluster.crashes().exited();
        }
        return Effect.TESTBED_FAILED
                .ofAll(run.observed().troubles())
                .and(Effect.TESTBED_FAILED.ofAll(cluster.outcomes().unhealedApartFrom(down)))
                .and(new Notes(run.observed().finals().notes().with(Effect.TESTBED_FAILED)));
    }

    /** Makes the run unknown if a condition, a second build or a log line that the scenario requires did not appear. */
    static Notes purpose(FinishedRun run) {
        ClusterFacts cluster = run.cluster();
        List<String> missed = new ArrayList<>(cluster.missedConditions());
        if (cluster.missedSecondBuild() && !run.isStopped()) {
            missed.add("no node was seen to run the second build");
        }
        cluster.missingEvidence().forEach(words -> missed.add("no node's log contains '" + words + "'"));
        return Effect.UNTESTED.ofAll(missed);
    }

    static Notes forcedStops(FinishedRun run) {
        return Notes.remark(run.cluster().outcomes().forcedStopsApartFrom(unverified(run)));
    }
}
