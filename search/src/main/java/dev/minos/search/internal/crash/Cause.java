package dev.minos.search.internal.crash;

import dev.minos.fault.Fault;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.shrink.CrashRecord;

/** What brings a step about, the easiest to repeat first. */
enum Cause {
    LOAD,
    OPERATION,
    RESTART,
    /** The recovery from a crash at another step. */
    CRASH_POINT,
    OTHER;

    static Cause of(CrashRecord.Seen seen) {
        FaultWindow fault = seen.cause();
        return fault == null
                ? LOAD
                : switch (FaultKind.of(Fault.parse(fault.fault()))) {
                    case ADMIN, SNAPSHOT, PURGE -> OPERATION;
                    case KILL, UNSYNC_DROP, TORN_WRITE ->
                        fault.evidence().containsKey(FileStep.EVIDENCE) ? CRASH_POINT : RESTART;
                    default -> OTHER;
                };
    }
}
