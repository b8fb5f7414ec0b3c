package dev.minos.scenario.internal.describe.workload;

import dev.minos.checker.internal.model.AppendModel;
import dev.minos.history.Operation;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.describe.promise.ExactlyOncePromise;
import dev.minos.scenario.internal.describe.state.Copy;
import dev.minos.scenario.internal.describe.state.RetryState;
import dev.minos.scenario.internal.describe.workload.access.Retries;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.Range;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.stream.Stream;

/** Writes whose acknowledgements Minos withholds, so that their clients repeat them. {@link RetryClient} says when. */
public final class RetryWorkload implements WorkloadProvider, Range.Declared {
    /** The kinds of write that can be repeated. */
    static final List<String> WRITES = List.of(AppendModel.APPEND, Operation.WRITE, Operation.CAS);

    /** A write of any kind, which may be repeated at once. */
    static final String PROMPT = "retried-write";

    /** A write of any kind, which is repeated after seconds. */
    static final String HELD = "held-write";

    /** Nothing overwrites a retired key, so the final reads see what a late repetition has done to it. */
    private static final int WRITES_PER_KEY = 12;

    @Override
    public List<Range> ranges() {
        return List.of(
                new Range("keys", 1, 3, 20),
                new Range(AppendModel.APPEND, 0, 0, 40),
                new Range(Operation.CAS, 0, 0, 40));
    }

    @Override
    public WorkloadDefinition define(YamlMap settings) {
        return new WorkloadDefinition("retries", "Writes that are sent several times, and must take effect once.")
                .generator(
                        Stream.concat(Stream.of(PROMPT, HELD), WRITES.stream()).toList(), List.of("MODE-read"))
                .clients(RetryWorkload::clients)
                .state((history, workload) -> RetryState.of(history))
                .checker("show each write exactly once", ExactlyOncePromise::check)
                .requiredBy(anyClaim -> true)
                .untested(ExactlyOncePromise::untested)
                .remark(history ->
                        "Minos repeated " + Plural.groupedCount(Copy.in(history).size(), "write") + ".")
                .freshKeys()
                .needs(TraitNames.EXACTLY_ONCE)
                .orNeeds(Capability.IDEMPOTENT_WRITES);
    }

    private static WorkloadClients clients(WorkloadRun run) {
        RegisterKeys registers = new RegisterKeys(run.workload().keys(), WRITES_PER_KEY);
        RegisterKeys logs = new RegisterKeys(run.workload().keys(), WRITES_PER_KEY);
        // Only a linearizable read proves that a value has come back.
        boolean showsOverwrites =
                run.workload().guarantee(run.workload().strongestMode()).impliesLinearizability();
        List<String> kinds = WRITES.stream()
                .filter(f -> Retries.repeats(run, f) && (showsOverwrites || f.equals(AppendModel.APPEND)))
                .filter(f ->
                        !f.equals(Operation.CAS) || run.system().capabilities().contains(Capability.CAS))
                .toList();
        return session -> new RetryClient(run, session, kinds, registers, logs);
    }
}
