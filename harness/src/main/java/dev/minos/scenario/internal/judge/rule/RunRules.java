package dev.minos.scenario.internal.judge.rule;

import dev.minos.scenario.internal.record.Notes;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Lists every rule that judges a run beside the checks of its modes. The verdict's sentence follows its order.
 */
public final class RunRules {
    static final List<Rule> ALL = List.of(
            Rule.of(NodeRules::crashes),
            Rule.of(FaultRules::tookEffect),
            Rule.of(FaultRules::plan),
            Rule.of(FaultRules::outsideFiles),
            Rule.of(FaultRules::diskLimits),
            Rule.of(FaultRules::testbed),
            Rule.of(NodeRules::damaged),
            Rule.of(FaultRules::purpose),
            Rule.of(ServiceRules::recovery),
            Rule.of(NodeRules::excuses),
            Rule.of(NodeRules::erlangReports),
            Rule.of(FaultRules::forcedStops),
            Rule.of(ServiceRules::finalChecks),
            Rule.of(WorkloadRules::writeModes),
            Rule.of(WorkloadRules::unusedModes),
            Rule.of(WorkloadRules::endedByAnother),
            Rule.of(ServiceRules::summary),
            Rule.of(ServiceRules::liveness),
            Rule.of(WorkloadRules::own),
            Rule.of(WorkloadRules::interruption),
            Rule.of(TrafficRules::links),
            new Rule(WorkloadRules::limits),
            Rule.of(run -> TrafficRules.of(run).enough()),
            Rule.of(TrafficRules::duringFaults),
            Rule.of(ServiceRules::overload),
            new Rule(ServiceRules::load),
            Rule.of(WorkloadRules::stoppedAtViolation),
            new Rule(ServiceRules::silentLinks),
            new Rule(ServiceRules::promises));

    private RunRules() {}

    /** @param notes a pure function of the run, and of the notes of the earlier rules */
    record Rule(BiFunction<FinishedRun, Notes, Notes> notes) {
        static Rule of(Function<FinishedRun, Notes> notes) {
            return new Rule((run, earlier) -> notes.apply(run));
        }
    }

    public static Notes judge(FinishedRun run) {
        Notes notes = Notes.NONE;
        for (Rule rule : ALL) {
            notes = notes.and(rule.notes().apply(run, notes));
        }
        return notes;
    }
}
