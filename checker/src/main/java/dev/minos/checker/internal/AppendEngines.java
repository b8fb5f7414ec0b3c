package dev.minos.checker.internal;

import dev.minos.checker.Model;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.AppendSearch;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelSearch;
import dev.minos.checker.internal.generic.PrefixModel;
import dev.minos.checker.internal.invariant.UnfitDataException;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.monitor.AppendMonitor;
import dev.minos.checker.internal.monitor.Monitor;
import dev.minos.checker.internal.monitor.Replay;
import dev.minos.checker.internal.monitor.Subject;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Partition;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** The engines of {@link AppendModel}. */
public final class AppendEngines extends Engines {
    /** Any value is a text, so only the result of an append can be refused. */
    @Override
    public IntPredicate refusable(History history, Partition partition) {
        for (int part = 0; part < partition.size(); part++) {
            refuseLists(history, partition, part);
        }
        return op -> history.result(op) != Values.NULL
                && history.result(op) != history.argument(op)
                && history.f(op).equals(AppendModel.APPEND);
    }

    /** Appends do not spell the printed form of a list, so a correct store of lists would look violated. */
    private static void refuseLists(History history, Partition partition, int part) {
        int read = -1;
        boolean appended = false;
        for (int j = 0; j < partition.operations(part) && (read < 0 || !appended); j++) {
            int op = partition.operation(part, j);
            appended |= history.f(op).equals(AppendModel.APPEND);
            if (read < 0 && history.result(op) != Values.NULL && history.f(op).equals(Operation.READ)) {
                read = op;
            }
        }
        if (appended && read >= 0 && history.values().get(history.result(read)) instanceof Collection<?> list) {
            throw new UnfitDataException(
                    history.index(read),
                    true,
                    "the read of the model kv-append returns a string, but this one returned "
                            + Phrases.shortened(Phrases.value(list)) + " (index " + history.index(read)
                            + "); join its elements into one string, or record transactions for the model list-append");
        }
    }

    @Override
    public ModelHistory compact(Model<?> model, History history, int[] rows) {
        return ModelHistory.of(model, StoredText.compact(history, rows));
    }

    @Override
    public Function<Subject, Monitor> monitor() {
        return AppendMonitor::new;
    }

    @Override
    public Predicate<Operation> replay(ConfiguredModel<?> model, Object initial) {
        return Replay.ofText((String) initial);
    }

    @Override
    public <S> Finding search(ConfiguredModel<S> model, S initial, ModelHistory history, SearchBudget budget) {
        return history.predecessors == null
                ? new AppendSearch(history, model::ignores, budget).decide((String) initial)
                : ModelSearch.depthFirst(new PrefixModel(model, (String) initial, history), history, budget, null);
    }
}
