package dev.minos.checker.txn.internal.graph;

/**
 * One transaction must precede another.
 *
 * @param key the key that it is about, or {@link #ANY_KEY} if the graph has it and any key that explains it will do
 * @param inferred whether it rests on a version order that a search has inferred
 */
public record Dependency(Kind kind, int from, int to, int key, boolean inferred) {
    public static final int ANY_KEY = -1;

    /** An edge of the graph. */
    public Dependency(Kind kind, int from, int to) {
        this(kind, from, to, ANY_KEY, false);
    }
}
