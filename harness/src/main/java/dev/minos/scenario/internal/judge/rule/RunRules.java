package dev.minos.scenario.internal.judge.rule;

import dev.minos.scenario.internal.record.Notes;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Lists every rule that judges a run beside the checks of its modes. {@code docs/design/verdicts.md} has the same list,
 * and the verdict's sentence follows its order.
 */
public final class RunRules {
    static final List<Rule> ALL = List.of(
            Rule.of("crashes", NodeRules::crashes),
            Rule.of("faults", FaultRules::tookEffect),
            Rule.of("plan", FaultRules::plan),
            Rule.of("outside-files", FaultRules::outsideFiles),
            Rule.of("disk-limits", FaultRules::diskLimits),
            Rule.of("testbed", FaultRules::testbed),
            Rule.of("damaged-nodes", NodeRules::damaged),
            Rule.of("purpose", FaultRules::purpose),
            Rule.of("recovery", ServiceRules::recovery),
            Rule.of("excuses", NodeRules::excuses),
            Rule.of("erlang-reports", NodeRules::erlangReports),
            Rule.of("forced-stops", FaultRules::forcedStops),
            Rule.of("final-checks", ServiceRules::finalChecks),
            Rule.of("write-modes", WorkloadRules::writeModes),
            Rule.of("unused-modes", WorkloadRules::unusedModes),
            Rule.of("early-end", WorkloadRules::endedByAnother),
            Rule.of("summary", ServiceRules::summary),
            Rule.of("liveness", ServiceRules::liveness),
            Rule.of("workload", WorkloadRules::own),
            Rule.of("interruption", WorkloadRules::interruption),
            Rule.of("links", TrafficRules::links),
            new Rule("limits", WorkloadRules::limits),
            Rule.of("traffic", run -> TrafficRules.of(run).enough()),
            Rule.of("traffic-during-faults", TrafficRules::duringFaults),
            Rule.of("overload", ServiceRules::overload),
            new Rule("load", ServiceRules::load),
            Rule.of("early-stop", WorkloadRules::stoppedAtViolation),
            new Rule("silent-links", ServiceRules::silentLinks),
            new Rule("promises", ServiceRules::promises));

    private RunRules() {}

    /** @param notes a pure function of the run, and of the notes of the earlier rules */
    record Rule(String name, BiFunction<FinishedRun, Notes, Notes> notes) {
        static Rule of(String name, Function<FinishedRun, Notes> notes) {
            return new Rule(name, (run, earlier) -> notes.apply(run));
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
