package dev.minos.checker.txn.internal.search;

import dev.minos.checker.internal.budget.SearchBudget;

/** The steps and the time that one search may spend. One thread. */
public final class Effort {
    private static final int STEPS_PER_LOOK = 1 << 16;

    /** Nothing is left. */
    public static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1;

        Exhausted() {
            super(null, null, false, false);
        }
    }

    private final long steps;
    private final long deadlineNanos;
    private SearchBudget shared = SearchBudget.unlimited();
    private long spent;
    private long nextLook;

    /** @param deadlineNanos a value of {@link System#nanoTime} */
    public Effort(long steps, long deadlineNanos) {
        this.steps = steps;
        this.deadlineNanos = deadlineNanos;
    }

    /** The time is that of the budget, whose end raises {@link SearchBudget.Exceeded}. */
    public Effort(long steps, SearchBudget shared) {
        this(steps, System.nanoTime() + Long.MAX_VALUE / 2);
        this.shared = shared;
    }

    void spend(int more) {
        spent += more;
        if (spent >= nextLook) {
            nextLook = spent + STEPS_PER_LOOK;
            shared.look();
            if (spent > steps || System.nanoTime() - deadlineNanos >= 0) {
                throw new Exhausted();
            }
        }
    }
}
