package dev.minos.history.internal.convention;

import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.Originals.Part;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes Jepsen's conventions for the completions of writes, which only a whole file of events shows. If every write
 * repeats its argument, none has a result. Jepsen's etcd tests invoke {@code [nil value]} and complete with
 * {@code [version value]}; such pairs are taken apart. One thread.
 */
final class WriteResults {
    private final HistoryDraft to;
    private final Columns columns;

    WriteResults(HistoryDraft to) {
        this.to = to;
        columns = to.columns;
    }

    void settle() {
        boolean allWritesEcho = true;
        boolean hasOtherResults = false;
        for (int row = 0; row < columns.size; row++) {
            if (to.storesArgument(row) && columns.outcome.get(row) == Outcome.OK.ordinal() && !isEchoingWrite(row)) {
                allWritesEcho &= columns.f.get(row) != to.write;
                hasOtherResults |= columns.resultOf(row) != Values.NULL;
            }
        }
        // Otherwise a write that returned its argument may have replaced an equal value.
        for (int row = 0; allWritesEcho && row < columns.size; row++) {
            if (isEchoingWrite(row) && columns.result.get(row) != Values.NULL) {
                columns.result.set(row, Columns.ECHO);
            }
        }
        if (hasOtherResults) {
            splitVersions();
        }
    }

    private boolean isEchoingWrite(int row) {
        return columns.f.get(row) == to.write && columns.result.get(row) == columns.argument.get(row);
    }

    private void splitVersions() {
        boolean hasVersions = false;
        for (int row = 0; row < columns.size; row++) {
            if (to.storesArgument(row)
                    && columns.result.get(row) != columns.argument.get(row)
                    && to.values.get(columns.resultOf(row)) instanceof List<?> pair) {
                if (pair.size() != 2
                        || !(pair.get(0) instanceof Long version)
                        || !to.repeats(row, Arrays.asList(null, pair.get(1)))) {
                    return;
                }
                columns.version.set(row, version);
                hasVersions = true;
            }
        }
        if (hasVersions && IntStream.range(0, to.size()).allMatch(this::hasPair)) {
            IntStream.range(0, to.size()).forEach(this::split);
            to.note("the values are read as [version value], as in Jepsen's etcd tests; the verdict is about the"
                    + " values, not the versions");
        }
    }

    private @Nullable Object value(int row) {
        return to.values.get(to.storesArgument(row) ? columns.argument.get(row) : columns.resultOf(row));
    }

    /** A cas of {@code [nil [old new]]} was read as one from nil to a pair. */
    private boolean hasPair(int row) {
        Object value = value(row);
        return columns.expected.get(row) <= Values.NULL
                && (value == null || (value instanceof List<?> pair && pair.size() == 2));
    }

    private void split(int row) {
        if (to.storesArgument(row) && to.values.get(columns.resultOf(row)) instanceof List) {
            columns.reinterpret(Part.RESULT, row, Values.NULL);
        }
        if (value(row) instanceof List<?> pair) {
            columns.reinterpret(
                    to.storesArgument(row) ? Part.ARGUMENT : Part.RESULT, row, to.values.intern(pair.get(1)));
            if (columns.f.get(row) == to.cas) {
                columns.reinterpret(Part.EXPECTED, row, to.values.intern(pair.get(0)));
            } else if (pair.get(0) instanceof Long version) {
                columns.version.set(row, version);
            }
        }
    }
}
