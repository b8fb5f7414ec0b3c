package dev.minos.scenario.internal.execute.finals;

import dev.minos.fault.Need;
import dev.minos.history.Recorder;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.scenario.internal.describe.state.OpaqueState;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.Clients;
import dev.minos.scenario.internal.execute.client.OtherReads;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.system.Reply;
import dev.minos.system.SystemUnderTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Offers the final reads to a workload's own {@link WorkloadClients#finish}. That interface takes and returns failures as
 * text, so this is the one place where clauses are converted.
 */
public final class RunContext extends ClientContext {
    private final Map<String, Clause> handedOut = new ConcurrentHashMap<>();
    private volatile boolean hasReadEveryNode;

    public RunContext(
            Workload workload,
            SystemUnderTest system,
            Recorder recorder,
            RunState state,
            Set<Need> needs,
            Duration settleWithin,
            int writeOnceInterval,
            OtherReads otherReads) {
        super(workload, system, recorder, state, needs, settleWithin, writeOnceInterval, otherReads);
    }

    /** Creates the context of clients that keep to the workload's keys. */
    public RunContext(
            Workload workload,
            SystemUnderTest system,
            Recorder recorder,
            RunState state,
            Set<Need> needs,
            Duration settleWithin) {
        this(
                workload,
                system,
                recorder,
                state,
                needs,
                settleWithin,
                WriteOnceKeys.NEVER,
                new OtherReads(null, () -> 0));
    }

    /** Runs the workload's own final reads. */
    Results finish(Clients clients) throws InterruptedException {
        List<Clause> failures = clients.finish().stream()
                .map(text -> handedOut.getOrDefault(text, Clause.Kind.OTHER.saying(text)))
                .toList();
        return Results.lateReads(failures).and(hasReadEveryNode ? Results.passed(Checks.CONVERGENCE) : Results.NONE);
    }

    @Override
    public String notRecovered(String what) {
        return handOut(List.of(Results.notRecovered(what))).get(0);
    }

    @Override
    public List<String> readFromEveryNode(List<String> keys, Function<Reply, @Nullable Object> result)
            throws InterruptedException {
        hasReadEveryNode = true;
        return overdue(new ReadBack(this, OpaqueState.ofKeys(keys, result, ""), ReadBack.Scope.EVERY_NODE, closingLog())
                .run(ReadBack.READING)
                .late(settleWithin()));
    }

    @Override
    public List<String> compareReplicas() throws InterruptedException {
        return overdue(new FinalReads(this, closingLog()).compareReplicas());
    }

    private List<String> overdue(List<Clause> late) {
        if (late.isEmpty() || isDecided()) {
            return List.of();
        }
        stopWaiting();
        return handOut(late);
    }

    private List<String> handOut(List<Clause> clauses) {
        clauses.forEach(clause -> handedOut.put(clause.sentence(), clause));
        return clauses.stream().map(Clause::sentence).toList();
    }
}
