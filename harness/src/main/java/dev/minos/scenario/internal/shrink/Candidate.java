package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Plan;
import dev.minos.fault.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Faults to try.
 *
 * @param tail how long the clients go on after the last fault, since some failures show late. In an adaptive plan
 *     the triggers use it up, and zero means that the run ends with the last step
 */
record Candidate(Plan plan, Duration tail) {
    private static final Duration LEAD_IN = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
    private static final long GRAIN_MILLIS = 100;
    private static final Set<Trigger.Event> AFTER_A_FAULT =
            Set.of(Trigger.Event.ELECTION, Trigger.Event.NEW_LEADER, Trigger.Event.RESTART, Trigger.Event.CATCH_UP);

    int size() {
        return plan.steps().size();
    }

    Duration time() {
        return plan.length().plus(tail);
    }

    /** Whether the run ends with the last step, however long its triggers wait. */
    boolean endsWithPlan() {
        return plan.isAdaptive() && tail.isZero();
    }

    /** Whether every step waits for an event that only a fault causes. */
    boolean waitsInVain() {
        return size() > 0
                && plan.steps().stream()
                        .map(Plan.Step::trigger)
                        .allMatch(trigger -> trigger != null && AFTER_A_FAULT.contains(trigger.event()));
    }

    /**
     * Only the steps at these positions, in a run as long as this one: time alone must not be put down to a fault. A step
     * that targets the node of a dropped trigger goes too.
     */
    Candidate keeping(IntPredicate position) {
        PrimitiveIterator.OfInt positions = IntStream.range(0, size()).iterator();
        Plan fewer = plan.retain(step -> position.test(positions.nextInt()));
        Duration rest = time().minus(fewer.length());
        return new Candidate(fewer, rest.isNegative() || (endsWithPlan() && fewer.isAdaptive()) ? Duration.ZERO : rest);
    }

    Candidate with(int position, Plan.Step step) {
        List<Plan.Step> steps = new ArrayList<>(plan.steps());
        steps.set(position, step);
        return new Candidate(new Plan(steps), tail);
    }

    /** Without long times in which no fault is active. Faults that overlap still do. */
    Candidate compact() {
        if (plan.isAdaptive()) {
            // Only the time before the first step is known to be idle.
            Duration idle = plan.steps().get(0).at().minus(LEAD_IN);
            return new Candidate(idle.isNegative() ? plan : plan.after(idle.negated()), Duration.ZERO);
        }
        List<Plan.Step> steps = new ArrayList<>();
        Duration latestStart = LEAD_IN;
        Duration saved = Duration.ZERO;
        for (Plan.Step step : plan.steps()) {
            saved = Collections.max(List.of(saved, step.at().minus(latestStart)));
            Plan.Step moved = step.withTimes(step.at().minus(saved), step.hold());
            steps.add(moved);
            latestStart = Collections.max(List.of(latestStart, moved.end().plus(LONGEST_PAUSE)));
        }
        return new Candidate(new Plan(steps), Collections.min(List.of(tail, LONGEST_PAUSE)));
    }

    /** With recorded times rounded. Written ones stay, since a few milliseconds may matter. */
    Candidate readable() {
        return new Candidate(
                new Plan(plan.steps().stream()
                        .map(step -> step.withTimes(readable(step.at()), readable(step.hold())))
                        .toList()),
                rounded(tail));
    }

    private static Duration readable(Duration time) {
        return time.equals(Duration.ofMillis(time.toMillis())) ? time : rounded(time);
    }

    /** Up to the next tenth of a second. */
    static Duration rounded(Duration time) {
        return Duration.ofMillis((time.toMillis() + GRAIN_MILLIS - 1) / GRAIN_MILLIS * GRAIN_MILLIS);
    }
}
