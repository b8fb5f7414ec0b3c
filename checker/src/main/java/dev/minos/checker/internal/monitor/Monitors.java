package dev.minos.checker.internal.monitor;

import dev.minos.checker.Counterexample;
import dev.minos.checker.Model;
import dev.minos.checker.internal.ModelEngines;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.explain.Explanation;
import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.generic.ModelProof;
import dev.minos.checker.internal.generic.ResumedModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.order.IntList;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides one key with the monitor of its model, and checks the answer: a linearization is replayed, and a
 * counterexample is searched again by brute force. Each monitor has its proof. One thread.
 */
public final class Monitors {
    private static final long RECHECK_NANOS = 1_000_000_000;
    private static final long RECHECK_STEPS = 200_000;

    private final Subject subject;
    private final Function<Subject, Monitor> factory;
    private final Monitor monitor;

    private Monitors(Subject subject, Function<Subject, Monitor> factory) {
        this.subject = subject;
        this.factory = factory;
        this.monitor = factory.apply(subject);
    }

    /** Null if the model has no monitor. {@code registers} decides the register history that appends reduce to. */
    public static @Nullable Monitors of(
            Model<?> model,
            Object initialState,
            ModelHistory history,
            SearchBudget budget,
            BiFunction<KeyHistory, SearchBudget, Finding> registers) {
        ConfiguredModel<?> configured = ConfiguredModel.of(model);
        Function<Subject, Monitor> factory = ModelEngines.of(configured).monitor();
        Object initial = ModelEngines.of(configured).value(initialState);
        return factory == null
                ? null
                : new Monitors(new Subject(configured, initial, history, budget, registers), factory);
    }

    /** YES with a complete order, which {@link #holds} has not seen yet; NO; or UNKNOWN if the search must decide. */
    public Finding decide() {
        Finding found = monitor.decide();
        return found.is(Answer.YES) ? Finding.yes(completed(found.order())) : found;
    }

    /** Puts each missing required operation directly before the first operation that it precedes. */
    private int[] completed(int[] order) {
        ModelHistory h = subject.history();
        boolean[] placed = new boolean[h.size()];
        for (int op : order) {
            placed[op] = true;
        }
        IntList all = new IntList();
        int at = 0;
        for (int i = 0; i <= order.length; i++) {
            for (int until = i < order.length ? h.begun[order[i]] : h.events.length; at < until; at++) {
                if (h.events[at] < 0 && !placed[~h.events[at]]) {
                    all.add(~h.events[at]);
                }
            }
            if (i < order.length) {
                all.add(order[i]);
            }
        }
        return all.toArray();
    }

    /** After NO: false if the counterexample would only show where the monitor's own search ended. */
    public boolean explainsByProof() {
        return monitor.explainsByProof();
    }

    /** True if {@code order} is a linearization. */
    public boolean holds(int[] order) {
        return Replay.holds(subject, order);
    }

    /**
     * The counterexample for a NO, in terms of the {@code recorded} operations, by invocation; null if brute force finds a
     * linearization of it, which means that the monitor is wrong.
     */
    public @Nullable Counterexample explain(
            Finding violated, IntFunction<Operation> recorded, SearchBudget minimizing) {
        Projections smallest = new Projections(subject, monitor, factory, minimizing);
        boolean finished = !monitor.projects() || smallest.minimize(violated.blame());
        Monitor.Violation violation = smallest.monitor().violation(subject);
        if (isLinearizable(subject.model(), violation.part())) {
            return null;
        }
        List<Operation> operations = violation.part().operations().stream()
                .mapToInt(Operation::invoked)
                .distinct()
                .sorted()
                .mapToObj(recorded)
                .toList();
        Operation culprit = recorded.apply(violation.culprit().invoked());
        Operation evidence = violation.evidence() == null
                ? null
                : recorded.apply(violation.evidence().invoked());
        Map<Integer, String> roles = new HashMap<>();
        for (Operation operation : operations) {
            roles.put(
                    operation.index(), operation.outcome() == Outcome.INFO ? Phrases.INDETERMINATE : Phrases.REQUIRED);
        }
        roles.put(culprit.index(), Phrases.CULPRIT);
        String sentence = Phrases.capitalized(violation.sentence())
                + monitor.remark(smallest.monitor(), violation)
                + (finished ? "" : Explanation.UNFINISHED);
        String start =
                violation.resumed() ? describe(subject.model(), violation.part().initial()) : null;
        return new Counterexample(
                culprit.key(), operations, roles, violation.kind(), sentence, culprit, evidence, start, -1);
    }

    private static <S> String describe(Model<S> model, Object value) {
        return model.describe(model.state(value));
    }

    private <S> boolean isLinearizable(ConfiguredModel<S> model, Monitor.Part part) {
        SearchBudget budget = subject.budget().atLeast(RECHECK_NANOS, RECHECK_STEPS);
        ModelHistory history = ModelHistory.of(model, part.operations());
        S start = Subject.start(model, part);
        try {
            return history.size() <= ModelProof.LIMIT
                    && new ModelProof<>(new ResumedModel<>(model, start), history, budget).linearizable();
        } catch (SearchBudget.Exceeded spent) {
            return false;
        }
    }
}
