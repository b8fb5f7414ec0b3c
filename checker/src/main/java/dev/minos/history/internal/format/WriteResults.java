package dev.minos.history.internal.format;

import dev.minos.history.Values;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.IntColumn;
import dev.minos.history.internal.edn.Edn;
import dev.minos.history.internal.text.BadInput;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Handles writes whose completion differs from their invocation. Jepsen's etcd tests invoke {@code [nil value]} and complete
 * with {@code [version value]}; such pairs are taken apart. Any other difference gets a note. One thread.
 */
final class WriteResults {
    private final HistoryDraft to;
    private final Columns columns;
    private @Nullable String difference;
    private boolean onlyVersionsDiffer = true;

    WriteResults(HistoryDraft to) {
        this.to = to;
        columns = to.columns;
    }

    /** Takes the value of an ok completion. */
    void add(int row, @Nullable Object value, long line) {
        if (to.returnsResult(row)
                || value == null
                || value instanceof Boolean
                || repeats(row, value)
                || JepsenEvents.name(value).equalsIgnoreCase("ok")) {
            return;
        }
        if (difference == null) {
            difference = "the completion on line " + line + " has the value " + BadInput.brief(Edn.print(value))
                    + ", which differs from that of its invocation; the check takes what a write or cas stores from the"
                    + " invocation, and ignores the completion's value";
        }
        if (value instanceof List<?> pair
                && pair.size() == 2
                && pair.get(0) instanceof Long version
                && repeats(row, Arrays.asList(null, pair.get(1)))) {
            columns.version.set(row, version);
        } else {
            onlyVersionsDiffer = false;
        }
    }

    private boolean repeats(int row, Object value) {
        return columns.f.get(row) != to.cas
                ? to.values.holds(columns.argument.get(row), value)
                : value instanceof List<?> pair
                        && pair.size() == 2
                        && to.values.holds(columns.expected.get(row), pair.get(0))
                        && to.values.holds(columns.argument.get(row), pair.get(1));
    }

    /** Call it after the last event. */
    void settle() {
        if (difference != null
                && onlyVersionsDiffer
                && IntStream.range(0, to.size()).allMatch(this::hasPair)) {
            IntStream.range(0, to.size()).forEach(this::split);
            to.note("the values are read as [version value], as in Jepsen's etcd tests; the verdict is about the"
                    + " values, not the versions");
        } else if (difference != null) {
            to.note(difference);
        }
    }

    private IntColumn values(int row) {
        return to.returnsResult(row) ? columns.result : columns.argument;
    }

    /** A cas of {@code [nil [old new]]} was read as one from nil to a pair. */
    private boolean hasPair(int row) {
        Object value = to.values.get(values(row).get(row));
        return columns.expected.get(row) <= Values.NULL
                && (value == null || (value instanceof List<?> pair && pair.size() == 2));
    }

    private void split(int row) {
        if (to.values.get(values(row).get(row)) instanceof List<?> pair) {
            values(row).set(row, to.values.intern(pair.get(1)));
            if (columns.f.get(row) == to.cas) {
                columns.expected.set(row, to.values.intern(pair.get(0)));
            } else if (pair.get(0) instanceof Long version) {
                columns.version.set(row, version);
            }
        }
    }
}
