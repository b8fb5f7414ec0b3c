package dev.minos.checker.internal;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.QueuePrecedence;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.Drains;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.monitor.Monitor;
import dev.minos.checker.internal.monitor.QueueMonitor;
import dev.minos.checker.internal.monitor.Replay;
import dev.minos.checker.internal.monitor.Subject;
import dev.minos.history.Operation;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The engines of {@link QueueModel}. */
public final class QueueEngines extends Engines {
    @Override
    public List<Operation> prepare(List<Operation> recorded, Object initial) {
        return Drains.split(recorded, value(initial).size());
    }

    @Override
    public List<Operation> prepareForMinimizing(List<Operation> recorded, Object initial) {
        return Drains.splitForMinimizing(recorded, value(initial).size());
    }

    @Override
    public Function<Subject, Monitor> monitor() {
        return QueueMonitor::new;
    }

    @Override
    public boolean monitorsClientOrder() {
        return true;
    }

    @Override
    public List<?> value(Object state) {
        return ((QueueModel.State) state).elements();
    }

    @Override
    public Predicate<Operation> replay(ConfiguredModel<?> model, Object initial) {
        return Replay.ofQueue((Collection<?>) initial);
    }

    @Override
    public int[][] precedence(ModelHistory history, Object initial, int[][] given, SearchBudget budget) {
        return QueuePrecedence.of(history, (QueueModel.State) initial, given, budget);
    }

    /** A drain is shown whole, so the reader could not tell which of its dequeues are left. */
    @Override
    public boolean canBeginIn(Object state) {
        return ((QueueModel.State) state).draining().isEmpty();
    }
}
