package dev.minos.testbed.fit;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.scenario.Condition;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Takes faults out of a scenario's schedule and plan. */
public final class FaultOmission {
    private FaultOmission() {}

    /**
     * Returns the scenario without its impossible faults. A step that loses all its faults is dropped.
     *
     * @param rewrite applied to each line first
     * @param leftOut gets each omitted line, quoted
     */
    public static Scenario of(
            Scenario scenario, UnaryOperator<String> rewrite, Predicate<Fault> isPossible, Consumer<String> leftOut) {
        Predicate<String> stays = line -> {
            boolean possible = isPossible.test(Fault.parse(rewrite.apply(line)));
            if (!possible) {
                leftOut.accept("'" + line + "'");
            }
            return possible;
        };
        List<Step> schedule = new ArrayList<>();
        for (Step step : scenario.schedule()) {
            List<String> faults =
                    step.faults().stream().filter(stays).map(rewrite).toList();
            if (!faults.isEmpty() || step.faults().isEmpty()) {
                // The omitted fault may be the one that causes the step's conditions.
                List<Condition> reach = faults.size() == step.faults().size() ? step.reach() : List.of();
                schedule.add(
                        new Step(step.before(), faults, step.hold(), step.drawn(), step.until(), step.on(), reach));
            }
        }
        List<Plan.Step> plan = scenario
                .plan()
                .retain(step -> stays.test(step.fault().line()))
                .steps()
                .stream()
                .map(step ->
                        step.withFault(Fault.parse(rewrite.apply(step.fault().line()))))
                .toList();
        return ScenarioBuilder.of(scenario, draft -> {
            draft.schedule = schedule;
            draft.plan = new Plan(plan);
        });
    }
}
