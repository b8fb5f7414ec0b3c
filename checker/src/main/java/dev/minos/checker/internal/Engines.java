package dev.minos.checker.internal;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Model;
import dev.minos.checker.NilRead;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.CheckRun;
import dev.minos.checker.internal.dispatch.ModelCheck;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelSearch;
import dev.minos.checker.internal.generic.ResumedModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.InvariantModel;
import dev.minos.checker.internal.monitor.Monitor;
import dev.minos.checker.internal.monitor.Replay;
import dev.minos.checker.internal.monitor.Subject;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Partition;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Describes how the histories of one model are checked. By default, the generic search decides each key. {@link ModelEngines} gives a built-in model
 * a subclass, which overrides what is particular to that model. Immutable.
 */
public class Engines {
    /** @throws IllegalArgumentException if the model has no such operations */
    public CheckResult check(History history, CheckRun run) {
        return run.result(ModelCheck.check(run.options().model(), history, run));
    }

    /** True if no response depends on the state of the object. */
    public boolean isVacuous(History history, CheckOptions options) {
        if (IntStream.range(0, history.size())
                .anyMatch(op -> isRead(history, op, options) || isRefusal(history, op, options))) {
            return false;
        }
        return !history.select(op ->
                        history.outcome(op) == Outcome.OK && !history.f(op).equals(Operation.READ))
                .hasWitness();
    }

    static boolean isRead(History history, int op, CheckOptions options) {
        return history.outcome(op) == Outcome.OK
                && history.f(op).equals(Operation.READ)
                && (history.result(op) != Values.NULL
                        || ConfiguredModel.of(options.model()).nilRead() == NilRead.ABSENT);
    }

    private static boolean isRefusal(History history, int op, CheckOptions options) {
        return switch (options.failedCas()) {
            case MISMATCH -> history.refused(op);
            case OBSERVE -> history.outcome(op) == Outcome.FAIL && history.f(op).equals(Operation.CAS);
            case IGNORE -> false;
        };
    }

    /** Describes what the model allows although no correct store does it. */
    public List<String> warnings(History history) {
        return List.of();
    }

    /**
     * Selects the operations that the model may refuse although it has accepted another one of their function.
     *
     * @throws IllegalArgumentException if the history as a whole does not fit the model
     */
    public IntPredicate refusable(History history, Partition partition) {
        return op -> true;
    }

    /** Turns the recorded operations of a key, which begins in the state {@code initial}, into those that the engines order. */
    public List<Operation> prepare(List<Operation> recorded, Object initial) {
        return recorded;
    }

    /** Prepares operations for the minimizer, which may make any of them indeterminate. */
    public List<Operation> prepareForMinimizing(List<Operation> recorded, Object initial) {
        return prepare(recorded, initial);
    }

    /** Returns these rows in a form that only the monitor can use and that saves memory; null if there is no such form. */
    public @Nullable ModelHistory compact(Model<?> model, History history, int[] rows) {
        return null;
    }

    /** A key of at most so many operations is searched briefly before its monitor runs, for a better counterexample. */
    public int searchesFirstUpTo() {
        return -1;
    }

    /** Null if the model has no monitor. */
    public @Nullable Function<Subject, Monitor> monitor() {
        return null;
    }

    /** True if the monitor tries to keep {@link ModelHistory#predecessors}. Only its YES then counts. */
    public boolean monitorsClientOrder() {
        return false;
    }

    /** The model whose steps define the check with these options. */
    public Model<?> specification(CheckOptions options) {
        return options.model();
    }

    /** The inverse of {@link Model#state}. */
    public Object value(Object state) {
        return state;
    }

    /** A mutable object that begins with the value {@code initial}, applies operations, and tests their results. */
    public Predicate<Operation> replay(ConfiguredModel<?> model, Object initial) {
        return Replay.bySteps(model, initial);
    }

    /** A weaker check that can refute a long history before it is searched; null if there is none. */
    public @Nullable InvariantModel<?> bounds() {
        return null;
    }

    /** @throws SearchBudget.Exceeded when the search gave up */
    public <S> Finding search(ConfiguredModel<S> model, S initial, ModelHistory history, SearchBudget budget) {
        return ModelSearch.depthFirst(new ResumedModel<>(model, initial), history, budget, null);
    }

    /** Adds to the given predecessors of each operation those that precede it in every linearization. */
    public int[][] precedence(ModelHistory history, Object initial, int[][] given, SearchBudget budget) {
        return given;
    }

    /** False for a state in which a counterexample cannot begin. */
    public boolean canBeginIn(Object state) {
        return true;
    }
}
