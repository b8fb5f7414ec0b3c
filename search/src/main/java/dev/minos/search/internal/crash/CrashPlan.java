package dev.minos.search.internal.crash;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Alias;
import dev.minos.fault.Fault;
import dev.minos.fault.Isolate;
import dev.minos.fault.Plan;
import dev.minos.fault.Target;
import dev.minos.fault.Trigger;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.generate.Stage;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.When;
import dev.minos.scenario.internal.generate.Workloads;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.shrink.CrashRecord.Seen;
import dev.minos.system.internal.spi.Promises;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Builds one episode of crash points. Times are in milliseconds. */
final class CrashPlan {
    private static final Target IT = Target.of(Alias.IT);

    /** Long enough for some writes, and too short for most compactions, which would repair the damage. */
    private static final long WRITING = 150;

    private final Stage stage;
    private final Promises promises;
    private final List<Plan.Step> steps = new ArrayList<>();

    CrashPlan(Stage stage, Promises promises) {
        this.stage = stage;
        this.promises = promises;
    }

    /** Those that the search and the store's promises allow. */
    List<Crash> crashes() {
        return Stream.of(Crash.values())
                .filter(crash -> promises.survives().contains(Promises.Hazard.CRASH)
                        && switch (crash) {
                            case KILL -> has(FaultKind.KILL);
                            case POWER, STRICT, TEAR -> has(FaultKind.UNSYNC_DROP);
                            // Lasting errors need a cluster, so another fault of their family stands for them.
                            case ERROR -> has(FaultKind.SLOW_FSYNC) && has(FaultKind.UNSYNC_DROP) && mayLoseAnyNode();
                        })
                .toList();
    }

    /** Shows the steps of the load, of each operation, and of recovery. */
    Strategy.Draft survey(List<AdminFault> operations) {
        operations.stream()
                .filter(operation -> stage.cluster().nodes() > 1 || operation.target() == Target.Role.ONE)
                .forEach(operation -> steps.add(When.then(WRITING).inject(operation, 1)));
        steps.add(When.then(WRITING).inject(restart(Target.Role.ALL), 1));
        return stage.filled(Workloads.stopping(stage.clients()), steps);
    }

    /** Strikes the step, lets the node write on, and makes it read its files once more. */
    void visit(FileStep step, Crash crash, Map<FileStep, Seen> known) {
        boolean isAlone = crash == Crash.ERROR
                || stage.cluster().nodes() == 1
                || (mayLoseAnyNode() && stage.choices().chance(0.4));
        Target target = isAlone ? IT : Target.Role.ALL;
        Fault fault = crash.of(target, stage.choices().between(1, 1_000_000));
        steps.add(reach(step, known).inject(fault, crash == Crash.ERROR ? patience() : 1));
        // A store may stop serving after an error, so it is restarted. Its page cache must go too: after a failed
        // fsync,
        // that shows data which the disk lacks.
        boolean isPrompt = step.operation().equals("fsync");
        When again = crash == Crash.ERROR ? When.instead(isPrompt ? WRITING / 5 : 2 * WRITING) : When.then(serving());
        steps.add(again.inject(crash == Crash.STRICT ? fault : restart(target), 1));
    }

    /** Adds what has brought the step about before, and returns the moment of the step. */
    private When reach(FileStep step, Map<FileStep, Seen> known) {
        Seen seen = known.getOrDefault(step, new Seen(step, 0, null));
        FaultWindow fault = seen.cause();
        Cause cause = Cause.of(seen);
        When when = When.then(steps.isEmpty() ? 0 : serving());
        if (fault != null && cause == Cause.CRASH_POINT) {
            FileStep earlier = FileStep.parse(fault.evidence().getOrDefault(FileStep.EVIDENCE, ""));
            Seen before = known.get(earlier);
            Map<FileStep, Seen> rest = before == null || earlier.equals(step) ? Map.of() : Map.of(earlier, before);
            steps.add(reach(earlier, rest)
                    .inject(Fault.parse(Objects.requireNonNullElse(fault.intent(), fault.fault())), WRITING));
            when = When.with(WRITING * 2 / 3);
        } else if (cause == Cause.RESTART || step.previous().equals(FileStep.START)) {
            Crash quickest = has(FaultKind.KILL) ? Crash.KILL : Crash.POWER;
            steps.add(when.inject(quickest.of(Target.Role.ALL, 0), WRITING));
            when = cause == Cause.OPERATION ? When.then(0) : When.with(WRITING * 2 / 3);
        }
        if (fault != null && cause == Cause.OPERATION) {
            steps.add(when.inject(Fault.parse(Objects.requireNonNullElse(fault.intent(), fault.fault())), 1));
            when = When.with(0);
        }
        return when.on(Trigger.Event.FILE, step.text(), 0, patience());
    }

    /** Of three nodes, one falls behind and another leaves, so that the last damaged one has the only current copy. */
    Strategy.Draft finish() {
        if (stage.cluster().nodes() == 3
                && promises.failsOverSafely()
                && promises.servesWithAnyMajority(3)
                && has(FaultKind.ISOLATE)) {
            long lag = stage.failover() + WRITING;
            steps.add(When.then(0).inject(new Isolate(Target.of(Alias.other(1))), 2 * lag));
            steps.add(When.instead(lag).inject(new Isolate(Target.of(Alias.other(2))), lag, 20, patience()));
            steps.add(When.with(0).inject(restart(IT), 1));
        }
        return stage.draft(Workloads.filling(Workloads.stopping(stage.clients())), steps);
    }

    private Fault restart(Target target) {
        return crashes().get(0).of(target, 0);
    }

    private long serving() {
        return WRITING
                + (stage.repertoire().reportsLeader() && stage.cluster().nodes() > 1
                        ? stage.speed().election().toMillis()
                        : 0);
    }

    private long patience() {
        return 1_000 + 2 * stage.speed().restart().toMillis() + stage.failover();
    }

    private boolean mayLoseAnyNode() {
        return stage.cluster().nodes() == 1 || !promises.failsOver() || promises.failsOverSafely();
    }

    private boolean has(FaultKind kind) {
        return !stage.faults(kind).isEmpty();
    }
}
