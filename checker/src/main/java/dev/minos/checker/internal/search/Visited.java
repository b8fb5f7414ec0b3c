package dev.minos.checker.internal.search;

import dev.minos.checker.internal.budget.SearchBudget;

/**
 * The configurations that a depth-first search has entered, known by their number. Of those that differ only in the optional
 * operations used, the first covers each later one that has used at least the same (R5). Otherwise the search would explore
 * a dead end once for every set of optional operations that it can spend on the way there.
 */
public final class Visited {
    /** Stands for the operations used in the record of such a first configuration. */
    private static final long FIRST = -1;

    /** Keeps with each record the operations that were really used. */
    private final Frontier records;

    private final IndeterminateCounts usage;

    public Visited(int width, IndeterminateCounts usage, SearchBudget budget) {
        this.records = new Frontier(width, budget);
        this.usage = usage;
    }

    /** Adds a copy of {@code record} and returns its number; negative if it is there or covered. */
    public int add(long[] record) {
        int used = (int) record[1];
        record[1] = FIRST;
        int first = records.add(record, used);
        record[1] = used;
        return first >= 0 || usage.noMore(records.trail(~first), used) ? first : records.add(record, used);
    }

    public void read(int number, long[] record) {
        records.read(number, record);
        record[1] = records.trail(number);
    }

    /** The first word of a record: its moment and state. */
    long head(int number) {
        return records.word(number, 0);
    }
}
