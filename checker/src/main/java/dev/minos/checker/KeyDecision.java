package dev.minos.checker;

import dev.minos.checker.internal.budget.Budget;
import dev.minos.checker.internal.dispatch.KeyDecider;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.KeyHistory;

/**
 * Decides one key in normal form with the cheapest engine that applies; for callers that build their own normal forms.
 */
public final class KeyDecision {
    private KeyDecision() {}

    /**
     * YES with a linearization that was checked, NO, or UNKNOWN.
     *
     * @throws Budget.Exceeded when the search gave up
     */
    public static Finding decide(KeyHistory history, Budget budget) {
        return budget.spendOn(left -> KeyDecider.decide(history, left));
    }
}
