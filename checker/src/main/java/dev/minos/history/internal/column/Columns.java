package dev.minos.history.internal.column;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The columns of a history, one row an operation in the order of invocation. One builder writes them. */
public final class Columns {
    /**
     * The entry of {@link #result} for a completion that repeats its invocation, which the built-in models take as no
     * result.
     */
    public static final int ECHO = -2;

    private final List<GrowingColumn> all = new ArrayList<>(32);

    public int size;
    /** One past the position of the last event. */
    public int events;

    public final IntColumn invoked = add(new IntColumn(0));
    /** The position of the completion event, {@code info} included. */
    public final IntColumn ended = add(new IntColumn(History.NEVER));

    public final IntColumn process = add(new IntColumn(0));
    public final ShortColumn f = add(new ShortColumn((short) 0));
    public final IntColumn key = add(new IntColumn(History.NONE));
    public final IntColumn argument = add(new IntColumn(Values.NULL));
    public final IntColumn expected = add(new IntColumn(History.NONE));
    public final IntColumn result = add(new IntColumn(Values.NULL));
    public final IntColumn actual = add(new IntColumn(History.NONE));
    public final ShortColumn outcome = add(new ShortColumn((short) Outcome.INFO.ordinal()));
    /** The ordinal of the outcome's {@link Ground}. */
    public final ShortColumn ground = add(new ShortColumn((short) Ground.STATED.ordinal()));

    public final ShortColumn mode = add(new ShortColumn((short) History.NONE));
    public final ShortColumn node = add(new ShortColumn((short) History.NONE));

    /** The node of the invocation, only where the completion names another. */
    public final ShortColumn askedNode = add(new ShortColumn((short) History.NONE));

    /** The mark of final operations, which is 1 for them. */
    public final ShortColumn isFinal = add(new ShortColumn((short) 0));

    public final LongColumn version = add(new LongColumn(-1));
    public final IntColumn error = add(new IntColumn(History.NONE));

    /** What caused further sends, in the table of errors. */
    public final IntColumn resent = add(new IntColumn(History.NONE));

    public final Originals originals = new Originals(this);

    public final LongColumn invokedNanos = add(new LongColumn(-1));
    public final LongColumn completedNanos = add(new LongColumn(-1));
    /**
     * The file's {@code index} of the invocation less its position. A file without gaps in its indexes needs no storage
     * for it.
     */
    public final IntColumn invokedIndexShift = add(new IntColumn(0));
    /**
     * The lines of the two events less their positions, if {@link #hasLines}. A file with one event a line needs no
     * storage for them.
     */
    public final IntColumn invokedLineShift = add(new IntColumn(1));

    public final IntColumn endedLineShift = add(new IntColumn(1));

    /** The records of the two events in the table of the file, less their positions. */
    public final IntColumn invokedRecordShift = add(new IntColumn(0));

    public final IntColumn endedRecordShift = add(new IntColumn(0));

    public boolean hasLines;

    /**
     * True if the reader left fields unused. A selection of rows keeps neither this flag nor
     * {@link #firstLineOutOfOrder}.
     */
    public boolean hasIgnoredFields;

    public long firstLineOutOfOrder;

    /** The clients' order among equal times; null unless the events were sorted by time. */
    public @Nullable EqualTimes ties;

    /** The files from which the history was read. A selection of rows does not keep them. */
    public Sources sources = Sources.NONE;

    /** False if the order of the events means something only within each process. */
    public boolean hasRealTime = true;

    <C extends GrowingColumn> C add(C column) {
        all.add(column);
        return column;
    }

    /** Lets each column that is used take the memory for so many rows at once. */
    public void expect(int rows) {
        for (GrowingColumn column : all) {
            column.expected = rows;
        }
    }

    /** Gives a row the invocation of another, but not its place, process and time. */
    public void repeatInvocation(int from, int row) {
        f.set(row, f.get(from));
        key.set(row, key.get(from));
        argument.set(row, argument.get(from));
        expected.set(row, expected.get(from));
        mode.set(row, mode.get(from));
        node.set(row, node.get(from));
        int kept = originals.of(Originals.Part.EXPECTED, from, History.NONE);
        if (kept != History.NONE) {
            originals.keep(Originals.Part.EXPECTED, row, kept);
        }
    }

    /** Gives a row the response of another, but not its place and time. */
    public void repeatResponse(int from, int row) {
        outcome.set(row, outcome.get(from));
        ground.set(row, ground.get(from));
        result.set(row, result.get(from));
        error.set(row, error.get(from));
        actual.set(row, actual.get(from));
        version.set(row, version.get(from));
    }

    /** Returns the number of the result for the built-in models. */
    public int resultOf(int row) {
        return Math.max(Values.NULL, result.get(row));
    }

    /** Gives the built-in models another content than the recorded one, which stays in {@link #originals}. */
    public void reinterpret(Originals.Part part, int row, int content) {
        switch (part) {
            case F -> replace(part, f, row, content);
            case KEY -> replace(part, key, row, content);
            case ARGUMENT -> replace(part, argument, row, content);
            case EXPECTED -> replace(part, expected, row, content);
            case RESULT -> replace(part, result, row, content);
            case OUTCOME -> replace(part, outcome, row, content);
        }
    }

    private void replace(Originals.Part part, IntColumn column, int row, int content) {
        if (column.get(row) != content) {
            originals.keep(part, row, column.get(row));
            column.set(row, content);
        }
    }

    private void replace(Originals.Part part, ShortColumn column, int row, int content) {
        originals.keep(part, row, column.get(row));
        column.set(row, (short) content);
    }

    public Columns copy() {
        int[] rows = new int[size];
        Arrays.setAll(rows, row -> row);
        return of(this, rows);
    }

    /** Returns a copy of the rows of {@code from} that {@code rows} names. */
    public static Columns of(Columns from, int[] rows) {
        Columns c = new Columns();

        c.size = rows.length;
        c.events = from.events;
        c.hasLines = from.hasLines;
        c.hasRealTime = from.hasRealTime;
        c.ties = from.ties;
        for (int i = 0; i < c.all.size(); i++) {
            c.all.get(i).select(from.all.get(i), rows);
        }
        return c;
    }

    public static int capacity(int needed) {
        long grown = Math.max(64L, needed + ((long) needed >> 1));
        return (int) Math.min(grown, Integer.MAX_VALUE - 8);
    }
}
