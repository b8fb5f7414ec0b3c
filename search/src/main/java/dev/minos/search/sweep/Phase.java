package dev.minos.search.sweep;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.search.generate.When;
import dev.minos.search.strategy.Crash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One part of the tour, and the plans that record it and that strike one of its calls. A plan has only this part and what
 * leads to it, so it is short and also runs on a fresh node. Times are in milliseconds.
 *
 * @param operation the store's operation that runs in it, or before it; empty if there is none
 */
public record Phase(Kind kind, String operation) {

    /** So many writes fill several pages, which later writes do not touch. */
    private static final int WRITES = 20;

    private static final int WRITES_AFTER_FAULT = 10;
    private static final int RECORDED_WRITES = 100;

    /** A healthy store has this long for those writes. */
    private static final long PATIENCE = 5_000;

    /** Work in the background is recorded for this long, and a store that has met an error has this long to take writes. */
    private static final long MOMENT = 250;

    /** Stores often back off for a second after an error, and clean up only then. */
    private static final long BACK_OFF = 2_000;

    /** The disk holds the fsync after a failed one for longer than this, so that it cannot repair the loss. */
    private static final long INSTANT = 30;

    /** Journals store these names. */
    public enum Kind {
        WRITES,
        /** Writes, with the option {@code snapshot-every}. */
        SNAPSHOTS,
        /** The second run of an operation, which meets the files of the first. */
        OPERATION,
        /** Its first run after a restart. */
        FIRST_OPERATION,
        RECOVERY,
        /** The reads of a recovery, which reach the disk only after a power failure. */
        READS
    }

    boolean isRecovery() {
        return kind == Kind.RECOVERY || kind == Kind.READS;
    }

    boolean isOperation() {
        return kind == Kind.OPERATION || kind == Kind.FIRST_OPERATION;
    }

    boolean needsSnapshots() {
        return kind == Kind.SNAPSHOTS || kind == Kind.READS;
    }

    String text() {
        return switch (kind) {
            case WRITES -> "writes";
            case SNAPSHOTS -> "snapshots";
            case OPERATION -> "admin " + operation;
            case FIRST_OPERATION -> "admin " + operation + " after a restart";
            case RECOVERY, READS -> "recovery";
        };
    }

    /** Returns the phases that its recording shows, each with the number of steps before it. */
    Map<Phase, Integer> shown() {
        return kind != Kind.OPERATION
                ? Map.of(this, beginning(Crash.KILL, WRITES).size())
                : Map.of(
                        new Phase(Kind.WRITES, ""),
                        0,
                        new Phase(Kind.RECOVERY, operation),
                        2,
                        new Phase(Kind.FIRST_OPERATION, operation),
                        3,
                        this,
                        4);
    }

    List<Plan.Step> recording(Crash restart, Fault end) {
        List<Plan.Step> steps = kind == Kind.OPERATION ? new ArrayList<>() : beginning(restart, WRITES);
        for (Fault fault : kind == Kind.OPERATION ? List.of(run(), ofAll(restart), run(), run(), end) : List.of(end)) {
            steps.add(written(When.then(MOMENT), steps.isEmpty() ? RECORDED_WRITES : WRITES, PATIENCE)
                    .inject(fault, 1));
        }
        return steps;
    }

    /** @param length the time from the beginning of the phase to its last new call */
    List<Plan.Step> trial(SweepRecord.Trial trial, long length, Crash restart, long seed) {
        SweepFault fault = trial.fault();
        // Clients read the latest keys after a fault, which may repair their pages before the retry.
        List<Plan.Step> steps = beginning(restart, fault == SweepFault.ERROR_AND_RETRY ? 3 * WRITES : WRITES);
        When atCall = (steps.isEmpty() ? When.then(MOMENT / 2) : When.with(0))
                .on(Trigger.Event.FILE, trial.call().trigger(), 0, 4 * MOMENT + 3 * length);
        Target target = fault.isError() ? Target.of(Alias.IT) : Target.Role.ALL;
        // A node that exits stays down until the crash, which ends the error early.
        long hold = fault.isError() ? PATIENCE + BACK_OFF + 4 * length : 1;
        steps.add(atCall.inject(fault.atCall.of(target, seed, fault == SweepFault.STRICT_POWER), hold));
        if (fault.isError()) {
            afterError(trial, length, steps);
        } else if (fault == SweepFault.TEAR || (fault == SweepFault.KILL && !isRecovery())) {
            // What a recovery leaves of a partial file often does harm only in the next one.
            steps.add(written(When.then(0), WRITES_AFTER_FAULT, PATIENCE).inject(ofAll(restart), 1));
        }
        return steps;
    }

    /** No step waits for the end of another, since the store may refuse all work until it is restarted. */
    private void afterError(SweepRecord.Trial trial, long length, List<Plan.Step> steps) {
        SweepFault fault = trial.fault();
        boolean syncs = trial.call().step().operation().equals("fsync");
        long pause = isOperation() ? length : 0;
        long wait = fault == SweepFault.ERROR_AND_POWER || isRecovery() ? MOMENT : BACK_OFF;
        if (isOperation() && (fault == SweepFault.ERROR_AND_RETRY || (fault == SweepFault.ERROR_AND_KILL && !syncs))) {
            steps.add(written(When.with(pause), WRITES_AFTER_FAULT, wait).inject(run(), 1));
            // The operation may back off although the writes go on.
            pause += length + (syncs ? BACK_OFF * 3 / 4 : 0);
            wait = MOMENT;
        } else if (kind == Kind.READS && !operation.isEmpty()) {
            // Unless the operation rewrites the data, the next recovery restores what this one has dropped.
            steps.add(written(When.with(0), 1, wait + 2 * length).inject(run(), 1));
            steps.add(When.instead(MOMENT).inject(ofAll(fault.atEnd), 1));
            return;
        }
        int writes = !isOperation() && fault == SweepFault.ERROR_AND_RETRY ? RECORDED_WRITES : WRITES_AFTER_FAULT;
        When end = kind == Kind.WRITES && syncs && fault == SweepFault.ERROR_AND_POWER
                ? When.instead(INSTANT)
                : written(When.instead(pause), writes, wait + (isOperation() ? 0 : 2 * length));
        steps.add(end.inject(ofAll(fault.atEnd), 1));
    }

    /** The phase begins with the last of these steps. */
    private List<Plan.Step> beginning(Crash restart, int writes) {
        List<Plan.Step> steps = new ArrayList<>();
        if (!operation.isEmpty()) {
            // A recovery must find data in the operation's files.
            When first = isRecovery() ? written(When.then(0), WRITES, PATIENCE) : When.then(0);
            steps.add(first.inject(kind == Kind.FIRST_OPERATION ? ofAll(restart) : run(), 1));
        }
        if (isOperation() || isRecovery()) {
            Fault cause = isOperation() ? run() : ofAll(kind == Kind.READS ? Crash.POWER : restart);
            steps.add(written(When.then(INSTANT), kind == Kind.READS ? RECORDED_WRITES : writes, PATIENCE)
                    .inject(cause, 1));
        }
        return steps;
    }

    /** Two runs must be at one node, so that the second meets the files of the first. */
    private Fault run() {
        return new AdminFault(operation, isOperation() ? Target.of("n1") : Target.Role.ONE);
    }

    private static Fault ofAll(Crash crash) {
        return crash.of(Target.Role.ALL, 0, false);
    }

    private static When written(When when, int writes, long limit) {
        return when.on(Trigger.Event.WRITE, String.valueOf(writes), 0, limit);
    }
}
