package dev.minos.scenario.internal.execute;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns the triggered steps of a schedule into plans. Most events are caused by a fault and are over once it has been
 * healed, so a step with a trigger and no wait is armed as the step before it begins.
 */
final class TriggeredSteps {
    private static final Duration LEAST_WAIT = Duration.ofSeconds(10);

    private TriggeredSteps() {}

    /** Returns the schedule in groups of steps that run together. All steps of a group but the first have a trigger. */
    static List<List<Step>> groups(List<Step> schedule) {
        List<List<Step>> groups = new ArrayList<>();
        boolean isOpen = false;
        for (Step step : schedule) {
            if (!isOpen || step.on() == null || !step.before().isZero()) {
                groups.add(new ArrayList<>());
            }
            groups.get(groups.size() - 1).add(step);
            isOpen = !step.faults().isEmpty() && step.drawn() == null;
        }
        return groups;
    }

    static Plan plan(List<Step> group) {
        List<Plan.Step> steps = new ArrayList<>();
        for (Step step : group) {
            Step.Until until = step.until();
            for (int i = 0; i < step.faults().size(); i++) {
                steps.add(new Plan.Step(
                        i == 0 ? step.before() : Duration.ZERO,
                        step.hold(),
                        Fault.parse(step.faults().get(i)),
                        Plan.Start.WITH,
                        i == 0 ? step.on() : null,
                        until == null ? null : new Plan.Until(until.writes(), until.within())));
            }
        }
        return new Plan(steps);
    }

    /**
     * Returns how long triggers may wait in the first pass, which always completes: the time that is left, or their
     * limits.
     */
    static Duration firstPass(List<Step> group, Duration left) {
        Duration needed = Duration.ZERO;
        for (Step step : group) {
            Trigger on = step.on();
            Duration wait = on == null ? Duration.ZERO : on.limit() == null ? LEAST_WAIT : on.limit();
            needed = needed.plus(step.length()).plus(wait);
        }
        return needed.compareTo(left) > 0 ? needed : left;
    }
}
