package dev.minos.fault.internal.plan;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.Durations;
import dev.minos.fault.internal.support.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes a plan: injects every step at its time or its event and heals it when it has been active for its duration. Injecting and
 * healing take time (a probe waits, a node starts), so each step has a thread of its own and none delays another.
 * Belongs to the thread that calls it.
 */
public final class PlanRunner {
    private static final long GLANCE_NANOS = 5_000_000;
    /** Everything that heals has a patience of its own; a rolling restart has it for each node. */
    private static final Duration LAST_HEALS = Duration.ofMinutes(10);
    /** So long after the plan's end a step may still begin that had to wait for its turn. */
    private static final Duration LAST_TURNS = Duration.ofSeconds(10);

    private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(10);

    private final Injector injector;
    private final long seed;
    private final BooleanSupplier isOver;
    private final Consumer<Fault> beforehand;
    private final AtomicInteger origins = new AtomicInteger();
    private List<Execution> followed = List.of();

    /**
     * The seed determines each step's random choices, independently of the other steps. {@code isOver} is polled; once
     * it returns true, active faults are healed and no new one begins. {@code beforehand} is called on the step's
     * thread when the step is due, and may wait until a target exists.
     */
    public PlanRunner(Injector injector, long seed, BooleanSupplier isOver, Consumer<Fault> beforehand) {
        this.injector = injector;
        this.seed = seed;
        this.isOver = isOver;
        this.beforehand = beforehand;
    }

    /**
     * Returns when the plan has finished or was stopped early, and all its faults are healed. A trigger without a limit
     * waits for ten seconds.
     */
    public void follow(Plan plan) {
        follow(plan, null);
    }

    /**
     * Follows a plan until it has finished or was stopped early, and all its faults are healed.
     *
     * @param phase the length of the fault phase, at whose end triggers stop waiting; null if the plan sets its end
     */
    public void follow(Plan plan, @Nullable Duration phase) {
        long origin = System.nanoTime();
        StepTimes.Due start = new StepTimes.Due(0, injector.nanos());
        ExecutorService hands = Executors.newCachedThreadPool(Threads.named("minos-plan"));
        Bounds bounds = new Bounds(origin, origin + plan.length().toNanos(), phase);
        Random seeds = new Random(seed);
        Map<String, Lock> turns = new HashMap<>();
        List<Execution> executions = new ArrayList<>();
        Duration patience = plan.length().plus(LAST_HEALS);
        Execution previous = null;
        for (Plan.Step step : plan.steps()) {
            Lock turn = turns.computeIfAbsent(step.fault().line(), line -> new ReentrantLock(true));
            previous = new Execution(step, new Random(seeds.nextLong()), turn, bounds, previous);
            previous.planned = step.start() == Plan.Start.AT && step.trigger() == null ? start.after(step.at()) : null;
            executions.add(previous);
            patience = patience.plus(step.trigger() == null ? Duration.ZERO : bounds.limit(step.trigger()))
                    .plus(step.until() == null ? Duration.ZERO : step.until().within());
        }
        try {
            for (Execution execution : executions) {
                if (execution.before == null
                        && !await(origin + execution.step.at().toNanos())) {
                    break;
                }
                hands.execute(execution::run);
            }
        } finally {
            end(hands, patience);
        }
        followed = executions;
    }

    /** Returns for each step of the plan that was followed last whether its fault took effect and was healed. */
    public List<Boolean> effects() {
        return followed.stream().map(execution -> execution.wasEffective).toList();
    }

    /** Returns a clause for each step of that plan which was so late that a written overlap or order did not happen. */
    public List<String> deviations() {
        return StepTimes.deviations(
                followed.stream().flatMap(one -> Stream.ofNullable(one.times)).toList());
    }

    /** The times of one execution of a plan. */
    private record Bounds(
            long originNanos,
            long plannedEndNanos,
            @Nullable Duration phase) {
        /** How long a trigger that is armed now may wait. */
        Duration limit(Trigger trigger) {
            Duration own = trigger.limit();
            if (phase == null) {
                return own == null ? DEFAULT_LIMIT : own;
            }
            Duration left = phase.minusNanos(System.nanoTime() - originNanos);
            return own != null && own.compareTo(left) < 0 ? own : left;
        }
    }

    /** One step on its thread. Others read only its volatile fields. */
    private final class Execution {
        private final Plan.Step step;
        private final Random chance;
        private final Lock turn;
        private final Bounds bounds;
        /** The step to which this one is relative. */
        private final @Nullable Execution before;

        /** The next step, if its trigger must be armed before this fault strikes. */
        private volatile @Nullable Execution listener;

        /** The steps that end this one early: one that comes instead of it, and those that strike with that one. */
        private final List<Execution> replacements = new ArrayList<>();
        /** The steps that this one helps to end. */
        private final List<Execution> replaced = new ArrayList<>();
        /** Opens when the step before no longer holds this one up. */
        private final CountDownLatch due = new CountDownLatch(1);

        /** The nodes of the triggers up to this step, the latest first. */
        private volatile List<String> named = List.of();

        /** Null until it begins, unless it has a fixed time. */
        private volatile StepTimes.@Nullable Due planned;

        /** Null unless its fault has been active. */
        private volatile @Nullable StepTimes times;

        private volatile boolean hasStruck;
        private volatile boolean isArmed;
        private volatile boolean hasBegun;
        private volatile boolean hasEnded;
        private volatile boolean wasEffective;

        Execution(Plan.Step step, Random chance, Lock turn, Bounds bounds, @Nullable Execution previous) {
            this.step = step;
            this.chance = chance;
            this.turn = turn;
            this.bounds = bounds;
            this.before = step.start() == Plan.Start.AT ? null : previous;
            if (before == null || step.start() == Plan.Start.THEN) {
                return;
            }
            if (step.at().isZero() && step.trigger() != null) {
                before.listener = this;
            }
            if (step.start() == Plan.Start.INSTEAD) {
                for (Execution one = before;
                        one != null;
                        one = one.step.start() == Plan.Start.WITH ? one.before : null) {
                    replaced.add(one);
                }
            } else if (step.at().isZero() && step.trigger() == null) {
                replaced.addAll(before.replaced);
            }
            replaced.forEach(one -> one.replacements.add(this));
        }

        void run() {
            try {
                if (before != null && !follows(before)) {
                    return;
                }
                due.countDown();
                if (step.trigger() != null && step.trigger().writes() > 0) {
                    strikeAfterWrites(step.trigger());
                } else if (step.trigger() != null) {
                    strikeOn(step.trigger());
                } else if (replaced.isEmpty()) {
                    takeTurn();
                } else {
                    // It must not wait for its turn behind the fault that it replaces.
                    strike();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                hasEnded = true;
                due.countDown();
            }
        }

        /** Waits until the step is due; false if it never is. */
        private boolean follows(Execution other) throws InterruptedException {
            // The steps of a long plan would keep a processor busy if they all polled.
            other.due.await();
            boolean isWith = step.start() != Plan.Start.THEN;
            if (!await(() -> other.hasEnded || (isWith && other.hasBegun))) {
                return false;
            }
            if (isWith && !other.hasBegun) {
                injector.skip(step.fault(), "the step before it was skipped", null);
                return false;
            }
            named = other.named;
            if (isWith && step.trigger() == null) {
                planned = Objects.requireNonNull(other.planned).after(step.at());
            }
            return await(System.nanoTime() + step.at().toNanos());
        }

        /**
         * Waits until no earlier instance of this fault is active: a node that was killed comes up before it is killed
         * again, even if that takes longer than planned. Only a trigger overrides this.
         */
        private void takeTurn() {
            long latest = Math.max(bounds.plannedEndNanos(), System.nanoTime()) + LAST_TURNS.toNanos();
            turn.lock();
            try {
                if (System.nanoTime() - latest > 0) {
                    injector.skip(
                            step.fault(),
                            "an earlier instance of this fault was still active long after the plan ended",
                            null);
                    return;
                }
                strike();
            } finally {
                turn.unlock();
            }
        }

        private void strike() {
            injector.awaitRestarts();
            beforehand.accept(step.fault());
            if (!isOver.getAsBoolean()) {
                hold(inject(null));
            }
        }

        /** A store may refuse writes after a fault, so the step strikes at the limit too. */
        private void strikeAfterWrites(Trigger trigger) {
            long armedNanos = injector.nanos();
            long deadline = System.nanoTime() + bounds.limit(trigger).toNanos();
            LongSupplier writes = injector.events().countWrites();
            isArmed = true;
            injector.awaitRestarts();
            BooleanSupplier isDue = () -> writes.getAsLong() >= trigger.writes()
                    || System.nanoTime() - deadline > 0
                    || injector.areAllNodesDown();
            if (await(isDue) && await(System.nanoTime() + trigger.delay().toNanos())) {
                beforehand.accept(step.fault());
                named = orFirstNode(named);
                hold(inject(new FaultLog.Armed(trigger, armedNanos, named.get(0))));
            }
        }

        private List<String> orFirstNode(List<String> earlier) {
            return earlier.isEmpty() ? injector.nodes().subList(0, 1) : earlier;
        }

        private void strikeOn(Trigger trigger) {
            List<String> earlier = named;
            named = List.of();
            String it;
            long armedNanos = injector.nanos();
            Duration limit = bounds.limit(trigger);
            long deadline = System.nanoTime() + limit.toNanos();
            Injection injection;
            try (Events.Watch watch = injector.events().watch(trigger)) {
                isArmed = true;
                injector.awaitRestarts();
                beforehand.accept(step.fault());
                do {
                    it = watch.await(Duration.ofNanos(GLANCE_NANOS));
                } while (it == null && System.nanoTime() - deadline < 0 && !isStopped());
                if (isStopped()) {
                    return;
                } else if (it == null && trigger.strikesAnyway()) {
                    named = orFirstNode(earlier);
                    injection = inject(new FaultLog.Armed(trigger, armedNanos, null));
                } else if (it == null) {
                    throw new CannotInjectException("the event never came ("
                            + (limit.equals(trigger.limit()) || bounds.phase() == null
                                    ? "waited " + Durations.text(limit)
                                    : "the fault phase ended")
                            + ")");
                } else if (await(System.nanoTime() + trigger.delay().toNanos())) {
                    named = Stream.concat(Stream.of(it), earlier.stream())
                            .distinct()
                            .toList();
                    injection = inject(new FaultLog.Armed(trigger, armedNanos, it));
                } else {
                    return;
                }
            } catch (CannotInjectException e) {
                injector.skip(
                        step.fault(), String.valueOf(e.getMessage()), new FaultLog.Armed(trigger, armedNanos, null));
                return;
            }
            hold(injection);
        }

        private Injection inject(FaultLog.@Nullable Armed armed) {
            if (planned == null) {
                planned = new StepTimes.Due(origins.incrementAndGet(), injector.nanos());
            }
            hasBegun = true;
            Execution next = listener;
            boolean ignored = next == null || await(() -> next.isArmed || next.hasEnded);
            return injector.inject(step.fault(), chance, named, armed, () -> hasStruck = true);
        }

        /** However long it took to inject the fault, it is active for as long as the plan says. */
        private void hold(Injection injection) {
            // What could neither be done nor undone waits for the end, when others are healed, too.
            if (!injection.isInstalled()) {
                return;
            }
            long start = System.nanoTime();
            LongSupplier writes = injector.events().countWrites();
            Plan.Until until = step.until();
            BooleanSupplier isDone = () -> {
                long held = System.nanoTime() - start;
                return held >= step.hold().toNanos()
                        && (until == null
                                || writes.getAsLong() >= until.writes()
                                || held >= until.within().toNanos());
            };
            boolean ignored =
                    (!replacements.isEmpty() || await(start + step.hold().toNanos()))
                            && await(() -> isReplaced() || isDone.getAsBoolean());
            times = new StepTimes(
                    step,
                    before == null ? null : before.step,
                    !replacements.isEmpty(),
                    Objects.requireNonNull(planned),
                    StepTimes.begunNanos(injection.entry()),
                    injector.nanos());
            injection.close();
            wasEffective = injection.wasEffective();
        }

        private boolean isReplaced() {
            return !replacements.isEmpty() && replacements.stream().allMatch(one -> one.hasStruck || one.hasEnded);
        }
    }

    private boolean isStopped() {
        return isOver.getAsBoolean() || Thread.currentThread().isInterrupted();
    }

    /** Whether the condition came true before it was all over. */
    private boolean await(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && !isStopped()) {
            LockSupport.parkNanos(GLANCE_NANOS);
        }
        return !isStopped();
    }

    /** Whether that moment came before it was all over. */
    private boolean await(long momentNanos) {
        for (long left = momentNanos - System.nanoTime(); left > 0; left = momentNanos - System.nanoTime()) {
            if (isStopped()) {
                return false;
            }
            LockSupport.parkNanos(Math.min(left, GLANCE_NANOS));
        }
        return !isOver.getAsBoolean();
    }

    private void end(ExecutorService hands, Duration patience) {
        hands.shutdown();
        try {
            if (!hands.awaitTermination(patience.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("a fault did not heal within " + LAST_HEALS.toSeconds() + " s");
            }
        } catch (InterruptedException e) {
            hands.shutdownNow();
            Thread.currentThread().interrupt();
        }
        injector.healAll();
    }
}
