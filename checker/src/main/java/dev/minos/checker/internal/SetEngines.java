package dev.minos.checker.internal;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.SetPrecedence;
import dev.minos.checker.internal.invariant.SetDuplicates;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.GrowingSet;
import dev.minos.checker.internal.monitor.Monitor;
import dev.minos.checker.internal.monitor.Replay;
import dev.minos.checker.internal.monitor.SetMonitor;
import dev.minos.checker.internal.monitor.Subject;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.internal.column.Partition;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** The engines of {@link SetModel}. */
public final class SetEngines extends Engines {
    @Override
    public List<String> warnings(History history) {
        return SetDuplicates.inAnyRead(history);
    }

    /** Any value is an element. */
    @Override
    public IntPredicate refusable(History history, Partition partition) {
        return op -> false;
    }

    @Override
    public Function<Subject, Monitor> monitor() {
        return SetMonitor::new;
    }

    @Override
    public Object value(Object state) {
        return ((GrowingSet) state).elements();
    }

    @Override
    public Predicate<Operation> replay(ConfiguredModel<?> model, Object initial) {
        return Replay.ofSet((Collection<?>) initial);
    }

    @Override
    public int[][] precedence(ModelHistory history, Object initial, int[][] given, SearchBudget budget) {
        return SetPrecedence.of(history, given, budget);
    }
}
