package dev.minos.checker.internal;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Values;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A text that stays in the history's value table until it is needed. The table shares the prefixes of what the
 * reads of a growing text returned; as strings, they would take memory quadratic in the number of appends.
 */
record StoredText(Values values, int id) {
    /** The reads, writes and appends of one key, with only what its monitor needs. The result of a read is a stored text. */
    static List<Operation> compact(History history, int[] rows) {
        Object key = rows.length == 0 ? null : history.operation(rows[0]).key();
        return Arrays.stream(rows).mapToObj(op -> compact(history, op, key)).toList();
    }

    private static Operation compact(History history, int op, @Nullable Object key) {
        String f = history.f(op);
        boolean returnsText = history.result(op) != Values.NULL && f.equals(Operation.READ);
        return new Operation(
                history.index(op),
                history.process(op),
                f,
                key,
                history.values().get(history.argument(op)),
                null,
                returnsText ? new StoredText(history.values(), history.result(op)) : null,
                history.outcome(op),
                history.mode(op),
                null,
                -1,
                null,
                false,
                false,
                null,
                history.invoked(op),
                history.completed(op),
                -1,
                -1);
    }

    @Override
    public String toString() {
        return String.valueOf(values.get(id));
    }
}
