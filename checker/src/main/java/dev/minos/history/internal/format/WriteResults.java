package dev.minos.history.internal.format;

import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.IntColumn;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Recognizes Jepsen's conventions for the completions of writes, which only a whole file of events shows. If every write
 * repeats its argument, none has a result. Jepsen's etcd tests invoke {@code [nil value]} and complete with
 * {@code [version value]}; such pairs are taken apart. One thread.
 */
final class WriteResults {
    private final HistoryDraft to;
    private final Columns columns;
    private final BitSet echoes = new BitSet();
    private boolean allWritesEcho = true;
    private boolean hasOtherResults;

    WriteResults(HistoryDraft to) {
        this.to = to;
        columns = to.columns;
    }

    /** Takes an ok completion. An echo is dropped at once, so that an ordinary history needs no second pass. */
    void add(int row) {
        if (!to.storesArgument(row)) {
            return;
        }
        boolean isWrite = columns.f.get(row) == to.write;
        int result = columns.result.get(row);
        if (isWrite && result == columns.argument.get(row)) {
            echoes.set(row);
            columns.result.set(row, Values.NULL);
        } else {
            allWritesEcho &= !isWrite;
            hasOtherResults |= result != Values.NULL;
        }
    }

    /** Call it after the last event. */
    void finish() {
        if (!allWritesEcho) {
            // A write that returned its argument may have replaced an equal value.
            echoes.stream().forEach(row -> columns.result.set(row, columns.argument.get(row)));
        }
        if (hasOtherResults) {
            splitVersions();
        }
    }

    /** The same for a complete history whose functions were renamed. */
    static void settle(HistoryDraft to) {
        WriteResults results = new WriteResults(to);
        for (int row = 0; row < to.size(); row++) {
            if (to.columns.outcome.get(row) == Outcome.OK.ordinal()) {
                results.add(row);
            }
        }
        results.finish();
    }

    private void splitVersions() {
        boolean hasVersions = false;
        for (int row = 0; row < columns.size; row++) {
            if (to.storesArgument(row)
                    && columns.result.get(row) != columns.argument.get(row)
                    && to.values.get(columns.result.get(row)) instanceof List<?> pair) {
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

    private IntColumn values(int row) {
        return to.storesArgument(row) ? columns.argument : columns.result;
    }

    /** A cas of {@code [nil [old new]]} was read as one from nil to a pair. */
    private boolean hasPair(int row) {
        Object value = to.values.get(values(row).get(row));
        return columns.expected.get(row) <= Values.NULL
                && (value == null || (value instanceof List<?> pair && pair.size() == 2));
    }

    private void split(int row) {
        if (to.storesArgument(row) && to.values.get(columns.result.get(row)) instanceof List) {
            columns.result.set(row, Values.NULL);
        }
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
