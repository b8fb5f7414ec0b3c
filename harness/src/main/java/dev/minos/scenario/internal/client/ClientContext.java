package dev.minos.scenario.internal.client;

import dev.minos.fault.Need;
import dev.minos.history.Recorder;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.SystemUnderTest;
import java.time.Duration;
import java.util.Set;

/**
 * What the clients of one run share. Safe for use by many threads, as its parts are.
 *
 * @param needs what the faults of the run break beside processes and links
 * @param settleWithin how long the cluster has for each of the last questions ({@code Timing.settleWithin})
 * @param writeOnceInterval which of a client's writes go to {@link WriteOnceKeys}
 */
public record ClientContext(
        Workload workload,
        SystemUnderTest system,
        Recorder recorder,
        RunState state,
        Set<Need> needs,
        Duration settleWithin,
        int writeOnceInterval) {
    public ClientContext {
        needs = Set.copyOf(needs);
    }

    /** Clients that keep to the workload's keys. */
    public ClientContext(
            Workload workload,
            SystemUnderTest system,
            Recorder recorder,
            RunState state,
            Set<Need> needs,
            Duration settleWithin) {
        this(workload, system, recorder, state, needs, settleWithin, WriteOnceKeys.NEVER);
    }

    /** A log for client {@code number} of this run. */
    public ClientLog log(int number) {
        // One number more than there are clients: the final reads have a process of their own.
        return new ClientLog(recorder, state, number, workload.clients() + 1);
    }

    /** A log for what is done when no client works any more. */
    public ClientLog closingLog() {
        return log(workload.clients());
    }
}
