package dev.minos.history.internal.column;

/** What was recorded, where the conventions of the built-in models have put something else. Written by one builder. */
public final class Originals {
    private static final int UNCHANGED = Integer.MIN_VALUE;

    /** The parts of an operation that a convention may replace. */
    public enum Part {
        F,
        KEY,
        ARGUMENT,
        EXPECTED,
        RESULT,
        OUTCOME
    }

    private final IntColumn[] parts = new IntColumn[Part.values().length];

    Originals(Columns owner) {
        for (int part = 0; part < parts.length; part++) {
            parts[part] = owner.add(new IntColumn(UNCHANGED));
        }
    }

    /** The recorded content of a cell that now holds {@code current}. */
    public int of(Part part, int row, int current) {
        int original = parts[part.ordinal()].get(row);
        return original == UNCHANGED ? current : original;
    }

    /** Call it before a cell changes. */
    void keep(Part part, int row, int current) {
        parts[part.ordinal()].set(row, of(part, row, current));
    }
}
