package dev.minos.scenario.internal.execute;

import dev.minos.fault.internal.support.InParallel;
import dev.minos.scenario.internal.execute.finals.FinalChecks;
import dev.minos.scenario.internal.judge.service.MachineLoad;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The workloads of one run. The first one's traffic drives the fault schedule. An instance belongs to the thread of the
 * run.
 */
record Workloads(List<WorkloadExecution> all) implements AutoCloseable {
    interface Step {
        void take(WorkloadExecution workload) throws IOException, InterruptedException;
    }

    WorkloadExecution first() {
        return all.get(0);
    }

    List<WorkloadExecution> companions() {
        return all.subList(1, all.size());
    }

    /** Makes the final checks. The nodes get the full time to recover unless a workload has failed. */
    void check(MachineLoad machine, @Nullable String obstacle) throws IOException, InterruptedException {
        FinalChecks.Recovery recovery = new FinalChecks.Recovery(first().finalChecks(machine));
        concurrently(one -> one.check(one.finalChecks(machine), recovery, obstacle));
    }

    /** Takes a step for all workloads in parallel. A single workload stays on the thread of the run. */
    void concurrently(Step step) throws IOException, InterruptedException {
        if (companions().isEmpty()) {
            step.take(first());
            return;
        }
        try {
            InParallel.forEach(all, one -> {
                try {
                    step.take(one);
                } catch (InterruptedException e) {
                    throw new IOException("interrupted", e);
                }
            });
        } catch (IOException e) {
            if (e.getCause() instanceof InterruptedException interrupted && Thread.interrupted()) {
                throw interrupted;
            }
            throw e;
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (!all.isEmpty()) {
            try (Workloads rest = new Workloads(companions())) {
                first().close();
            }
        }
    }
}
