package dev.minos.search.internal.crash;

import dev.minos.fault.DiskTrouble;
import dev.minos.fault.DiskTroubleFault;
import dev.minos.fault.Fault;
import dev.minos.fault.PowerFault;
import dev.minos.fault.ProcessFault;
import dev.minos.fault.Target;
import dev.minos.fault.internal.support.FileStep;
import java.util.List;

/** What can be done at a step. */
enum Crash {
    POWER,
    KILL,
    STRICT,
    TEAR,
    ERROR;

    /** Those that make a difference there, the most telling first. */
    static List<Crash> at(FileStep step) {
        if (step.operation().equals("write")) {
            return List.of(TEAR, ERROR, STRICT, KILL, POWER);
        }
        return step.previous().startsWith("write ")
                ? List.of(ERROR, TEAR, STRICT, KILL, POWER)
                : List.of(STRICT, KILL, ERROR, POWER);
    }

    Fault of(Target target, long seed) {
        return switch (this) {
            case KILL -> new ProcessFault(ProcessFault.Verb.KILL, target);
            case POWER, STRICT -> new PowerFault(PowerFault.Verb.UNSYNC_DROP, target, "**", null, this == STRICT);
            case TEAR -> new PowerFault(PowerFault.Verb.TORN_WRITE, target, "**", seed);
            case ERROR -> new DiskTroubleFault(target, new DiskTrouble.Once());
        };
    }
}
