package dev.minos.checker.internal.budget;

import dev.minos.checker.internal.normal.Finding;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The time, memory and steps that {@code KeyDecision} may spend on one key. One thread. */
public final class Budget {
    /** A limit was hit. */
    public static final class Exceeded extends RuntimeException {
        private static final long serialVersionUID = 1;

        Exceeded(String limit) {
            super(limit, null, false, false);
        }

        /** The limit that was hit, as a clause that fits after "because". */
        public String limit() {
            return String.valueOf(getMessage());
        }
    }

    private final SearchBudget budget;

    private Budget(SearchBudget budget) {
        this.budget = budget;
    }

    /** No limit on time, memory or steps. */
    public static Budget unlimited() {
        return new Budget(SearchBudget.unlimited());
    }

    /** {@code deadline} is a value of the clock {@code nanos}. */
    public static Budget until(LongSupplier nanos, long deadline, long bytes) {
        return new Budget(SearchBudget.until(nanos, deadline, bytes));
    }

    /** The same deadline and memory, at most {@code steps} steps. */
    public Budget withSteps(long steps) {
        return new Budget(budget.withSteps(steps));
    }

    /**
     * Counts one step of a search, and checks the clock periodically.
     *
     * @throws Exceeded if the budget is used up
     */
    public void step() {
        spend(SearchBudget::step);
    }

    /** Checks the deadline now. */
    public void look() {
        spend(SearchBudget::look);
    }

    /**
     * Reserves memory before a table grows.
     *
     * @throws Exceeded if the memory is not available, or the deadline has passed
     */
    public void reserve(long bytes) {
        spend(left -> left.reserve(bytes));
    }

    private void spend(Consumer<SearchBudget> action) {
        try {
            action.accept(budget);
        } catch (SearchBudget.Exceeded spent) {
            throw new Exceeded(spent.reason());
        }
    }

    public Finding spendOn(Function<SearchBudget, Finding> search) {
        try {
            return search.apply(budget);
        } catch (SearchBudget.Exceeded spent) {
            throw new Exceeded(spent.reason());
        }
    }
}
