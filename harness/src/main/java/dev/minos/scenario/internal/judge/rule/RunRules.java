package dev.minos.scenario.internal.judge.rule;

import dev.minos.scenario.internal.record.Notes;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Lists every rule that judges a run beside the checks of its modes. The verdict's sentence follows its order.
 */
public final class RunRules {
    /** Each is a pure function of the run, and of the notes of the earlier rules. */
    private static final List<BiFunction<FinishedRun, Notes, Notes>> ALL = List.of(
            alone(NodeRules::crashes),
            alone(FaultRules::tookEffect),
            alone(FaultRules::plan),
            alone(FaultRules::outsideFiles),
            alone(FaultRules::diskLimits),
            alone(FaultRules::testbed),
            alone(NodeRules::damaged),
            alone(FaultRules::purpose),
            alone(ServiceRules::recovery),
            alone(NodeRules::excuses),
            alone(NodeRules::erlangReports),
            alone(FaultRules::forcedStops),
            alone(ServiceRules::finalChecks),
            alone(WorkloadRules::writeModes),
            alone(WorkloadRules::unusedModes),
            alone(WorkloadRules::endedByAnother),
            alone(ServiceRules::summary),
            alone(ServiceRules::liveness),
            alone(WorkloadRules::own),
            alone(WorkloadRules::interruption),
            alone(TrafficRules::links),
            WorkloadRules::limits,
            alone(run -> TrafficRules.of(run).enough()),
            alone(TrafficRules::duringFaults),
            alone(ServiceRules::overload),
            ServiceRules::load,
            alone(WorkloadRules::stoppedAtViolation),
            ServiceRules::silentLinks,
            ServiceRules::promises);

    private RunRules() {}

    private static BiFunction<FinishedRun, Notes, Notes> alone(Function<FinishedRun, Notes> rule) {
        return (run, earlier) -> rule.apply(run);
    }

    public static Notes judge(FinishedRun run) {
        Notes notes = Notes.NONE;
        for (BiFunction<FinishedRun, Notes, Notes> rule : ALL) {
            notes = notes.and(rule.apply(run, notes));
        }
        return notes;
    }
}
