package dev.minos.history.internal.convention;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.HistoryDraft.Trait;
import dev.minos.history.internal.column.Originals.Part;
import dev.minos.history.internal.text.BadInput;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Interprets recorded operations for the built-in models. Their engines work on the columns of a history, so the
 * interpretation goes there, once, and {@link Columns#reinterpret} keeps what was recorded for every other model. What
 * only the built-in models cannot use is a {@linkplain HistoryDraft#misfit misfit}. An instance serves one thread and
 * one history.
 */
public final class Conventions {
    private final HistoryDraft to;
    private final Columns columns;

    public Conventions(HistoryDraft to) {
        this.to = to;
        columns = to.columns;
    }

    /** Gives every function the name that the built-in models know. Call it before {@link #interpret}, if at all. */
    public void renameForBuiltInModels() {
        BitSet occurring = new BitSet();
        for (int row = 0; row < columns.size; row++) {
            occurring.set(columns.f.get(row));
        }
        List<String> names = to.functions.all();
        List<String> standard =
                occurring.stream().mapToObj(names::get).map(Functions::standard).toList();
        rename(name -> UsualNames.among(Functions.standard(name), standard));
    }

    /** Changes only the spelling of the functions. Call it before {@link #interpret}, if at all. */
    public void respell() {
        rename(Functions::spelled);
    }

    private void rename(UnaryOperator<String> naming) {
        List<String> names = to.functions.all();
        short[] ids = new short[names.size()];
        boolean renames = false;
        for (int f = 0; f < ids.length; f++) {
            ids[f] = to.functions.id(naming.apply(names.get(f)));
            renames |= ids[f] != f;
        }
        boolean isOfRows = to.traits.contains(Trait.ROWS);
        for (int row = 0; renames && row < columns.size; row++) {
            short f = columns.f.get(row);
            if (ids[f] != f) {
                columns.reinterpret(Part.F, row, ids[f]);
                if (!isOfRows && columns.key.get(row) == History.NONE && columns.argument.get(row) != Values.NULL) {
                    doubtKeyless(row, names.get(f));
                }
            }
        }
    }

    /** Notes a misfit if the value of an event without a key may hold that key. */
    private void doubtKeyless(int row, String name) {
        String f = Functions.standard(name);
        Object argument = to.values.get(columns.argument.get(row));
        if (!f.equals(Operation.CAS)
                && argument instanceof List<?> steps
                && steps.stream().anyMatch(List.class::isInstance)) {
            return; // A transaction may have any name.
        }
        try {
            IndependentValue.refuse(f, argument);
        } catch (IllegalArgumentException e) {
            misfit(row, String.valueOf(e.getMessage()));
        }
        if (name.equalsIgnoreCase("get") && !to.traits.contains(Trait.ANY_SPELLING)) {
            misfit(row, "a get has a value and no key; if that is its key, name it \"key\"");
        }
    }

    /** Decides what the arguments and results mean. */
    public void interpret() {
        boolean isOfRows = to.traits.contains(Trait.ROWS);
        if (isOfRows) {
            new RowResults(to).settle();
        }
        for (int row = 0; row < columns.size; row++) {
            if (columns.f.get(row) == to.cas) {
                if (columns.expected.get(row) == History.NONE) {
                    splitCas(row);
                }
                answerCas(to, row);
            }
            if (columns.ground.get(row) == Ground.ABSENT.ordinal()) {
                answerAbsence(row);
            }
        }
        if (!isOfRows) {
            new WriteResults(to).settle();
        }
    }

    /**
     * Interprets an operation that found no key. A cas that found no key is a mismatch that saw nil. A delete returns
     * whether it found its key.
     */
    private void answerAbsence(int row) {
        Object argument = to.values.get(columns.argument.get(row));
        if (to.functions.all().get(columns.f.get(row)).equals(Operation.DELETE)) {
            columns.result.set(row, to.values.intern(false));
        } else if (columns.expected.get(row) > Values.NULL) {
            columns.error.set(row, HistoryDraft.MISMATCH);
            columns.actual.set(row, Values.NULL);
        } else if (columns.f.get(row) == to.cas || Functions.onlyReads(argument)) {
            findNothing(columns, row, argument, columns.f.get(row) == to.cas ? to.read : -1);
        }
    }

    /**
     * Makes an operation one that found nothing. Steps that read return nil, as they were invoked.
     *
     * @param read the number of the function that an update becomes; negative for a query
     */
    public static void findNothing(Columns columns, int row, @Nullable Object argument, short read) {
        columns.outcome.set(row, (short) Outcome.OK.ordinal());
        columns.result.set(row, Functions.onlyReads(argument) ? columns.argument.get(row) : Values.NULL);
        if (read >= 0) {
            columns.f.set(row, read);
            columns.argument.set(row, Values.NULL);
            columns.expected.set(row, History.NONE);
        }
    }

    /**
     * Splits the argument of a cas into the expected and the new value. The two values of a cas are only another form
     * of its argument, so nothing recorded is lost.
     */
    private void splitCas(int row) {
        if (!(to.values.get(columns.argument.get(row)) instanceof List<?> pair) || pair.size() != 2) {
            misfit(
                    row,
                    to.traits.contains(Trait.ROWS)
                            ? "a cas needs [expected, new], or a column \"expected\""
                            : "a cas needs the list [expected, new] as its value");
            return;
        }
        if (columns.result.get(row) == columns.argument.get(row)) {
            columns.result.set(row, Columns.ECHO);
        }
        columns.expected.set(row, to.values.intern(pair.get(0)));
        columns.argument.set(row, to.values.intern(pair.get(1)));
    }

    /** Turns a cas that returned false into a mismatch. */
    public static void answerCas(HistoryDraft to, int row) {
        Columns columns = to.columns;
        if (columns.f.get(row) == to.cas
                && columns.result.get(row) > Values.NULL
                && to.values.holds(columns.result.get(row), false)) {
            columns.reinterpret(Part.RESULT, row, Values.NULL);
            columns.reinterpret(Part.OUTCOME, row, Outcome.FAIL.ordinal());
            columns.error.set(row, HistoryDraft.MISMATCH);
        }
    }

    /**
     * Notes a misfit if an operation has no key while others have one, because it would be checked as a register of its
     * own.
     */
    public void requireKeys() {
        List<String> names = to.functions.all();
        boolean hasKeys = false;
        int keyless = -1;
        for (int row = 0; row < columns.size && !(hasKeys && keyless >= 0); row++) {
            if (columns.key.get(row) != History.NONE) {
                hasKeys = true;
            } else if (keyless < 0 && Functions.ON_ONE_KEY.contains(names.get(columns.f.get(row)))) {
                keyless = row;
            }
        }
        if (hasKeys && keyless >= 0) {
            String others = to.traits.contains(Trait.ROWS) ? "other rows" : "other operations";
            misfit(keyless, others + " have a key, so this one needs one too");
        }
    }

    private void misfit(int row, String problem) {
        to.misfit(new BadInput(columns.invoked.get(row) + (long) columns.invokedLineShift.get(row), problem));
    }
}
