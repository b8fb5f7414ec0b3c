package dev.minos.search.internal.crash;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.result.FaultWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that a store does, and during which it may change its files.
 *
 * @param detail the name of an operation, or the fault and the step of a crash point; empty for any other cause
 */
record Activity(Cause cause, String detail) {
    static final Activity LOAD = new Activity(Cause.LOAD, "");
    static final Activity RESTART = new Activity(Cause.RESTART, "");
    static final Activity ABSENCE = new Activity(Cause.ABSENCE, "");

    /** Returns what follows this fault, or the load if there is none. The most general activity comes first. */
    static List<Activity> after(@Nullable FaultWindow fault) {
        if (fault == null) {
            return List.of(LOAD);
        }
        Fault parsed = Fault.parse(fault.fault());
        String verb = FaultKind.verbOf(fault.fault());
        String step = fault.evidence().get(FileStep.EVIDENCE);
        return switch (FaultKind.of(parsed)) {
            case ADMIN, SNAPSHOT, PURGE ->
                List.of(new Activity(Cause.OPERATION, parsed instanceof AdminFault admin ? admin.operation() : verb));
            case KILL, STOP, UNSYNC_DROP, TORN_WRITE ->
                step == null ? List.of(RESTART) : List.of(RESTART, new Activity(Cause.CRASH_POINT, verb + " " + step));
            case RESTART, ROLL -> List.of(RESTART);
            case SLOW_FSYNC, SLOW, CLOCK -> List.of(LOAD);
            default -> List.of(ABSENCE);
        };
    }
}
