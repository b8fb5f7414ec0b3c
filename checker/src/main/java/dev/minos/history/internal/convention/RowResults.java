package dev.minos.history.internal.convention;

import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.HistoryDraft.Trait;
import dev.minos.history.internal.column.Originals.Part;
import java.util.List;

/** Finds the results of the built-in models' functions in rows, which often have them in the place of the argument. One thread. */
final class RowResults {
    private final HistoryDraft to;
    private final Columns columns;

    RowResults(HistoryDraft to) {
        this.to = to;
        columns = to.columns;
    }

    void settle() {
        if (to.traits.contains(Trait.RESULT_COLUMN)) {
            takeResultsAsOutcomes();
        }
        boolean[] occurs = new boolean[to.functions.all().size()];
        for (int row = 0; row < columns.size; row++) {
            occurs[columns.f.get(row)] = true;
        }
        List<String> names = to.functions.all();
        for (int f = 0; f < occurs.length; f++) {
            String name = names.get(f);
            if (occurs[f] && Functions.QUERIES.contains(name)) {
                if (to.traits.contains(Trait.OUTPUTS)) {
                    settleQueries(f, name);
                } else {
                    dropArguments(f);
                }
            } else if (occurs[f] && Functions.KNOWN.contains(name) && !Functions.ON_ONE_KEY.contains(name)) {
                settleUpdates(f, name.equals("acquire") || name.equals("release"));
            }
        }
    }

    /** A column "result" says whether an operation succeeded, unless only compare-and-sets fill it without an error. */
    private void takeResultsAsOutcomes() {
        boolean onlyCas = true;
        for (int row = 0; row < columns.size; row++) {
            if (Functions.OF_SETS.contains(to.functions.all().get(columns.f.get(row)))) {
                return; // The flags of a set say whether it had the element.
            }
            onlyCas &= columns.result.get(row) == Values.NULL || columns.f.get(row) == to.cas || !isOk(row);
        }
        for (int row = 0; row < columns.size; row++) {
            boolean isOutput =
                    onlyCas && columns.f.get(row) == to.cas && columns.error.get(row) != HistoryDraft.MISMATCH;
            if (columns.result.get(row) == Values.NULL || (isOutput && isOk(row))) {
                continue;
            }
            // The output of a cas that timed out says nothing, so it stays indeterminate.
            if (!isOutput) {
                boolean failed = "false".equalsIgnoreCase(String.valueOf(to.values.get(columns.resultOf(row))));
                columns.reinterpret(Part.OUTCOME, row, (failed ? Outcome.FAIL : Outcome.OK).ordinal());
                if (columns.ground.get(row) == Ground.ASSUMED.ordinal()) {
                    columns.ground.set(row, (short) (failed ? Ground.FLAG : Ground.STATED).ordinal());
                }
            }
            columns.reinterpret(Part.RESULT, row, Values.NULL);
        }
    }

    /** The reader knows few names of queries, so under any other it has taken the one value for the argument too. */
    private void dropArguments(int f) {
        for (int row = 0; row < columns.size; row++) {
            if (columns.f.get(row) == f && columns.argument.get(row) != Values.NULL) {
                columns.reinterpret(Part.ARGUMENT, row, Values.NULL);
            }
        }
    }

    /** The values of a function are its results if it never has an output. Otherwise an empty output means "absent". */
    private void settleQueries(int f, String name) {
        boolean hasOutputs = to.traits.contains(Trait.EMPTY_READS);
        int withValueOnly = 0;
        for (int row = 0; row < columns.size; row++) {
            if (columns.f.get(row) == f && isOk(row)) {
                hasOutputs |= columns.result.get(row) != Values.NULL;
                withValueOnly +=
                        columns.result.get(row) == Values.NULL && columns.argument.get(row) != Values.NULL ? 1 : 0;
            }
        }
        if (hasOutputs && withValueOnly > 0 && !to.traits.contains(Trait.EMPTY_READS)) {
            to.note("rows of " + name + " with a value and no output found nothing, since others have one: "
                    + withValueOnly);
        }
        for (int row = 0; row < columns.size && !hasOutputs; row++) {
            if (columns.f.get(row) == f) {
                columns.reinterpret(Part.RESULT, row, isOk(row) ? columns.argument.get(row) : Values.NULL);
                columns.reinterpret(Part.ARGUMENT, row, Values.NULL);
            }
        }
    }

    /** Without an output, the value is also the result, as in Jepsen. The value of a lock's attempt may be its answer. */
    private void settleUpdates(int f, boolean isAttempt) {
        for (int row = 0; row < columns.size; row++) {
            if (columns.f.get(row) != f) {
                continue;
            }
            int value = columns.argument.get(row);
            if (isOk(row) && (columns.result.get(row) == Values.NULL || to.values.holds(columns.resultOf(row), ""))) {
                columns.reinterpret(Part.RESULT, row, value);
            }
            if (isAttempt && (to.values.get(value) instanceof Boolean || to.values.holds(value, 0L))) {
                columns.reinterpret(Part.ARGUMENT, row, Values.NULL);
            }
        }
    }

    private boolean isOk(int row) {
        return columns.outcome.get(row) == Outcome.OK.ordinal();
    }
}
