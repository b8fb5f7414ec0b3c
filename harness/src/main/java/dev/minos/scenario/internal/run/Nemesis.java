package dev.minos.scenario.internal.run;

import dev.minos.fault.Fault;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.Plan;
import dev.minos.fault.PlanRunner;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.scenario.internal.client.RunState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Follows a fault schedule while clients run. Belongs to one thread. It ends when its time is over, when what it is to
 * bring about has been seen, or when the run is interrupted; everything it broke is healed by then.
 */
public final class Nemesis {
    private static final Duration LEADER_PATIENCE = Duration.ofSeconds(10);
    private static final Pattern LEADER = Pattern.compile("\\b(leader|followers?)\\b");
    private static final long GLANCE_NANOS = Duration.ofMillis(50).toNanos();

    private final Injector injector;
    private final RunState state;
    private final AcknowledgedWrites writes;
    private final Runnable beforehand;
    private final BooleanSupplier hasLeader;
    private final BooleanSupplier seen;
    /** Those of the last step. */
    private List<Injection> last = List.of();

    /**
     * @param beforehand what is done before each fault, by whichever thread will inject it
     * @param hasLeader whether the cluster has one at the moment
     * @param seen whether the faults have brought about what they should; asked after each round
     */
    Nemesis(
            Injector injector,
            RunState state,
            AcknowledgedWrites writes,
            Runnable beforehand,
            BooleanSupplier hasLeader,
            BooleanSupplier seen) {
        this.injector = injector;
        this.state = state;
        this.writes = writes;
        this.beforehand = beforehand;
        this.hasLeader = hasLeader;
        this.seen = seen;
    }

    /** What the scenario says, for its time. */
    void follow(Scenario scenario, long seed) {
        long deadline = System.nanoTime() + scenario.timing().time().toNanos();
        if (scenario.plan().steps().isEmpty()) {
            if (scenario.schedule().isEmpty()) {
                sleepUntil(deadline);
            } else {
                repeat(scenario.schedule(), deadline, new SplittableRandom(seed));
            }
        } else {
            follow(scenario.plan(), seed);
            sleepUntil(deadline);
        }
    }

    /** The schedule once, however long healing takes, then again and again until its next step does not fit into the time. */
    private void repeat(List<Step> schedule, long deadline, SplittableRandom seeds) {
        for (boolean again = false; !state.ending(); again = true) {
            for (Step step : schedule) {
                if (again && System.nanoTime() + step.length().toNanos() > deadline) {
                    sleepUntil(seen.getAsBoolean() ? System.nanoTime() : deadline);
                    return;
                }
                perform(step, seeds.nextLong());
                if (state.ending() || (!step.faults().isEmpty() && seen.getAsBoolean())) {
                    return;
                }
            }
        }
    }

    private void perform(Step step, long seed) {
        pass(step.before(), step.faults().isEmpty() ? step.until() : null);
        if (step.faults().isEmpty() || state.ending()) {
            return;
        }
        if (step.drawn() != null) {
            draw(step, step.drawn(), seed);
            return;
        }
        // What could not be undone then may be undone now.
        last.forEach(Injection::close);
        step.faults().forEach(this::prepare);
        Deque<Injection> newestFirst = new ArrayDeque<>();
        try {
            for (String line : step.faults()) {
                newestFirst.push(injector.inject(Fault.parse(line)));
            }
            pass(step.hold(), step.until());
        } finally {
            newestFirst.forEach(Injection::close);
            last = List.copyOf(newestFirst);
        }
    }

    /** Waits for the time, and then for the condition, up to its limit. */
    private void pass(Duration time, Step.@Nullable Until until) {
        long start = System.nanoTime();
        writes.reset();
        sleepUntil(start + time.toNanos());
        while (until != null
                && writes.count() < until.writes()
                && System.nanoTime() - start < until.within().toNanos()
                && !state.ending()) {
            LockSupport.parkNanos(GLANCE_NANOS);
        }
    }

    private void draw(Step step, Step.Drawn drawn, long seed) {
        long end = System.nanoTime() + step.hold().toNanos();
        List<Fault> faults = step.faults().stream().map(Fault::parse).toList();
        Plan plan = drawn.pattern().plan(faults, drawn.rhythm(), step.hold(), seed);
        follow(plan, seed);
        sleepUntil(end);
    }

    private void follow(Plan plan, long seed) {
        new PlanRunner(injector, seed, state::ending, fault -> prepare(fault.line())).follow(plan);
    }

    /** Whether one must know who leads to know whom a fault's line means. */
    public static boolean meansTheLeader(String line) {
        return LEADER.matcher(line).find();
    }

    /** Between two leaders a fault that is aimed at the leader would hit nobody. */
    private void prepare(String line) {
        beforehand.run();
        if (!meansTheLeader(line)) {
            return;
        }
        long deadline = System.nanoTime() + LEADER_PATIENCE.toNanos();
        while (!state.ending() && !hasLeader.getAsBoolean() && System.nanoTime() < deadline) {
            LockSupport.parkNanos(GLANCE_NANOS);
        }
    }

    private void sleepUntil(long deadlineNanos) {
        for (long left = deadlineNanos - System.nanoTime();
                left > 0 && !state.ending();
                left = deadlineNanos - System.nanoTime()) {
            LockSupport.parkNanos(Math.min(left, GLANCE_NANOS));
        }
    }
}
