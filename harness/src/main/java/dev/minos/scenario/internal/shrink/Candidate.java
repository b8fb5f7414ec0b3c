package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Plan;
import dev.minos.fault.PowerFault;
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
 * @param age how much longer the warm-up lasts; see {@link Aging}
 */
record Candidate(Plan plan, Duration tail, Duration age) {
    static final Candidate NO_FAULT = new Candidate(Plan.of(), Duration.ofSeconds(5));
    /** A longer plan is too long to read, and to try fault by fault. */
    static final int FEW = 6;

    private static final Duration LEAD_IN = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
    private static final long GRAIN_MILLIS = 100;
    private static final Set<Trigger.Event> AFTER_A_FAULT =
            Set.of(Trigger.Event.ELECTION, Trigger.Event.NEW_LEADER, Trigger.Event.RESTART, Trigger.Event.CATCH_UP);

    Candidate(Plan plan, Duration tail) {
        this(plan, tail, Duration.ZERO);
    }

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
        return new Candidate(
                fewer, rest.isNegative() || (endsWithPlan() && fewer.isAdaptive()) ? Duration.ZERO : rest, age);
    }

    Candidate with(int position, Plan.Step step) {
        List<Plan.Step> steps = new ArrayList<>(plan.steps());
        steps.set(position, step);
        return new Candidate(new Plan(steps), tail, age);
    }

    /** Without long times in which no fault is active. Faults that overlap still do. */
    Candidate compact() {
        List<Plan.Step> steps = new ArrayList<>();
        Duration latestStart = LEAD_IN;
        Duration saved = Duration.ZERO;
        Duration hold = Duration.ZERO;
        Duration end = Duration.ZERO;
        for (Plan.Step step : plan.steps()) {
            // The end of the step before, counted like this one's start.
            Duration busy =
                    step.start() == Plan.Start.WITH || step.start() == Plan.Start.INSTEAD ? hold : Duration.ZERO;
            Duration at = Collections.min(List.of(step.at(), busy.plus(LONGEST_PAUSE)));
            if (step.start() == Plan.Start.AT) {
                saved = Collections.max(List.of(saved, step.at().minus(latestStart)));
                at = step.at().minus(saved);
                end = Duration.ZERO;
            }
            Plan.Step moved = step.withTimes(at, step.hold());
            steps.add(moved);
            hold = step.hold();
            end = end.minus(busy).plus(moved.end());
            latestStart = Collections.max(List.of(latestStart, end.plus(LONGEST_PAUSE)));
        }
        return new Candidate(
                new Plan(steps), plan.isAdaptive() ? Duration.ZERO : Collections.min(List.of(tail, LONGEST_PAUSE)));
    }

    /** Three rounds of these faults, which fail more often than one if a failure takes luck. */
    Candidate repeated() {
        Duration round = plan.length().plus(LONGEST_PAUSE);
        return new Candidate(plan.and(plan.after(round)).and(plan.after(round.multipliedBy(2))), tail, age);
    }

    /** A power failure at a fixed time meets the same step of the store only by luck, so a short plan is repeated. */
    Candidate repeatedIfLucky() {
        boolean crashes = plan.steps().stream().anyMatch(step -> step.fault() instanceof PowerFault);
        return crashes && !plan.isAdaptive() && repeated().size() <= FEW ? repeated() : this;
    }

    /** Returns these faults once the others are over. Several chains cannot all wait for that, so they stay as they are. */
    Candidate after(Plan first) {
        if (first.steps().isEmpty()
                || plan.steps().stream()
                                .filter(step -> step.start() == Plan.Start.AT)
                                .count()
                        != 1) {
            return this;
        }
        List<String> lines = new ArrayList<>(plan.after(LEAD_IN).lines());
        lines.set(0, "then " + lines.get(0));
        lines.addAll(0, first.lines());
        return new Candidate(Plan.parse(lines), Duration.ZERO, age);
    }

    /** With recorded times rounded. Written ones stay, since a few milliseconds may matter. */
    Candidate readable() {
        return new Candidate(
                new Plan(plan.steps().stream()
                        .map(step -> step.withTimes(readable(step.at()), readable(step.hold())))
                        .toList()),
                rounded(tail),
                age);
    }

    private static Duration readable(Duration time) {
        return time.equals(Duration.ofMillis(time.toMillis())) ? time : rounded(time);
    }

    /** Up to the next tenth of a second. */
    static Duration rounded(Duration time) {
        return Duration.ofMillis((time.toMillis() + GRAIN_MILLIS - 1) / GRAIN_MILLIS * GRAIN_MILLIS);
    }
}
