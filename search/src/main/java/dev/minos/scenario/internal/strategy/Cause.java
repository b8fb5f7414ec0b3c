package dev.minos.scenario.internal.strategy;

import dev.minos.fault.Fault;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.internal.result.FaultWindow;
import org.jspecify.annotations.Nullable;

/** What a store is doing when it takes a step, the easiest to bring about first. */
enum Cause {
    LOAD,
    RESTART,
    /** An election, or a node that catches up. */
    ABSENCE,
    OPERATION;

    static Cause after(@Nullable FaultWindow fault) {
        if (fault == null) {
            return LOAD;
        }
        return switch (FaultKind.of(Fault.parse(fault.fault()))) {
            case ADMIN, SNAPSHOT, PURGE -> OPERATION;
            case KILL, STOP, UNSYNC_DROP, TORN_WRITE, RESTART, ROLL -> RESTART;
            case SLOW_FSYNC, SLOW, CLOCK -> LOAD;
            default -> ABSENCE;
        };
    }
}
