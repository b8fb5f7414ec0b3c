package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Faults to try.
 *
 * @param tail how long the clients go on after the last fault, since some failures show late
 */
record Candidate(Plan plan, Duration tail) {
    private static final Duration LEAD_IN = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
    private static final long GRAIN_MILLIS = 100;

    int size() {
        return plan.steps().size();
    }

    Duration time() {
        return plan.length().plus(tail);
    }

    /** Only the steps at these positions, in a run as long as this one: time alone must not be put down to a fault. */
    Candidate keeping(IntPredicate position) {
        Iterator<Integer> positions = IntStream.range(0, size()).iterator();
        Plan fewer = plan.retain(step -> position.test(positions.next()));
        return new Candidate(fewer, Collections.max(List.of(Duration.ZERO, time().minus(fewer.length()))));
    }

    Candidate with(int position, Plan.Step step) {
        List<Plan.Step> steps = new ArrayList<>(plan.steps());
        steps.set(position, step);
        return new Candidate(new Plan(steps), tail);
    }

    /** Without long times in which no fault is active. Faults that overlap still do. */
    Candidate compact() {
        if (plan.isAdaptive()) {
            // Its idle time is not known in advance.
            return this;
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

    /** With times that a person would write. */
    Candidate readable() {
        return new Candidate(
                new Plan(plan.steps().stream()
                        .map(step -> step.withTimes(rounded(step.at()), rounded(step.hold())))
                        .toList()),
                rounded(tail));
    }

    /** Up to the next tenth of a second. */
    static Duration rounded(Duration time) {
        return Duration.ofMillis((time.toMillis() + GRAIN_MILLIS - 1) / GRAIN_MILLIS * GRAIN_MILLIS);
    }
}
