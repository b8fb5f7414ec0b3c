package dev.minos.checker.internal.dispatch;

import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.NilRead;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.invariant.Invariant;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Partition;
import dev.minos.history.Values;
import java.util.List;
import java.util.stream.IntStream;

/** Checks each key of a history against the invariant of an {@code InvariantModel}. */
public final class InvariantCheck implements PartCheck.Decider {
    private final History history;
    private final Partition partition;
    private final ConfiguredModel<?> model;
    private final Invariant invariant;

    InvariantCheck(History history, Partition partition, ConfiguredModel<?> model, Invariant invariant) {
        this.history = history;
        this.partition = partition;
        this.model = model;
        this.invariant = invariant;
    }

    public static List<KeyResult> check(Invariant invariant, History history, CheckRun run) {
        ModelCheck.refuseUnnumberedClients(history);
        invariant.validate(history);
        InvariantCheck check = new InvariantCheck(
                history, history.byKey(), ConfiguredModel.of(run.options().model()), invariant);
        return PartCheck.run(history, check.partition, run, () -> check);
    }

    @Override
    public KeyResult decide(int part, SearchBudget budget, KeyDecider.Effort effort) {
        long start = System.nanoTime();
        Object key = PartCheck.key(history, partition, part);
        int[] operations = IntStream.range(0, partition.operations(part))
                .map(j -> partition.operation(part, j))
                .filter(this::counts)
                .toArray();
        Invariant.Result result =
                invariant.check(history, operations, model.values().of(key));
        if (result.counterexample() != null) {
            budget.violationFound(0);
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
        return !history.f(op).equals(Operation.READ) || (history.outcome(op) == Outcome.OK && !ignored);
    }
}
