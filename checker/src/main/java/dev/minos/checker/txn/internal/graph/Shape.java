package dev.minos.checker.txn.internal.graph;

import dev.minos.checker.txn.internal.graph.Criterion.Cycles;

/**
 * A pattern of cycles, as an automaton over their edges. Each row is a state, from 0; it gives the next state after ww, wr,
 * rw and time, or {@code -} if that edge may not come. The last state accepts.
 */
public enum Shape {
    G0("G0", Cycles.WRITES, "1--- 1--1"),
    G1C("G1c", Cycles.WRITES_AND_READS, "-1-- 11-1"),
    G_SINGLE("G-single-item", Cycles.NONADJACENT, "--1- 11-1"),
    G_NONADJACENT("G-nonadjacent-item", Cycles.NONADJACENT, "--1- 22-2 2232 44-4 4434"),
    G2("G2-item", Cycles.ALL, "--1- --2- 2222"),
    /** These three serve to find some cycle of a level in linear time. */
    ANY_NONADJACENT("", Cycles.NONADJACENT, "--1- 22-2 2212"),
    ANY_WITH_RW("", Cycles.ALL, "--1- 1111"),
    ANY_WITHOUT_RW("", Cycles.ALL, "11-- 11-1");

    private static final int ROW = 5;

    private final String text;
    private final Cycles cycles;
    private final String transitions;

    Shape(String text, Cycles cycles, String transitions) {
        this.text = text;
        this.cycles = cycles;
        this.transitions = transitions;
    }

    /** Elle's name of the anomaly. */
    public String text() {
        return text;
    }

    /** The smallest class that has all cycles of this shape. */
    public Cycles cycles() {
        return cycles;
    }

    /** Negative if the edge may not come. */
    int next(int state, Kind kind) {
        return transitions.charAt(state * ROW + Math.min(kind.ordinal(), Kind.PROCESS.ordinal())) - '0';
    }

    boolean accepts(int state) {
        return state == transitions.length() / ROW;
    }
}
