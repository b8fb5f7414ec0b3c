package dev.minos.scenario.internal.execute;

import dev.minos.fault.Fault;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.Targets;
import dev.minos.fault.internal.plan.PlanRunner;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.execute.event.EventMonitor;
import dev.minos.scenario.internal.execute.reach.Conditions;
import dev.minos.scenario.internal.execute.reach.Rounds;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Injects the faults of a scenario while the clients run. It ends when the time is over, when the intended violation
 * has been seen, or when the run is interrupted, and has healed its faults by then. It belongs to one thread.
 */
public final class Nemesis {
    private static final Duration LEADER_PATIENCE = Duration.ofSeconds(10);
    /** The old and the new leader can disagree only once the new one has served for a while. */
    private static final Duration AFTER_FAILOVER = Duration.ofSeconds(1);

    private static final int WRITES_BETWEEN_ROUNDS = 5;
    /**
     * The time beyond the recovery deadline that a cluster gets to accept writes after a round, so that a longer wait
     * counts as a stall.
     */
    private static final Duration BEYOND_A_STALL = Duration.ofSeconds(2);

    private static final long GLANCE_NANOS = Duration.ofMillis(50).toNanos();

    private final Injector injector;
    private final BooleanSupplier hasEnded;
    private final AcknowledgedWrites writes;

    private final Supplier<@Nullable String> leader;
    private final BooleanSupplier seen;
    private final Conditions conditions;
    /** The deviations from the plan in the current round, or in the first pass through a schedule. */
    private final List<String> deviations = new ArrayList<>();
    /** The injections of the latest step. */
    private List<Injection> last = List.of();

    /**
     * @param leader returns the current leader, or null
     * @param seen returns whether the faults have caused the intended violation; it is asked after each round
     */
    Nemesis(
            Injector injector,
            BooleanSupplier hasEnded,
            AcknowledgedWrites writes,
            Supplier<@Nullable String> leader,
            BooleanSupplier seen,
            Conditions conditions) {
        this.conditions = conditions;
        this.injector = injector;
        this.hasEnded = hasEnded;
        this.writes = writes;

        this.leader = leader;
        this.seen = seen;
    }

    /**
     * Injects the scenario's faults for its time. Returns a clause for each late step, unless some round ran as
     * planned.
     */
    List<String> follow(Scenario scenario, long seed, EventMonitor events) {
        injector.observe(events);
        events.beginFaults();
        List<List<Boolean>> rounds = new ArrayList<>();
        List<String> late = new ArrayList<>();
        boolean hasRunAsWritten = false;
        do {
            deviations.clear();
            List<Boolean> effects = round(scenario, seed + rounds.size(), events);
            rounds.add(effects);
            // In a round in which a step is skipped, that step cannot be late.
            hasRunAsWritten |= deviations.isEmpty() && !effects.contains(false);
            late.addAll(late.isEmpty() ? deviations : List.of());
        } while (rounds.size() < scenario.rounds() && recovers(scenario.timing()));
        if (scenario.rounds() > 1) {
            conditions.ran(new Rounds(rounds), seen.getAsBoolean());
        }
        return hasRunAsWritten ? List.of() : late;
    }

    /** Gives the clients time to observe the effects of a round, and returns whether another round can follow. */
    private boolean recovers(Timing timing) {
        pass(
                timing.quiet(),
                new Step.Until(WRITES_BETWEEN_ROUNDS, timing.recoverWithin().plus(BEYOND_A_STALL)));
        return !hasEnded.getAsBoolean() && writes.count() >= WRITES_BETWEEN_ROUNDS && !seen.getAsBoolean();
    }

    /** Runs one round, and returns for each step of the plan whether it took effect. */
    private List<Boolean> round(Scenario scenario, long seed, EventMonitor events) {
        if (lines(scenario).flatMap(line -> Alias.in(line).stream()).anyMatch(Alias::isFixed)) {
            Optional.ofNullable(awaitLeader()).ifPresent(events::bind);
        }
        Duration time = scenario.timing().time();
        long deadline = System.nanoTime() + time.toNanos();
        if (scenario.plan().steps().isEmpty()) {
            if (scenario.schedule().isEmpty()) {
                sleepUntil(deadline);
            } else {
                repeat(scenario.schedule(), deadline, new SplittableRandom(seed));
            }
            return List.of();
        }
        PlanRunner runner = runner(seed, hasEnded);
        runner.follow(scenario.plan(), time.equals(Timing.AS_PLANNED) ? null : time);
        deviations.addAll(runner.deviations());
        sleepUntil(deadline);
        return runner.effects();
    }

    private static Stream<String> lines(Scenario scenario) {
        return Stream.concat(
                scenario.plan().steps().stream().map(step -> step.fault().line()),
                scenario.schedule().stream().flatMap(step -> step.faults().stream()));
    }

    /**
     * Runs the schedule once, however long healing takes, and then repeats it until its next step does not fit into the
     * time.
     */
    private void repeat(List<Step> schedule, long deadline, SplittableRandom seeds) {
        for (boolean again = false; !hasEnded.getAsBoolean(); again = true) {
            for (List<Step> group : TriggeredSteps.groups(schedule)) {
                Step step = group.get(group.size() - 1);
                Plan triggered = step.on() == null ? null : TriggeredSteps.plan(group);
                Duration length = triggered == null ? step.length() : triggered.length();
                if (again && System.nanoTime() + length.toNanos() > deadline) {
                    sleepUntil(seen.getAsBoolean() ? System.nanoTime() : deadline);
                    return;
                }
                if (triggered == null) {
                    perform(step, seeds.nextLong());
                } else if (again) {
                    // The trigger had its chance in the first pass, so it is no deviation if the time ends while it
                    // waits.
                    BooleanSupplier isOver = () -> hasEnded.getAsBoolean()
                            || (System.nanoTime() > deadline && injector.open().isEmpty());
                    runner(seeds.nextLong(), isOver).follow(triggered, Timing.ENDLESS);
                } else {
                    Duration left = Duration.ofNanos(deadline - System.nanoTime());
                    PlanRunner runner = runner(seeds.nextLong(), hasEnded);
                    runner.follow(triggered, TriggeredSteps.firstPass(group, left));
                    deviations.addAll(runner.deviations());
                }
                if (hasEnded.getAsBoolean() || (!step.faults().isEmpty() && seen.getAsBoolean())) {
                    return;
                }
            }
        }
    }

    private void perform(Step step, long seed) {
        pass(step.before(), step.faults().isEmpty() ? step.until() : null);
        if (step.faults().isEmpty() || hasEnded.getAsBoolean()) {
            return;
        }
        if (step.drawn() != null) {
            draw(step, step.drawn(), seed);
            return;
        }
        // A fault of the previous step that could not be healed may be healable now.
        last.forEach(Injection::close);
        step.faults().forEach(this::prepare);
        conditions.awaitServingLeader(step, leader);
        if (hasEnded.getAsBoolean()) {
            return;
        }
        Conditions.OfStep reach = conditions.of(step);
        Deque<Injection> newestFirst = new ArrayDeque<>();
        try {
            for (String line : step.faults()) {
                newestFirst.push(injector.inject(Fault.parse(line)));
            }
            long start = System.nanoTime();
            writes.reset();
            boolean hasFailedOver = reach.hold();
            Duration rest = step.hold().minusNanos(System.nanoTime() - start);
            boolean needsTraffic = step.until() == null && rest.compareTo(AFTER_FAILOVER) < 0;
            if (hasFailedOver) {
                pass(needsTraffic ? AFTER_FAILOVER : rest, step.until());
            } else {
                passFrom(start, step.hold(), step.until());
            }
        } finally {
            newestFirst.forEach(Injection::close);
            last = List.copyOf(newestFirst);
        }
        reach.healed();
        if (reach.needsNextNode()
                && step.faults().stream().anyMatch(line -> Alias.in(line).contains(Alias.NEXT))) {
            pass(AFTER_FAILOVER, step.until());
            perform(step, seed);
        }
    }

    /**
     * Waits for {@code time}, and then until enough writes are acknowledged or the limit of {@code until} is reached.
     */
    private void pass(Duration time, Step.@Nullable Until until) {
        writes.reset();
        passFrom(System.nanoTime(), time, until);
    }

    private void passFrom(long start, Duration time, Step.@Nullable Until until) {
        sleepUntil(start + time.toNanos());
        while (until != null
                && writes.count() < until.writes()
                && System.nanoTime() - start < until.within().toNanos()
                && !hasEnded.getAsBoolean()) {
            LockSupport.parkNanos(GLANCE_NANOS);
        }
    }

    private void draw(Step step, Step.Drawn drawn, long seed) {
        long end = System.nanoTime() + step.hold().toNanos();
        List<Fault> faults = step.faults().stream().map(Fault::parse).toList();
        Plan plan = drawn.pattern().plan(faults, drawn.rhythm(), step.hold(), seed);
        runner(seed, hasEnded).follow(plan);
        sleepUntil(end);
    }

    private PlanRunner runner(long seed, BooleanSupplier isOver) {
        return new PlanRunner(injector, seed, isOver, fault -> prepare(fault.line()));
    }

    /** Waits for a leader if the fault depends on one, because during an election it would hit no node. */
    private void prepare(String line) {
        if (Targets.dependOnTheCurrentLeader(Fault.parse(line))) {
            awaitLeader();
        }
    }

    private @Nullable String awaitLeader() {
        long deadline = System.nanoTime() + LEADER_PATIENCE.toNanos();
        while (!hasEnded.getAsBoolean() && System.nanoTime() < deadline) {
            String node = leader.get();
            if (node != null) {
                return node;
            }
            LockSupport.parkNanos(GLANCE_NANOS);
        }
        return null;
    }

    private void sleepUntil(long deadlineNanos) {
        for (long left = deadlineNanos - System.nanoTime();
                left > 0 && !hasEnded.getAsBoolean();
                left = deadlineNanos - System.nanoTime()) {
            LockSupport.parkNanos(Math.min(left, GLANCE_NANOS));
        }
    }
}
