package dev.minos.scenario.internal.execute.finals;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.scenario.internal.describe.state.LossProof;
import dev.minos.scenario.internal.describe.state.OpaqueState;
import dev.minos.scenario.internal.describe.state.RangeState;
import dev.minos.scenario.internal.describe.state.RegisterState;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.ClientLog;
import dev.minos.scenario.internal.execute.finals.ReadBack.Scope;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.system.Capability;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a workload's state back at the end of a run, and derives the result of each final check. It belongs to one
 * thread.
 *
 * @param log records the reads in the history that has the writes
 */
record FinalReads(ClientContext context, ClientLog log) {
    /** The time limit for reading the keys of failed writes, since a dead node rejects writes by the thousand. */
    private static final Duration READING_ABSENT = Duration.ofSeconds(5);

    private static final int MOST_INDETERMINATE = 300;

    /** @param clientOperations the number of operations before the workload's own final reads */
    Results check(Scenario scenario, int clientOperations, Results earlier) throws InterruptedException {
        History history = context.history();
        WorkloadState state = context.workload().kind().state(history, context.workload());
        if (state == null) {
            boolean hasCompared = earlier.hasPassed(Checks.CONVERGENCE);
            return readUndescribed(scenario, history, clientOperations)
                    .and(Results.passedUnless(Checks.CONVERGENCE, hasCompared ? whyNoReplicas() : Checks.NO_STATE));
        }
        Scope scope = state.isServedByEveryNode() ? Scope.EVERY_NODE : Scope.ANY_NODE;
        ReadBack reader = new ReadBack(context, state, indeterminate(state), scope, log);
        boolean endsAtLoss =
                context.policy().endsAtProvenFailure() && !LossProof.isIntended(scenario, context.workload());
        ReadBack.Result read = (endsAtLoss ? reader.endingAtLoss() : reader).run(ReadBack.READING);
        Results found = ofNodes(read);
        boolean isDecided = found.isLate() || context.isDecided();
        if (!isDecided) {
            readAbsent(state);
            if (!state.coversEveryKey() && read.lost().isEmpty()) {
                found = found.and(Results.lateReads(compareReplicas()));
            }
        }
        String empty = context.modesByStrength().stream()
                        .allMatch(mode -> state.keys(mode).isEmpty())
                ? "nothing was written"
                : null;
        return found.and(durability(read, isDecided ? Effect.CHECK_NOT_MADE : ofWithheld(scenario)))
                .and(Results.passedUnless(Checks.DURABILITY, empty != null ? empty : state.limitation()))
                .and(Results.passedUnless(Checks.FINAL_READS, empty != null ? empty : whyNotEveryNode()))
                .and(Results.passedUnless(Checks.CONVERGENCE, empty != null ? empty : whyNoReplicas()))
                .and(Results.passed(Checks.OTHER_READS));
    }

    /** Returns the results of the read-back, except for lost writes. */
    Results ofNodes(ReadBack.Result read) {
        Results found = Results.lateReads(read.late(context.settleWithin()));
        String violation = read.violation();
        if (violation != null) {
            found = found.and(
                    read.lost().isEmpty()
                            ? Results.of(Checks.OTHER_READS, Effect.STORE_FAILED, violation)
                            : Results.of(
                                    Checks.OTHER_READS, Effect.CHECK_NOT_MADE, "writes were lost, and " + violation));
        }
        String why = "not every key was read at every node (" + String.join(", ", read.unread()) + ")";
        return read.unread().isEmpty()
                ? found
                : found.and(Results.of(Checks.FINAL_READS, Effect.CHECK_NOT_MADE, why))
                        .and(Results.of(Checks.CONVERGENCE, Effect.CHECK_NOT_MADE, why));
    }

    /**
     * Returns the effect of keys that the store would not return. They keep the run from passing, unless it is decided
     * already or is meant to lose writes.
     */
    private Effect ofWithheld(Scenario scenario) {
        return context.isDecided() || LossProof.isIntended(scenario, context.workload())
                ? Effect.CHECK_NOT_MADE
                : Effect.UNTESTED;
    }

    /**
     * Returns the result of the durability check. Keys that Minos had no time to read leave only this check undecided.
     */
    private static Results durability(ReadBack.Result read, Effect ofWithheld) {
        int count = read.undecided().size();
        String writes = "the acknowledged writes to " + Plural.count(count, "key");
        Results undecided = read.isWithheld()
                ? Results.of(Checks.DURABILITY, ofWithheld, writes + " could not be read back")
                : Results.of(
                        Checks.DURABILITY, Effect.CHECK_NOT_MADE, writes + " were not read back, for lack of time");
        return Results.of(read.lost()).and(count == 0 ? Results.NONE : undecided);
    }

    /**
     * Returns why the final reads could not cover every node, or null. A store may serve a mode only at its leader, but
     * no such design explains a node that refuses beside several that serve.
     */
    private @Nullable String whyNotEveryNode() {
        return context.modesByStrength().stream()
                .filter(mode -> context.healthy().serversBesideRefusals(mode) > 1)
                .map(mode -> "some nodes refused " + mode + " reads from the start")
                .findFirst()
                .orElse(null);
    }

    private @Nullable String whyNoReplicas() {
        boolean isShown = context.replicaModes().stream()
                .anyMatch(mode -> context.healthy().serversBesideRefusals(mode) == 0);
        return !isShown && context.system().members().size() > 1 ? "no node-local read mode shows the replicas" : null;
    }

    /**
     * Returns the keys of the latest indeterminate writes, which are read too: a node that has applied an uncommitted
     * entry often differs from the others in nothing else. Returns none for a store without a leader's log, where a
     * write that has reached only some replicas may stay that way.
     */
    private List<String> indeterminate(WorkloadState state) {
        boolean hasLog = context.system().capabilities().contains(Capability.LEADER)
                && context.guarantee(context.modesByStrength().get(0)).impliesLinearizability();
        List<String> keys = hasLog ? state.indeterminateKeys() : List.of();
        return keys.subList(Math.max(0, keys.size() - MOST_INDETERMINATE), keys.size());
    }

    /** Reads keys whose writes definitely failed, so that the check of the history sees if one exists nevertheless. */
    void readAbsent(WorkloadState state) throws InterruptedException {
        List<String> keys = RegisterState.shuffled(state.absentKeys());
        WorkloadState absent = new OpaqueState(keys, (key, mode) -> state.read(context, key, mode), "");
        new ReadBack(context, absent, Scope.ANY_NODE, log).sample(READING_ABSENT);
    }

    List<Clause> compareReplicas() throws InterruptedException {
        WorkloadState all = new OpaqueState(List.of("all keys"), (key, mode) -> RangeState.scan("", mode), "");
        Set<Capability> offered = context.system().capabilities();
        // A scan of large values may exceed the store's largest response. Their replicas are compared key by key.
        boolean isPadded = context.workload().kind().valueSize().pads();
        return !isPadded && offered.contains(Capability.RANGE) && !offered.contains(Capability.SHARDED)
                ? new ReadBack(context, all, Scope.REPLICAS, log)
                        .run(ReadBack.READING)
                        .late(context.settleWithin())
                : List.of();
    }

    /**
     * Checks a workload that has made its own final reads. Registers are read again if those reads lack a write, or if
     * the workload has left the reads to Minos.
     */
    private Results readUndescribed(Scenario scenario, History history, int clientOperations)
            throws InterruptedException {
        List<Operation> reads = IntStream.range(clientOperations, history.size())
                .filter(i -> history.outcome(i) == Outcome.OK && history.mode(i) != null)
                .mapToObj(history::operation)
                .toList();
        Results found = Results.of(Checks.OTHER_READS, Effect.CHECK_NOT_MADE, Checks.NO_STATE)
                .and(Results.passedUnless(Checks.FINAL_READS, reads.isEmpty() ? "the workload has made none" : null));
        if (!context.workload().kind().isOfRegisters()) {
            return found.and(Results.of(Checks.DURABILITY, Effect.CHECK_NOT_MADE, Checks.NO_STATE));
        }
        RegisterState all = RegisterState.of(history);
        Stream<String> suspects = reads.stream()
                .filter(read ->
                        !all.lacks(String.valueOf(read.key()), read.result()).isEmpty())
                .map(read -> String.valueOf(read.key()));
        List<String> keys = Stream.concat(
                        suspects, RegisterState.shuffled(WriteOnceKeys.acknowledged(history)).stream())
                .distinct()
                .toList();
        ReadBack.Result read = new ReadBack(
                        context, new RegisterState(new LossProof(history), keys), Scope.ANY_NODE, log)
                .run(ReadBack.READING);
        return found.and(durability(read, ofWithheld(scenario)))
                .and(Results.passedUnless(
                        Checks.DURABILITY, reads.isEmpty() && keys.isEmpty() ? Checks.NO_STATE : null));
    }
}
