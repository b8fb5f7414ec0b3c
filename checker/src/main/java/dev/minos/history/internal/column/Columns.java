package dev.minos.history.internal.column;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import org.jspecify.annotations.Nullable;

/** The columns of a history, one row an operation in the order of invocation. Written by one builder. */
public final class Columns {
    /** In {@link #result}: the completion repeats its invocation, which the built-in models take as no result. */
    public static final int ECHO = -2;

    public int size;
    /** One past the position of the last event. */
    public int events;

    public final IntColumn invoked;
    /** Position of the completion event, {@code info} included. */
    public final IntColumn ended;

    public final IntColumn process;
    public final ShortColumn f;
    public final IntColumn key;
    public final IntColumn argument;
    public final IntColumn expected;
    public final IntColumn result;
    public final IntColumn actual;
    public final ShortColumn outcome;
    /** The ordinal of the outcome's {@link Ground}. */
    public final ShortColumn ground;

    public final ShortColumn mode;
    public final ShortColumn node;
    /** 1 for an operation that is marked as final. */
    public final ShortColumn isFinal;

    public final LongColumn version;
    public final IntColumn error;

    /** What caused further sends, in the table of errors. */
    public final IntColumn resent;

    public final Originals originals = new Originals();

    public final LongColumn invokedNanos;
    public final LongColumn completedNanos;
    /** The file's {@code index} of the invocation less its position: nothing to store for dense files. */
    public final IntColumn invokedIndexShift;
    /** The lines of the two events less their positions, if {@link #hasLines}: nothing to store for one event a line. */
    public final IntColumn invokedLineShift;

    public final IntColumn endedLineShift;

    /** The records of the two events in the table of the file, less their positions. */
    public final IntColumn invokedRecordShift;

    public final IntColumn endedRecordShift;

    public boolean hasLines;

    /** What the reader did not use; a selection of rows does not keep these two. */
    public boolean hasIgnoredFields;

    public long firstLineOutOfOrder;

    /** Null unless the events were sorted by time. */
    public @Nullable EqualTimes ties;

    /** A selection of rows does not keep them. */
    public Sources sources = Sources.NONE;

    /** False if the order of the events means something only within each process. */
    public boolean hasRealTime = true;

    public Columns() {
        invoked = new IntColumn(0);
        ended = new IntColumn(History.NEVER);
        process = new IntColumn(0);
        f = new ShortColumn((short) 0);
        key = new IntColumn(History.NONE);
        argument = new IntColumn(Values.NULL);
        expected = new IntColumn(History.NONE);
        result = new IntColumn(Values.NULL);
        actual = new IntColumn(History.NONE);
        outcome = new ShortColumn((short) Outcome.INFO.ordinal());
        ground = new ShortColumn((short) Ground.STATED.ordinal());
        mode = new ShortColumn((short) History.NONE);
        node = new ShortColumn((short) History.NONE);
        isFinal = new ShortColumn((short) 0);
        version = new LongColumn(-1);
        error = new IntColumn(History.NONE);
        resent = new IntColumn(History.NONE);
        invokedNanos = new LongColumn(-1);
        completedNanos = new LongColumn(-1);
        invokedIndexShift = new IntColumn(0);
        invokedLineShift = new IntColumn(1);
        endedLineShift = new IntColumn(1);
        invokedRecordShift = new IntColumn(0);
        endedRecordShift = new IntColumn(0);
    }

    private Columns(Columns from) {
        int n = from.size;
        size = n;
        events = from.events;
        invoked = from.invoked.copy(n);
        ended = from.ended.copy(n);
        process = from.process.copy(n);
        f = from.f.copy(n);
        key = from.key.copy(n);
        argument = from.argument.copy(n);
        expected = from.expected.copy(n);
        result = from.result.copy(n);
        actual = from.actual.copy(n);
        outcome = from.outcome.copy(n);
        ground = from.ground.copy(n);
        mode = from.mode.copy(n);
        node = from.node.copy(n);
        isFinal = from.isFinal.copy(n);
        version = from.version.copy(n);
        error = from.error.copy(n);
        resent = from.resent.copy(n);
        originals.copyAll(from.originals, n);
        invokedNanos = from.invokedNanos.copy(n);
        completedNanos = from.completedNanos.copy(n);
        invokedIndexShift = from.invokedIndexShift.copy(n);
        invokedLineShift = from.invokedLineShift.copy(n);
        endedLineShift = from.endedLineShift.copy(n);
        invokedRecordShift = from.invokedRecordShift.copy(n);
        endedRecordShift = from.endedRecordShift.copy(n);
        hasLines = from.hasLines;
        hasRealTime = from.hasRealTime;
    }

    /** Lets each column that is used take the memory for so many rows at once. */
    public void expect(int rows) {
        for (IntColumn column : new IntColumn[] {
            invoked,
            ended,
            process,
            key,
            argument,
            expected,
            result,
            actual,
            error,
            resent,
            invokedIndexShift,
            invokedLineShift,
            endedLineShift,
            invokedRecordShift,
            endedRecordShift
        }) {
            column.expected = rows;
        }
        f.expected = outcome.expected = ground.expected = mode.expected = node.expected = isFinal.expected = rows;
        version.expected = invokedNanos.expected = completedNanos.expected = rows;
        originals.expect(rows);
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

    /** The number of the result for the built-in models. */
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
        return new Columns(this);
    }

    /** The rows of {@code from} that {@code rows} names. */
    public static Columns of(Columns from, int[] rows) {
        Columns c = new Columns();
        c.expect(rows.length);
        c.size = rows.length;
        c.events = from.events;
        c.hasLines = from.hasLines;
        c.hasRealTime = from.hasRealTime;
        c.ties = from.ties;
        for (int i = 0; i < rows.length; i++) {
            int row = rows[i];
            c.invoked.set(i, from.invoked.get(row));
            c.ended.set(i, from.ended.get(row));
            c.process.set(i, from.process.get(row));
            c.f.set(i, from.f.get(row));
            c.key.set(i, from.key.get(row));
            c.argument.set(i, from.argument.get(row));
            c.expected.set(i, from.expected.get(row));
            c.result.set(i, from.result.get(row));
            c.actual.set(i, from.actual.get(row));
            c.outcome.set(i, from.outcome.get(row));
            c.ground.set(i, from.ground.get(row));
            c.mode.set(i, from.mode.get(row));
            c.node.set(i, from.node.get(row));
            c.isFinal.set(i, from.isFinal.get(row));
            c.version.set(i, from.version.get(row));
            c.error.set(i, from.error.get(row));
            c.resent.set(i, from.resent.get(row));
            c.originals.copyRow(from.originals, row, i);
            c.invokedNanos.set(i, from.invokedNanos.get(row));
            c.completedNanos.set(i, from.completedNanos.get(row));
            c.invokedIndexShift.set(i, from.invokedIndexShift.get(row));
            c.invokedLineShift.set(i, from.invokedLineShift.get(row));
            c.endedLineShift.set(i, from.endedLineShift.get(row));
            c.invokedRecordShift.set(i, from.invokedRecordShift.get(row));
            c.endedRecordShift.set(i, from.endedRecordShift.get(row));
        }
        return c;
    }

    public static int capacity(int needed) {
        long grown = Math.max(64L, needed + ((long) needed >> 1));
        return (int) Math.min(grown, Integer.MAX_VALUE - 8);
    }
}
