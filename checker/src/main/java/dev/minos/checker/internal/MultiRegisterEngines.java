package dev.minos.checker.internal;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Model;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.MultiRegisterModel;
import dev.minos.checker.internal.monitor.Monitor;
import dev.minos.checker.internal.monitor.MultiRegisterMonitor;
import dev.minos.checker.internal.monitor.Subject;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The engines of {@link MultiRegisterModel}. */
public final class MultiRegisterEngines extends Engines {
    /** Up to this size the search is quick, and its counterexample shows the source of every read. */
    private static final int FEW_TRANSACTIONS = 16;

    private final MultiRegisterModel registers;

    public MultiRegisterEngines(MultiRegisterModel registers) {
        this.registers = registers;
    }

    @Override
    public boolean isVacuous(History history, CheckOptions options) {
        return IntStream.range(0, history.size()).noneMatch(op -> registers.readsAnything(history.operation(op)));
    }

    /** Decoded transactions take many times the memory of the history. */
    @Override
    public ModelHistory compact(Model<?> model, History history, int[] rows) {
        return ModelHistory.encoded(
                history,
                Arrays.stream(rows)
                        .filter(op -> history.outcome(op) != Outcome.FAIL)
                        .toArray());
    }

    @Override
    public int searchesFirstUpTo() {
        return FEW_TRANSACTIONS;
    }

    @Override
    public Function<Subject, Monitor> monitor() {
        return MultiRegisterMonitor::new;
    }

    @Override
    public boolean monitorsClientOrder() {
        return true;
    }

    @Override
    public Predicate<Operation> replay(ConfiguredModel<?> model, Object initial) {
        Map<Object, @Nullable Object> values = new HashMap<>();
        return operation -> registers.apply(values, operation);
    }
}
