package dev.minos.checker.internal;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.CounterCeiling;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelSearch;
import dev.minos.checker.internal.generic.ResumedModel;
import dev.minos.checker.internal.invariant.CounterBounds;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.checker.internal.model.InvariantModel;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.monitor.CounterMonitor;
import dev.minos.checker.internal.monitor.Monitor;
import dev.minos.checker.internal.monitor.Subject;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.history.Operation;
import java.util.List;
import java.util.function.Function;

/** The engines of {@link CounterModel}. */
public final class CounterEngines extends Engines {
    /** Drops the results that only say how an add was made, so that equal adds are interchangeable. */
    @Override
    public List<Operation> prepare(List<Operation> recorded, Object initial) {
        return recorded.stream()
                .map(op -> CounterModel.namesRequest(op) ? Responses.with(op, op.f(), op.argument(), null) : op)
                .toList();
    }

    @Override
    public Function<Subject, Monitor> monitor() {
        return CounterMonitor::new;
    }

    @Override
    public InvariantModel<?> bounds() {
        return new InvariantModel<>("counter-bounds", new CounterModel(), new CounterBounds());
    }

    @Override
    public <S> Finding search(ConfiguredModel<S> model, S initial, ModelHistory history, SearchBudget budget) {
        CounterCeiling ceiling = CounterCeiling.of(
                model,
                (Long) initial,
                history,
                op -> model.observes(op) && op.result() instanceof Long value ? value : null);
        return ModelSearch.depthFirst(new ResumedModel<>(model, initial), history, budget, ceiling);
    }
}
