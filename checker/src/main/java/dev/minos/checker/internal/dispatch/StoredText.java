package dev.minos.checker.internal.dispatch;

import dev.minos.history.Operation;
import dev.minos.history.Values;

/**
 * A long text that stays in the history's value table until it is needed. The table shares the prefixes of what the
 * reads of a growing text returned; as strings, they would take memory quadratic in the number of appends.
 */
record StoredText(Values values, int id) {
    private static final int LONG = 512;

    /** The operation with a stored text as its result if it is a read of a long one, which has the number {@code id}. */
    static Operation compact(Operation o, Values values, int id) {
        if (!(o.result() instanceof String text) || text.length() < LONG || !o.f().equals(Operation.READ)) {
            return o;
        }
        return new Operation(
                o.index(),
                o.process(),
                o.f(),
                o.key(),
                o.argument(),
                o.expected(),
                new StoredText(values, id),
                o.outcome(),
                o.mode(),
                o.node(),
                o.version(),
                o.error(),
                o.refused(),
                o.actualKnown(),
                o.actual(),
                o.invoked(),
                o.completed(),
                o.invokedNanos(),
                o.completedNanos());
    }

    @Override
    public String toString() {
        return String.valueOf(values.get(id));
    }
}
