package dev.minos.search.strategy;

import dev.minos.fault.DiskTroubleFault;
import dev.minos.fault.Fault;
import dev.minos.fault.PowerFault;
import dev.minos.fault.ProcessFault;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.search.generate.DrawContext;
import dev.minos.system.internal.spi.Promises;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What can be done at a step. */
public enum Crash {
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

    /** Returns those that the search and the store's promises allow. */
    public static List<Crash> allowed(DrawContext context, Promises promises) {
        Predicate<FaultKind> has = kind -> !context.faults(kind).isEmpty();
        boolean hasPower =
                has.test(FaultKind.UNSYNC_DROP) && promises.survives().contains(Promises.Hazard.POWER_FAILURE);
        return Stream.of(values())
                .filter(crash -> promises.survives().contains(Promises.Hazard.CRASH)
                        && switch (crash) {
                            case KILL -> has.test(FaultKind.KILL);
                            case POWER, TEAR -> hasPower;
                            case ERROR ->
                                has.test(FaultKind.DISK_ERROR)
                                        && (hasPower || has.test(FaultKind.KILL))
                                        && CrashPlan.mayLoseAnyNode(context, promises);
                        })
                .toList();
    }

    FaultKind kind() {
        return kind;
    }

    public Fault of(Target target, long seed, boolean isStrict) {
        return switch (this) {
            case KILL -> new ProcessFault(ProcessFault.Verb.KILL, target);
            case POWER -> new PowerFault(PowerFault.Verb.UNSYNC_DROP, target, "**", null, isStrict);
            case TEAR -> new PowerFault(PowerFault.Verb.TORN_WRITE, target, "**", seed);
            case ERROR -> new DiskTroubleFault(target, new DiskTrouble.Once());
        };
    }
}
