package dev.minos.checker.internal.generic;

import dev.minos.checker.Limit;
import dev.minos.checker.Model;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.model.HeapReserve;
import org.jspecify.annotations.Nullable;

/** Charges the states that a search keeps to its budget. One thread. */
final class StateMemory<S> {
    /** What the search's own tables take for a state. */
    private static final int ENTRY_BYTES = 136;

    /** A smaller search is not worth setting a reserve aside. */
    private static final int STATES_WITHOUT_RESERVE = 16;

    private final Model<S> model;
    private final SearchBudget budget;
    private long states;
    private @Nullable HeapReserve reserve;

    StateMemory(Model<S> model, SearchBudget budget) {
        this.model = model;
        this.budget = budget;
    }

    /** @throws SearchBudget.Exceeded if the budget or the heap has no room for one more state */
    void keep(S state) {
        budget.reserve(ENTRY_BYTES + model.bytes(state));
        if (reserve == null) {
            reserve = ++states > STATES_WITHOUT_RESERVE ? HeapReserve.take() : null;
        } else if (reserve.isUsedUp()) {
            throw new SearchBudget.Exceeded(Limit.MEMORY);
        }
    }
}
