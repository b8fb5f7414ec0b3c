package dev.minos.checker.txn.internal.graph;

import java.util.Locale;

/** The kinds of edges. An onward edge leaves a helper node and continues the edge that entered it. */
public enum Kind {
    WW,
    WR,
    RW,
    PROCESS,
    REALTIME,
    RW_ONWARD,
    REALTIME_ONWARD,
    /** From the start of a transaction to its commit. */
    WITHIN;

    private static final Kind[] ALL = values();

    public static Kind of(int ordinal) {
        return ALL[ordinal];
    }

    /** Whether an edge of this kind starts a dependency between two transactions. */
    public boolean isDependency() {
        return ordinal() <= REALTIME.ordinal();
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    int bit() {
        return 1 << ordinal();
    }
}
