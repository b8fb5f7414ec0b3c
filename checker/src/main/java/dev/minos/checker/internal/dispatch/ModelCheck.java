package dev.minos.checker.internal.dispatch;

import dev.minos.checker.Counterexample;
import dev.minos.checker.Finding;
import dev.minos.checker.Finding.Answer;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.Model;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyDecider.Effort;
import dev.minos.checker.internal.generic.ModelCounterexample;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelProof;
import dev.minos.checker.internal.generic.ModelSearch;
import dev.minos.checker.internal.generic.ResumedModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.Drains;
import dev.minos.checker.internal.model.MultiRegisterModel;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.history.Event;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides the keys of a history of a model given by steps. One thread. */
public final class ModelCheck<S> implements PartCheck.Decider {
    private static final String ENGINE = "search";
    private static final long STEPS = 200_000;

    private final History history;
    private final Partition partition;
    private final Model<S> model;

    private ModelCheck(History history, Partition partition, Model<S> model) {
        this.history = history;
        this.partition = partition;
        this.model = model;
    }

    public static <S> List<KeyResult> check(Model<S> model, History history, CheckRun run) {
        refuseUnknown(model, history);
        Partition partition = history.byKey();
        if (!model.perKey() && partition.size() > 1) {
            throw new IllegalArgumentException(
                    "the model " + model.name() + " is one object, but the operations of this history have "
                            + partition.size() + " different keys");
        }
        return PartCheck.run(history, partition, run, () -> new ModelCheck<>(history, partition, model));
    }

    static void refuseUnnumberedClients(History history) {
        Set<String> called = new HashSet<>();
        for (int op = 0; op < history.size(); op++) {
            called.add(history.f(op));
        }
        for (Event event : history.events()) {
            // Left out as one of the nemesis, it would be missing from what the object went through.
            if (called.contains(event.f()) && List.of("invoke", "ok").contains(event.type())) {
                throw new IllegalArgumentException("a \"" + event.f() + "\" by the process \"" + event.process()
                        + "\" (index " + event.index() + "); clients have numbers");
            }
        }
    }

    /** Before the work begins: an operation that the model does not have, or not with such arguments. */
    private static <S> void refuseUnknown(Model<S> model, History history) {
        refuseUnnumberedClients(history);
        boolean[] tried = new boolean[history.functions().size()];
        for (int op = 0; op < history.size(); op++) {
            Operation operation = history.operation(op);
            if (tried[history.function(op)] && !ModelHistory.tells(model, operation)) {
                continue;
            }
            tried[history.function(op)] = true;
            try {
                model.step(model.initial(), operation);
            } catch (IllegalArgumentException unknown) {
                throw unknown;
            } catch (RuntimeException | Error bug) {
                return; // It will be told of with the key in which it happens.
            }
        }
    }

    @Override
    public KeyResult decide(int part, SearchBudget budget, Effort effort) {
        Stopwatch clock = new Stopwatch(System::nanoTime);
        Model<S> ofKey = new ResumedModel<>(model, model.initialOf(PartCheck.key(history, partition, part)));
        List<Operation> recorded = operations(part);
        ModelHistory whole = ModelHistory.of(
                model,
                ofKey.initial() instanceof QueueModel.State queue
                        ? Drains.split(recorded, queue.elements().size())
                        : recorded);
        // A budget of its own, so that the memory of the search is free again for the counterexample.
        SearchBudget spend = budget.withSteps(effort == Effort.ALL ? Long.MAX_VALUE : STEPS + 20L * whole.size());
        Finding finding = ModelSearch.decide(ofKey, whole, spend);
        if (finding.is(Answer.YES)) {
            boolean holds = new ModelProof<>(ofKey, whole, budget).holds(finding.order());
            return holds
                    ? result(part, Decision.LINEARIZABLE, whole, finding, clock, null)
                    : result(
                            part,
                            Decision.UNKNOWN,
                            whole,
                            Finding.unknown("the checker is wrong: the linearization"
                                    + " that the search found does not hold; please report this history"),
                            clock,
                            null);
        }
        return violated(part, ofKey, whole, finding, budget, clock);
    }

    private List<Operation> operations(int part) {
        List<Operation> operations = new ArrayList<>(partition.operations(part));
        for (int j = 0; j < partition.operations(part); j++) {
            operations.add(history.operation(partition.operation(part, j)));
        }
        return operations;
    }

    private KeyResult violated(
            int part, Model<S> ofKey, ModelHistory whole, Finding finding, SearchBudget budget, Stopwatch clock) {
        clock.decided();
        ModelCounterexample<S> smallest = ModelCounterexample.of(ofKey, whole, finding.blame(), budget.tenth());
        if (smallest.contradicted(budget.withSteps(STEPS))) {
            Finding bug = Finding.unknown("the checker is wrong: the search calls a part of it violated that is"
                    + " linearizable; please report this history");
            return result(part, Decision.UNKNOWN, whole, bug, clock, null);
        }
        return result(
                part,
                Decision.VIOLATED,
                whole,
                finding,
                clock,
                smallest.explained(operations(part), namesInitial(part)));
    }

    /** True if an explanation should name the initial state: the key was given one, or it consists of registers. */
    private boolean namesInitial(int part) {
        ConfiguredModel<S> configured = ConfiguredModel.of(model);
        return configured.base() instanceof MultiRegisterModel
                || configured.values().of(PartCheck.key(history, partition, part)) != null;
    }

    private KeyResult result(
            int part,
            Decision decision,
            ModelHistory whole,
            Finding finding,
            Stopwatch clock,
            @Nullable Counterexample counterexample) {
        Stopwatch.Times took = clock.read();
        return new KeyResult(
                PartCheck.key(history, partition, part),
                decision,
                whole.size(),
                ENGINE,
                took.nanos(),
                took.explainNanos(),
                finding.reason(),
                () -> witness(part, whole, finding.order()),
                counterexample);
    }

    /** The order as operation numbers of the history. A drain appears once for each uninterrupted run of its steps. */
    private List<Integer> witness(int part, ModelHistory whole, int[] order) {
        Map<Integer, Integer> byInvocation = new HashMap<>();
        for (int j = 0; j < partition.operations(part); j++) {
            int op = partition.operation(part, j);
            byInvocation.put(history.invoked(op), op);
        }
        List<Integer> witness = new ArrayList<>();
        for (int op : order) {
            Integer recorded = Objects.requireNonNull(
                    byInvocation.get(whole.operations.get(op).invoked()));
            if (witness.isEmpty() || !witness.get(witness.size() - 1).equals(recorded)) {
                witness.add(recorded);
            }
        }
        return witness;
    }
}
