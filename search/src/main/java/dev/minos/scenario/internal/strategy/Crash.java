package dev.minos.scenario.internal.strategy;

import dev.minos.fault.DiskTrouble;
import dev.minos.fault.DiskTroubleFault;
import dev.minos.fault.Fault;
import dev.minos.fault.PowerFault;
import dev.minos.fault.ProcessFault;
import dev.minos.fault.Target;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.support.FileStep;
import java.util.List;

/** What can be done at a step. */
enum Crash {
    POWER(FaultKind.UNSYNC_DROP),
    KILL(FaultKind.KILL),
    TEAR(FaultKind.TORN_WRITE),
    ERROR(FaultKind.DISK_ERROR);

    private final FaultKind kind;

    Crash(FaultKind kind) {
        this.kind = kind;
    }

    /** Returns those that make a difference there, the most telling first. */
    static List<Crash> at(FileStep step) {
        if (step.operation().equals("write")) {
            boolean isEmpty =
                    step.previous().startsWith("create ") || step.previous().startsWith("truncate ");
            return isEmpty ? List.of(KILL, TEAR, ERROR) : List.of(TEAR, ERROR, KILL, POWER);
        }
        return step.previous().startsWith("write ") ? List.of(ERROR, POWER, TEAR, KILL) : List.of(KILL, POWER, ERROR);
    }

    FaultKind kind() {
        return kind;
    }

    Fault of(Target target, long seed, boolean isStrict) {
        return switch (this) {
            case KILL -> new ProcessFault(ProcessFault.Verb.KILL, target);
            case POWER -> new PowerFault(PowerFault.Verb.UNSYNC_DROP, target, "**", null, isStrict);
            case TEAR -> new PowerFault(PowerFault.Verb.TORN_WRITE, target, "**", seed);
            case ERROR -> new DiskTroubleFault(target, new DiskTrouble.Once());
        };
    }
}
