package dev.minos.history.internal.column;

/** A growable column of numbers with a default; takes no memory while every value is the default. One writer. */
abstract class GrowingColumn {
    /** How many rows the column will probably have. */
    int expected;

    /** The length of an array that has room for the row. */
    final int capacityFor(int row) {
        return row < expected ? expected : Columns.capacity(row + 1);
    }

    /** Takes these rows of another column of the same class, in place of its own. */
    abstract void select(GrowingColumn from, int[] rows);
}
