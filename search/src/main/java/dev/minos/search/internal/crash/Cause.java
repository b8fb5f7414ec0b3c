package dev.minos.search.internal.crash;

import dev.minos.fault.Fault;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.result.FaultWindow;
import org.jspecify.annotations.Nullable;

/** What brings a step about, the easiest to repeat first. */
enum Cause {
    LOAD,
    OPERATION,
    RESTART,
    /** The recovery from a crash at another step. */
    CRASH_POINT,
    /** An election, or a node that catches up. */
    ABSENCE;

    /** @param fault the one during which the step came */
    static Cause of(@Nullable FaultWindow fault) {
        return fault == null
                ? LOAD
                : switch (FaultKind.of(Fault.parse(fault.fault()))) {
                    case ADMIN, SNAPSHOT, PURGE -> OPERATION;
                    case KILL, STOP, UNSYNC_DROP, TORN_WRITE ->
                        fault.evidence().containsKey(FileStep.EVIDENCE) ? CRASH_POINT : RESTART;
                    case RESTART, ROLL -> RESTART;
                    case SLOW_FSYNC, SLOW, CLOCK -> LOAD;
                    default -> ABSENCE;
                };
    }
}
