package dev.minos.fault.internal.process;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Limit;
import dev.minos.fault.LocalProcess;
import dev.minos.fault.Scarcity;
import dev.minos.fault.internal.support.OuterNetwork;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The resource limits that this machine supports, and those of its processes. */
public final class Limits {
    /** Enough to look whether there may be groups. */
    private static final Cgroups GROUPS = new Cgroups(Path.of("/"), directory -> {});

    private Limits() {}

    public static Limit of(LocalProcess process, Scarcity scarcity) throws CannotInjectException {
        String obstacle = obstacle(scarcity);
        if (obstacle != null) {
            throw new CannotInjectException(obstacle);
        }
        if (scarcity instanceof Scarcity.Nice nice) {
            return new NiceLimit(process::threads, nice.level());
        }
        if (scarcity instanceof Scarcity.Cpu cpu && cpuQuotaObstacle() != null) {
            return new StrobeLimit(process, cpu.percent());
        }
        return new CgroupLimit(process, scarcity, new Cgroups(Path.of("/"), process.guard()::removeAtEnd));
    }

    private static @Nullable String obstacle(Scarcity scarcity) {
        if (scarcity instanceof Scarcity.Nice) {
            return niceObstacle();
        }
        return scarcity instanceof Scarcity.Memory ? memoryObstacle() : null;
    }

    /** Inside namespaces of processes nobody could remove the group of a testbed that is killed. */
    private static @Nullable String cgroupObstacle(Cgroups.Controller controller) {
        return OuterNetwork.isLeft()
                ? "cgroups are not available in namespaces: use --network proxy"
                : GROUPS.obstacle(controller);
    }

    /** Why a process's niceness cannot be changed and changed back here; null when it can. */
    public static @Nullable String niceObstacle() {
        return NiceLimit.obstacle();
    }

    public static @Nullable String cpuQuotaObstacle() {
        return cgroupObstacle(Cgroups.Controller.CPU);
    }

    public static @Nullable String memoryObstacle() {
        return cgroupObstacle(Cgroups.Controller.MEMORY);
    }
}
