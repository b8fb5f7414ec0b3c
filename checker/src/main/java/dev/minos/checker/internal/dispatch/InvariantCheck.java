package dev.minos.checker.internal.dispatch;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.NilRead;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.invariant.Invariant;
import dev.minos.checker.internal.invariant.Tally;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Partition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;

/** Checks each key of a history against the invariant of an {@code InvariantModel}. */
public final class InvariantCheck implements PartCheck.Decider {
    private final History history;
    private final Partition partition;
    private final ConfiguredModel<?> model;
    private final Invariant invariant;

    /** By part. */
    private final Map<Integer, Tally> tallies = new ConcurrentSkipListMap<>();

    /** The name of each counterexample that has one of its own, by the position of its culprit. */
    private final Map<Integer, String> names = new ConcurrentHashMap<>();

    InvariantCheck(History history, Partition partition, ConfiguredModel<?> model, Invariant invariant) {
        this.history = history;
        this.partition = partition;
        this.model = model;
        this.invariant = invariant;
    }

    /** @throws IllegalArgumentException if the history has an operation or a value that the object does not have */
    public static InvariantCheck of(Invariant invariant, History history, CheckOptions options) {
        ModelCheck.refuseUnnumberedClients(history);
        invariant.validate(history);
        return new InvariantCheck(history, history.byKey(), ConfiguredModel.of(options.model()), invariant);
    }

    /** The verdict with named anomalies, and with the figures and warnings of all keys. */
    public CheckResult result(CheckRun run) {
        List<KeyResult> keys = PartCheck.run(history, partition, run, () -> this);
        CheckResult result =
                CheckResult.of(Verdicts.of(keys, System.nanoTime() - run.startNanos(), "valid"), example -> {
                    String name = names.get(example.culprit().invoked());
                    return name == null ? Anomaly.of(example) : Anomaly.of(name, example);
                });
        Tally all = new Tally();
        tallies.forEach((part, one) -> all.add(keys.get(part).key(), one));
        return all.addedTo(result, run.options());
    }

    @Override
    public KeyResult decide(int part, SearchBudget budget, KeyDecider.Effort effort) {
        long start = System.nanoTime();
        Object key = PartCheck.key(history, partition, part);
        int[] operations = IntStream.range(0, partition.operations(part))
                .map(j -> partition.operation(part, j))
                .filter(this::counts)
                .toArray();
        Tally tally = new Tally();
        Invariant.Result result =
                invariant.check(history, operations, model.values().of(key), tally, budget);
        tallies.put(part, tally);
        if (result.counterexample() != null) {
            budget.violationFound(0);
        }
        if (result.counterexample() != null && result.anomaly() != null) {
            names.put(result.counterexample().culprit().invoked(), result.anomaly());
        }
        Decision decision = result.counterexample() != null
                ? Decision.VIOLATED
                : result.decided() ? Decision.LINEARIZABLE : Decision.UNKNOWN;
        return new KeyResult(
                key,
                decision,
                operations.length,
                invariant.engine(),
                System.nanoTime() - start,
                0,
                result.reason(),
                List::of,
                result.counterexample());
    }

    /** Everything but the reads that observed nothing. */
    private boolean counts(int op) {
        boolean ignored = model.nilRead() == NilRead.ANY && history.result(op) == Values.NULL;
        return !history.f(op).equals(Operation.READ)
                || (history.outcome(op) == Outcome.OK ? !ignored : invariant.takesUnsuccessfulReads());
    }
}
