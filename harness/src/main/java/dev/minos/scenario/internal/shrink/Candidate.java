package dev.minos.scenario.internal.shrink;

import dev.minos.fault.DiskTroubleFault;
import dev.minos.fault.Plan;
import dev.minos.fault.ProcessFault;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.language.Remains;
import dev.minos.fault.internal.language.Trigger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Faults to try.
 *
 * @param tail how long the clients go on after the last fault, since some failures show late. In an adaptive plan
 *     the triggers use it up, and zero means that the run ends with the last step
 * @param widenings those that need a fault are dropped if the plan has none
 * @param rounds how often the plan runs at most
 */
record Candidate(Plan plan, Duration tail, Set<Widening> widenings, int rounds) {
    static final Candidate NO_FAULT = new Candidate(Plan.of(), Duration.ofSeconds(5));
    /** A longer plan is too long to read, and to try fault by fault. */
    static final int FEW = 6;

    private static final Duration LEAD_IN = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
    private static final long GRAIN_MILLIS = 100;
    private static final Set<Remains> DAMAGE = Set.of(Remains.DAMAGED_FILES, Remains.OLD_FILES, Remains.NO_FILES);
    private static final Set<Trigger.Event> AFTER_A_FAULT =
            Set.of(Trigger.Event.ELECTION, Trigger.Event.NEW_LEADER, Trigger.Event.RESTART, Trigger.Event.CATCH_UP);

    Candidate {
        Set<Widening> applicable = EnumSet.noneOf(Widening.class);
        widenings.stream()
                .filter(change -> !plan.steps().isEmpty() || !change.needsFault())
                .forEach(applicable::add);
        widenings = applicable;
    }

    Candidate(Plan plan, Duration tail) {
        this(plan, tail, Set.of(), 1);
    }

    Candidate inRounds(int number) {
        return new Candidate(plan, tail, widenings, number);
    }

    Candidate widened(Set<Widening> changes) {
        return new Candidate(plan, tail, changes, rounds);
    }

    Candidate without(Widening change) {
        return widened(widenings.stream().filter(other -> other != change).collect(Collectors.toSet()));
    }

    Candidate with(Plan other, Duration otherTail) {
        return new Candidate(other, otherTail, widenings, rounds);
    }

    int size() {
        return plan.steps().size();
    }

    Duration time() {
        return plan.length().plus(tail);
    }

    /** The time of a round in which no step waits. Unlike {@link #time}, it lets a step end when another replaces it. */
    Duration leastTime() {
        if (!endsWithPlan()) {
            return time();
        }
        return new Plan(IntStream.range(0, size())
                        .mapToObj(position -> {
                            Plan.Step step = plan.steps().get(position);
                            return replacement(position).isPresent() ? step.withTimes(step.at(), Duration.ZERO) : step;
                        })
                        .toList())
                .length();
    }

    /** The position of the step that comes instead of this one, if any does. */
    OptionalInt replacement(int position) {
        return IntStream.range(position + 1, size())
                .filter(later -> plan.steps().get(later).start() != Plan.Start.WITH)
                .limit(1)
                .filter(later -> plan.steps().get(later).start() == Plan.Start.INSTEAD)
                .findFirst();
    }

    /** Whether the run ends with the last step, however long its triggers wait. */
    boolean endsWithPlan() {
        return plan.isAdaptive() && tail.isZero();
    }

    /** Damage stays after healing, so in rounds it could reach more nodes than any store survives. */
    boolean damagesFiles() {
        return plan.steps().stream()
                .map(step -> Remains.of(step.fault().line()))
                .anyMatch(DAMAGE::contains);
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
        return with(fewer, rest.isNegative() || (endsWithPlan() && fewer.isAdaptive()) ? Duration.ZERO : rest);
    }

    /**
     * Returns the last few steps before the evidence, with the whole of their chains, and without idle time. A first step
     * that the others do not follow stays too, since it may last through all of them.
     *
     * @param suspects after how many steps the cause is most likely complete
     */
    Candidate nearest(int suspects) {
        int end = suspects < 1 ? size() : Math.min(suspects, size());
        int from = chainStart(Math.max(0, end - FEW));
        int to = IntStream.range(end, size())
                .filter(this::beginsChain)
                .findFirst()
                .orElse(size());
        boolean hasBackground = from > 0
                && plan.steps().get(0).end().compareTo(plan.steps().get(1).at()) > 0
                && plan.steps().get(1).start() == Plan.Start.AT;
        return from == 0 && to == size()
                ? this
                : keeping(position -> (from <= position && position < to) || (position == 0 && hasBackground))
                        .compact();
    }

    private int chainStart(int position) {
        return position == 0 || beginsChain(position) ? position : chainStart(position - 1);
    }

    /** Whether a step does not overlap the one before it on purpose. */
    boolean beginsChain(int position) {
        Plan.Start start = plan.steps().get(position).start();
        return start == Plan.Start.AT || start == Plan.Start.THEN;
    }

    Candidate with(int position, Plan.Step step) {
        List<Plan.Step> steps = new ArrayList<>(plan.steps());
        steps.set(position, step);
        return with(new Plan(steps), tail);
    }

    /** Shortens the steps that no other step replaces. The hold of the others is only a limit. */
    Candidate heldAtMost(Duration longest) {
        Candidate result = this;
        for (int i = 0; i < size(); i++) {
            Plan.Step step = plan.steps().get(i);
            if (replacement(i).isEmpty() && step.hold().compareTo(longest) > 0) {
                result = result.with(i, step.withTimes(step.at(), longest));
            }
        }
        return result;
    }

    /** Without long times in which no fault is active, or only a delay of all links. Faults that overlap still do. */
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
        if (steps.size() > 1
                && Widening.delaysLinks(steps.get(0))
                && steps.get(1).start() == Plan.Start.AT) {
            Duration others = new Plan(steps.subList(1, steps.size())).length();
            Plan.Step delay = steps.get(0);
            steps.set(0, delay.withTimes(delay.at(), Collections.min(List.of(delay.hold(), rounded(others)))));
        }
        return with(new Plan(steps), plan.isAdaptive() ? Duration.ZERO : Collections.min(List.of(tail, LONGEST_PAUSE)));
    }

    /**
     * For a single node. The usual fix for an ignored disk error is to exit, and a kill would then find no process, which
     * leaves the run unknown. So a kill that ends a single error becomes a restart.
     */
    Candidate restartingAfterErrors() {
        Candidate result = this;
        for (int i = 1; i < size(); i++) {
            Plan.Step step = plan.steps().get(i);
            if (step.start() == Plan.Start.INSTEAD
                    && step.fault() instanceof ProcessFault kill
                    && kill.verb() == ProcessFault.Verb.KILL
                    && plan.steps().get(i - 1).fault() instanceof DiskTroubleFault error
                    && error.trouble() instanceof DiskTrouble.Once) {
                result = result.with(i, step.withFault(new ProcessFault(ProcessFault.Verb.RESTART, kill.target())));
            }
        }
        return result;
    }

    /** With recorded times rounded. Written ones stay, since a few milliseconds may matter. */
    Candidate readable() {
        return with(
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
