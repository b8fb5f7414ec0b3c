package dev.minos.checker.internal;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.CounterCeiling;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelSearch;
import dev.minos.checker.internal.generic.ResumedModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.ReturningCounter;
import dev.minos.checker.internal.monitor.Monitor;
import dev.minos.checker.internal.monitor.ReturningCounterMonitor;
import dev.minos.checker.internal.monitor.Subject;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The engines of {@link ReturningCounter}. */
public final class ReturningCounterEngines extends Engines {
    private final ReturningCounter counter;

    public ReturningCounterEngines(ReturningCounter counter) {
        this.counter = counter;
    }

    @Override
    public boolean isVacuous(History history, CheckOptions options) {
        return IntStream.range(0, history.size())
                .noneMatch(op -> history.f(op).equals(Operation.READ)
                        ? isRead(history, op, options)
                        : history.outcome(op) == Outcome.OK);
    }

    @Override
    public Function<Subject, Monitor> monitor() {
        return subject -> new ReturningCounterMonitor(counter, subject);
    }

    @Override
    public <S> Finding search(ConfiguredModel<S> model, S initial, ModelHistory history, SearchBudget budget) {
        CounterCeiling ceiling =
                CounterCeiling.of(model, (Long) initial, history, op -> model.ignores(op) ? null : counter.found(op));
        return ModelSearch.depthFirst(new ResumedModel<>(model, initial), history, budget, ceiling);
    }
}
