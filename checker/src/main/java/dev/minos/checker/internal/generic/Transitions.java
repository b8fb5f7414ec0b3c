package dev.minos.checker.internal.generic;

import dev.minos.checker.Model;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.model.Drains;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A model's states as small numbers, and its steps from state to state, each computed once. */
final class Transitions<S> {
    static final int IMPOSSIBLE = -1;
    private static final int BYTES_PER_STEP = 64;

    private final Model<S> model;
    private final ModelHistory history;
    private final SearchBudget budget;
    private final StateMemory<S> memory;
    private final Map<S, Integer> numbers = new HashMap<>();
    private final List<S> states = new ArrayList<>();
    private final Map<Long, Integer> steps = new HashMap<>();
    private final boolean[] observes;

    Transitions(Model<S> model, ModelHistory history, SearchBudget budget) {
        this.model = model;
        this.history = history;
        this.budget = budget;
        this.memory = new StateMemory<>(model, budget);
        this.observes = new boolean[history.size()];
        for (int op = 0; op < observes.length; op++) {
            observes[op] = model.observes(history.operations.get(op));
        }
    }

    int initial() {
        return number(model.initial());
    }

    S state(int number) {
        return states.get(number);
    }

    /** True if {@code op} changes no state. */
    boolean observes(int op) {
        return observes[op];
    }

    /** The state after {@code op} in {@code state}, or IMPOSSIBLE. */
    int next(int state, int op) {
        if (history.operations.get(op).argument() instanceof Drains.Step) {
            // All steps of a drain are open at once and nearly all are refused at a glance: not worth remembering.
            return compute(state, op);
        }
        // An odd factor keeps the keys distinct. Without it, the hash code would be state ^ op.
        long step = ((long) state << 32 | op) * 0x9E3779B97F4A7C15L;
        Integer known = steps.get(step);
        if (known == null) {
            budget.reserve(BYTES_PER_STEP);
            known = compute(state, op);
            steps.put(step, known);
        }
        return known;
    }

    private int compute(int state, int op) {
        @Nullable S next = model.step(states.get(state), history.operations.get(op));
        if (next == null) {
            return IMPOSSIBLE;
        }
        int number = number(next);
        if (observes[op] && number != state) {
            throw new IllegalStateException("the model " + model.name() + " says that the operation at index "
                    + history.operations.get(op).index() + " only observes, but it changes the state");
        }
        return number;
    }

    private int number(S state) {
        Integer known = numbers.get(state);
        if (known != null) {
            return known;
        }
        memory.keep(state);
        int number = states.size();
        numbers.put(state, number);
        states.add(state);
        return number;
    }
}
