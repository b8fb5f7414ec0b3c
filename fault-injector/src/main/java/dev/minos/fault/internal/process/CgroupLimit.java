package dev.minos.fault.internal.process;

import dev.minos.fault.Limit;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.Scarcity;
import dev.minos.fault.internal.life.ProcessLog;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A process in a control group of its own. */
public final class CgroupLimit implements Limit {
    private static final long MEGABYTE = 1 << 20;

    private final NodeProcess process;
    private final Scarcity scarcity;
    private final Cgroups.Controller controller;
    private final Cgroups groups;
    private @Nullable Cgroup group;
    private ProcessLog.@Nullable Exposure exposure;

    /** @param groups those of the process's machine */
    public CgroupLimit(NodeProcess process, Scarcity scarcity, Cgroups groups) {
        this.process = process;
        this.scarcity = scarcity;
        this.groups = groups;
        this.controller = scarcity instanceof Scarcity.Memory ? Cgroups.Controller.MEMORY : Cgroups.Controller.CPU;
    }

    @Override
    public void impose() throws IOException {
        Cgroup made = groups.make(controller);
        group = made;
        if (scarcity instanceof Scarcity.Cpu cpu) {
            made.limitCpu(cpu.percent());
        } else if (scarcity instanceof Scarcity.Memory memory) {
            made.limitMemory(memory.megabytes() * MEGABYTE);
            exposure = process.lives().expose("memory", ProcessLog.ErrorCount.UNSEEN);
        }
        for (long pid : process.family()) {
            try {
                made.take(pid);
            } catch (IOException e) {
                // What the node has started may have ended meanwhile.
                if (process.family().contains(pid)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void lift() throws IOException {
        Cgroup made = group;
        if (made != null) {
            made.remove();
            group = null;
        }
        if (exposure != null) {
            exposure.close();
        }
        if (scarcity instanceof Scarcity.Memory && process.endedByItself()) {
            process.start();
        }
    }

    @Override
    public boolean isInForce() throws IOException {
        Cgroup made = group;
        return made != null && (!process.isAlive() || made.holds(process.pid()));
    }

    @Override
    public String describe() throws IOException {
        Cgroup made = group;
        return made == null ? "no control group" : made.describe(controller);
    }
}
