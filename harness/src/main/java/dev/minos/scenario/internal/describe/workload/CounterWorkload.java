package dev.minos.scenario.internal.describe.workload;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Models;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.promise.ReadsPromise;
import dev.minos.scenario.internal.describe.state.CounterState;
import dev.minos.scenario.internal.describe.workload.access.InitialValues;
import dev.minos.scenario.internal.describe.workload.access.Retries;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.Range;
import dev.minos.yaml.YamlMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Counters: does every {@code add} count exactly once, although clients send it again, to any node, until they know?
 *
 * <p>The store has no addition. A counter is a key that holds a number, and an add is a compare-and-set from the number
 * that the client believes in to the next, under an {@code Idempotency-Key} of its own ({@link CounterClient}). A plain
 * loop of compare-and-sets would prove nothing: it gives up on every lost answer. Here a lost answer is asked for again,
 * by the same name, and that is where a store can go wrong in both directions:
 *
 * <ul>
 *   <li><b>It forgets that it has done it.</b> The repetition finds another number and is refused; the client believes
 *       that nothing has happened and adds anew: one add counts twice.
 *   <li><b>It does it again.</b> Adds are of 1 and of -1, so numbers return; a repetition that is decided anew finds "its"
 *       number by chance, and counts twice. (With numbers that only grow a compare-and-set would protect the store from
 *       its own mistake.)
 *   <li><b>It says that it did and did not</b>, or has forgotten: an add is missing.
 * </ul>
 *
 * All three are wrong sums, and reads in every mode see them: recorded as {@code add} of a number and {@code read}, judged by the
 * model {@code counter}. An add of which nobody knows until the end counts once or not at all.
 *
 * <p>Without idempotent writes nothing is sent twice, so many adds stay indeterminate. All adds are then of 1: an
 * indeterminate add of -1 that never happened would explain a lost add. The counters are created by a write of 0.
 */
public final class CounterWorkload implements WorkloadProvider, Range.Declared {
    static final String ZERO = "0";
    private static final String PREFIX = "c";
    private static final String WRONG_COUNT = "wrong-count";

    @Override
    public List<Range> ranges() {
        return List.of(new Range("keys", 1, 3, 100));
    }

    @Override
    public WorkloadDefinition define(YamlMap settings) {
        return new WorkloadDefinition("counter", "Counters whose retried additions must count exactly once.")
                .generator(List.of("add"), List.of("MODE-read"))
                .clients(CounterWorkload::clients)
                .state((history, workload) -> new CounterState(history))
                .linearizable("reads see every add exactly once", CounterWorkload::check)
                .paddedValues()
                .freshKeys()
                .needs(Capability.CAS);
    }

    private static WorkloadClients clients(WorkloadRun run) {
        return new WorkloadClients() {
            private List<String> counters = InitialValues.keys(run.workload(), PREFIX);

            @Override
            public void setUp(ClientSession session) throws InterruptedException {
                if (!repeatsWrites(run)) {
                    counters = InitialValues.write(run, session, PREFIX, ZERO);
                }
            }

            @Override
            public Client client(ClientSession session) {
                return new CounterClient(run, session, counters);
            }
        };
    }

    static boolean repeatsWrites(WorkloadRun run) {
        return Retries.repeats(run, Operation.CAS);
    }

    private static CheckResult check(History history, CheckContext context) {
        CheckOptions options = context.options().withModel(Models.named("counter"));
        return CheckResult.of(
                ReadsPromise.judge(history, context.mode(), options),
                example -> explain(example, history, context.mode()));
    }

    /**
     * Returns the anomaly of a counterexample. A read after a lost update looks stale. Two adds that swapped the same
     * number prove the loss, unless an add in the other direction may have brought that number back.
     */
    private static Anomaly explain(Counterexample example, History history, String mode) {
        Map<Object, Operation> swaps = new HashMap<>();
        List<Operation> ofKey = IntStream.range(0, history.size())
                .mapToObj(history::operation)
                .filter(op -> op.outcome() != Outcome.FAIL && Objects.equals(op.key(), example.key()))
                .toList();
        List<Operation> adds = ofKey.stream().filter(op -> op.f().equals("add")).toList();
        // An add that may be of -1 is also sent again, and a failover can then make it count twice.
        boolean onlyGrows = adds.stream().allMatch(add -> add.argument() instanceof Number n && n.longValue() == 1);
        for (Operation read : ofKey) {
            if (onlyGrows && mode.equals(read.mode()) && isTooHigh(read, adds)) {
                return Anomaly.of(
                        "unwritten-value",
                        "A read of key " + read.key() + " by process " + read.process() + " returned " + read.result()
                                + ", but fewer adds can have taken effect by then.",
                        Anomaly.Evidence.of("the read", read));
            }
        }
        for (Operation add : adds) {
            Operation twin =
                    add.result() == null || add.invoked() > example.culprit().completed()
                            ? null
                            : swaps.put(add.result(), add);
            if (twin != null && adds.stream().noneMatch(other -> mayUndo(other, twin, add))) {
                String both = "the adds of key " + add.key() + " by processes " + twin.process() + " and "
                        + add.process() + " both succeeded with the same compare-and-set, " + Values.text(add.result());
                return Anomaly.of(
                        WRONG_COUNT, "An update was lost: " + both, Anomaly.Evidence.of("the two adds", twin, add));
            }
        }
        return Anomaly.of(WRONG_COUNT, example);
    }

    /**
     * Returns whether a read returned more than the adds so far can have produced, which no lost write explains. The
     * adds must be in the order of their invocations.
     */
    private static boolean isTooHigh(Operation read, List<Operation> adds) {
        return read.result() instanceof Number count
                && count.longValue() > 0
                && (count.longValue() > adds.size()
                        || adds.get(count.intValue() - 1).invoked() > read.completed());
    }

    private static boolean mayUndo(Operation other, Operation first, Operation second) {
        return !Objects.equals(other.argument(), first.argument())
                && other.invoked() < Math.max(first.completed(), second.completed())
                && (other.outcome() == Outcome.INFO || other.completed() > first.invoked());
    }
}
