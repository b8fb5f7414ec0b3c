package dev.minos.checker.measure.internal.key;

import dev.minos.checker.internal.budget.SearchBudget;

/** Charges a budget for the most entries that a search holds at one time. Instances are for one thread. */
public final class PeakMemory {
    /** The least amount that is reserved at a time, because every reservation reads the clock. */
    private static final long CHUNK_BYTES = 16 * 1024;

    private final SearchBudget budget;
    private final long entryBytes;
    private long reservedBytes;

    public PeakMemory(SearchBudget budget, long entryBytes) {
        this.budget = budget;
        this.entryBytes = entryBytes;
    }

    /**
     * Returns a budget with the given deadline and memory for one search of several. A budget never takes memory back,
     * so searches that shared one would be charged for the tables of those that have ended.
     */
    public static SearchBudget forOneSearch(SearchBudget budget) {
        return budget.withSteps(Long.MAX_VALUE);
    }

    /**
     * Reserves memory before the search grows to so many entries.
     *
     * @throws SearchBudget.Exceeded when they do not fit, or time is over
     */
    public void hold(long entries) {
        long missing = entries * entryBytes - reservedBytes;
        if (missing > 0) {
            long more = Math.max(missing, CHUNK_BYTES);
            budget.reserve(more);
            reservedBytes += more;
        }
    }
}
