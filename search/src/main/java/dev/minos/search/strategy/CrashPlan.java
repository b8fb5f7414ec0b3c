package dev.minos.search.strategy;

import dev.minos.fault.Fault;
import dev.minos.fault.Isolate;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.SearchParameters.Chance;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.When;
import dev.minos.system.internal.spi.Promises;
import java.util.ArrayList;
import java.util.List;

/** Builds one episode of crash points. Times are in milliseconds. */
final class CrashPlan {
    private static final Target IT = Target.of(Alias.IT);

    /** This time is long enough for some writes, and too short for most compactions, which would repair the damage. */
    private static final long WRITING = 150;

    /** A store with its own settings may begin a new file, or compact, under so much load without a fault. */
    private static final long SURVEY = 3_000;

    private static final long LONGEST_WAIT = 6_000;

    private final DrawContext context;
    private final CrashPoints.Rules rules;
    private final StepMap map;
    private final List<Crash> possible;
    private final boolean isStrict;
    private final boolean dependsOnDamagedNode;
    private final List<Plan.Step> steps = new ArrayList<>();

    private boolean needsLoad;
    private long waiting;

    CrashPlan(DrawContext context, CrashPoints.Rules rules, StepMap map, List<Crash> possible) {
        this.possible = possible;
        this.context = context;
        this.rules = rules;
        this.map = map;
        this.isStrict = rules.isStrict() && context.choices().chance(Chance.STRICT_DISK);
        double chance = Chance.DEPEND_ON_DAMAGED + context.profile().ease();
        this.dependsOnDamagedNode =
                context.size() == 3 && mayIsolate() && context.choices().chance(chance);
    }

    /** Shows the steps of the load and of recovery. */
    Strategy.Draft survey() {
        long wait = context.cluster().snapshotsOften() ? SURVEY / 4 : SURVEY;

        steps.add(When.then(wait).inject(restart(Target.Role.ALL), 1));
        return new Strategy.Draft(
                context.cluster().snapshotsOften() ? TrafficProfile.LASTING : TrafficProfile.FILLING, steps);
    }

    /** Strikes the step, lets the node write on, and makes it read its files once more. */
    void visit(FileStep step, Crash crash, boolean isLast) {
        boolean isAlone = crash == Crash.ERROR
                || context.size() == 1
                || (mayLoseAnyNode(context, rules.promises())
                        && context.choices().chance(Chance.CRASH_ONE_NODE));
        Target target = isAlone ? IT : Target.Role.ALL;
        Fault fault = crash.of(target, context.choices().between(1, 1_000_000), isStrict);
        steps.add(reach(step).inject(fault, crash == Crash.ERROR ? patience() : 1));
        if (crash == Crash.ERROR) {
            // A store may stop serving after an error, so it is restarted. Its page cache goes too, since after a
            // failed fsync that shows data which the disk lacks.
            steps.add(When.instead(step.operation().equals("fsync") && map.isBusy(step) ? WRITING / 5 : 2 * WRITING)
                    .inject(restart(IT), 1));
        } else if (isLast || crash == Crash.TEAR) {
            // Otherwise the next visit does this. A rare step may not come, and then names no node to restart.
            // A restart of all nodes also prevents a closing crash, which could be a suspended power failure.
            boolean endsWithAll = !map.isBusy(step) || possible.equals(List.of(Crash.KILL));
            Target nodes = context.size() == 1 || (isLast && endsWithAll) ? Target.Role.ALL : target;
            steps.add((context.size() == 1 ? written() : When.then(serving())).inject(restart(nodes), 1));
        }
    }

    /** Adds what the step has followed before, and returns the moment of the step. */
    private When reach(FileStep step) {
        Cause cause = map.cause(step);
        When when = written();
        // A step may never come, so the wait allows only for one recovery, if one precedes it.
        long recovery = steps.isEmpty() && cause == Cause.LOAD
                ? 0
                : serving() + context.profile().restart();
        long limit = Math.min(patience(), Millis.FILE_STEP_WAIT + recovery);
        if (cause == Cause.RESTART || step.previous().equals(FileStep.START)) {
            Crash quickest = possible.contains(Crash.KILL) ? Crash.KILL : Crash.POWER;
            steps.add(when.inject(quickest.of(Target.Role.ALL, 0, false), WRITING));
            when = When.with(WRITING * 2 / 3);
        } else if (cause == Cause.ABSENCE && mayIsolate()) {
            Target away = Target.parse(context.repertoire().reportsLeader() ? "leader" : "n1");
            steps.add(when.inject(new Isolate(away), 2 * context.failover()));
            when = When.with(0);
            limit += 2 * context.failover();
        }
        if (cause == Cause.LOAD) {
            needsLoad |= map.interval(step) > 1_000;
            limit += Math.min(LONGEST_WAIT, map.interval(step));
        }
        // A step of a plan waits for one event only.
        long pause = map.isBusy(step) ? Math.min(serving(), Millis.FILE_STEP_WAIT) : WRITING;
        When armed = when.trigger() == null ? when : When.then(pause);
        waiting += limit;
        return armed.on(Trigger.Event.FILE, step.text(), 0, limit);
    }

    /** Once the store has taken some writes again. */
    private When written() {
        long limit = LONGEST_WAIT / 2 + patience();
        if (steps.isEmpty()) {
            return When.then(0);
        }
        if (context.repertoire().events().contains(Trigger.Event.WRITE)) {
            return When.then(0).on(Trigger.Event.WRITE, WRITING / 2, limit);
        }
        return map.busiest()
                .filter(step -> map.interval(step) < WRITING)
                .map(step -> When.then(0).on(Trigger.Event.FILE, step.text(), WRITING, limit))
                .orElse(When.then(serving()));
    }

    /** Of three nodes, one falls behind and another leaves, so that the last damaged one has the only current copy. */
    Strategy.Draft finish() {
        if (dependsOnDamagedNode) {
            long lag = context.failover() + WRITING;
            steps.add(When.then(context.profile().restart()).inject(new Isolate(Target.of(Alias.other(1))), 2 * lag));
            steps.add(When.instead(lag).inject(restart(IT), WRITING));
            steps.add(When.with(0).inject(new Isolate(Target.of(Alias.other(2))), lag, 20, patience()));
        }
        return new Strategy.Draft(needsLoad ? TrafficProfile.FILLING : TrafficProfile.LASTING, steps);
    }

    /** Returns whether the steps so far would waste much time if none of them came. */
    boolean mayWaitLong() {
        return waiting > 3 * LONGEST_WAIT;
    }

    /** Returns whether other nodes can make up for what one has lost. */
    boolean hasReplicas() {
        return context.size() > 1 && rules.promises().tolerates() != 0;
    }

    private Fault restart(Target target) {
        return possible.get(0).of(target, 0, isStrict);
    }

    private long serving() {
        return WRITING + context.serving();
    }

    private long patience() {
        return 500 + 2 * serving() + (hasReplicas() ? context.scale() : 0);
    }

    private boolean mayIsolate() {
        return rules.promises().failsOverSafely()
                && rules.promises().servesWithAnyMajority(context.size())
                && !context.faults(FaultKind.ISOLATE).isEmpty();
    }

    static boolean mayLoseAnyNode(DrawContext context, Promises promises) {
        return context.size() == 1 || !promises.failsOver() || promises.failsOverSafely();
    }
}
