package dev.minos.history.internal.column;

import dev.minos.history.Event;
import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.text.BadInput;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A history under construction. {@link dev.minos.history.HistoryBuilder} is its public face and documents the events;
 * the file readers also write to its columns and tables directly. Instances are for one thread.
 */
public final class HistoryDraft {
    /** The number of {@link Operation#MISMATCH} among the errors. */
    public static final int MISMATCH = 1;

    private static final int RETIRED = -2;

    /** What a reader saw of a file's layout, as far as the conventions of the built-in models depend on it. */
    public enum Trait {
        /** The records are whole operations, not events. */
        ROWS,
        /** The layout is one in which {@code get} has always meant {@code read}. */
        ANY_SPELLING,
        /** The file has a column of outputs, beside that of values. */
        OUTPUTS,
        /** The outputs are in a column "result", which may as well say whether an operation succeeded. */
        RESULT_COLUMN,
        /** A read without a result found nothing, whatever its value: {@code --field} or a {@code [key nil]} says so. */
        EMPTY_READS,
        /** The rows name no process, so each is a process of its own. */
        NO_PROCESSES
    }

    public final Set<Trait> traits = EnumSet.noneOf(Trait.class);

    /** What the reading leaves open, so that it cannot support a pass. */
    public final List<String> unexplained = new ArrayList<>();

    /** The format of the file that the history is read from. */
    public Format format = Format.JSONL;

    public final Columns columns = new Columns();
    public final ValueTable values = new ValueTable();
    public final ValueTable keys = new ValueTable();
    public final Names functions = new Names();
    public final Names modes = new Names();
    public final Names nodes = new Names();
    public final ValueTable errors = new ValueTable();
    private final List<Event> events = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    public final short read = functions.id(Operation.READ);
    public final short write = functions.id(Operation.WRITE);
    public final short cas = functions.id(Operation.CAS);

    /** For each process, the row of its open operation, {@link LongIntMap#ABSENT} or {@link #RETIRED}. */
    private final LongIntMap processes = new LongIntMap();

    private @Nullable BadInput misfit;
    private long line;
    private int record = -1;
    private final double[] latestTimes = {Double.NEGATIVE_INFINITY, Double.NEGATIVE_INFINITY};
    private long nextNanos = -1;
    private long nextVersion = -1;
    private @Nullable String nextMode;
    private @Nullable String nextNode;

    public HistoryDraft() {
        errors.intern(Operation.MISMATCH);
    }

    /** Sets the line of the file that the following events come from. */
    public void line(long number) {
        line = number;
        columns.hasLines = true;
    }

    /** Sets the record of the file's table that the next event comes from, or -1 if it has none. */
    public void record(int number) {
        record = number;
    }

    /** Takes the time, in any unit, of an invocation (kind 0) or a completion (kind 1); NaN if it is unknown. */
    public void clock(int kind, double time) {
        if (time < latestTimes[1 - kind] && columns.firstLineOutOfOrder == 0) {
            columns.firstLineOutOfOrder = line;
        }
        if (time > latestTimes[kind]) {
            latestTimes[kind] = time;
        }
    }

    public HistoryDraft at(long nanos) {
        nextNanos = nanos;
        return this;
    }

    public HistoryDraft in(@Nullable String mode) {
        nextMode = mode;
        return this;
    }

    public HistoryDraft on(@Nullable String node) {
        nextNode = node;
        return this;
    }

    public HistoryDraft version(long version) {
        nextVersion = version;
        return this;
    }

    public HistoryDraft invoke(int process, String f, @Nullable Object key, @Nullable Object argument) {
        if (f.equals(Operation.CAS)) {
            if (!(argument instanceof List<?> pair) || pair.size() != 2) {
                throw new IllegalArgumentException("a cas needs the list of the expected and the new value");
            }
            return invokePair(process, f, key, pair.get(0), pair.get(1));
        }
        return invokeWhole(process, f, key, argument);
    }

    /** Adds an invocation with any argument, whatever its function. */
    public HistoryDraft invokeWhole(int process, String f, @Nullable Object key, @Nullable Object argument) {
        int row =
                open(process, functions.id(f), key == null ? History.NONE : keys.intern(key), values.intern(argument));
        details(row, columns.invokedNanos);
        return this;
    }

    public HistoryDraft invokeCas(
            int process, @Nullable Object key, @Nullable Object expected, @Nullable Object replacement) {
        return invokePair(process, Operation.CAS, key, expected, replacement);
    }

    /** Adds the invocation of a cas, however its function is spelled. */
    public HistoryDraft invokePair(
            int process, String f, @Nullable Object key, @Nullable Object expected, @Nullable Object replacement) {
        invokeWhole(process, f, key, replacement);
        columns.expected.set(size() - 1, values.intern(expected));
        return this;
    }

    /**
     * Records what the latest invocation expected. The invocation is no cas, so the built-in models do not see that.
     */
    public void expecting(@Nullable Object expected) {
        if (expected != null) {
            columns.originals.keep(Originals.Part.EXPECTED, size() - 1, values.intern(expected));
        }
    }

    public HistoryDraft ok(int process, @Nullable Object result) {
        // A result that a history cannot hold is refused while the operation is still open.
        int open = openRow(process);
        int value = open >= 0 ? result(open, result) : Values.NULL;
        int row = close(process, Outcome.OK);
        columns.result.set(row, value);
        details(row, columns.completedNanos);
        return this;
    }

    /**
     * Returns the number of an operation's result, or {@link Columns#ECHO} for a cas that repeats its pair of values.
     */
    public int result(int row, @Nullable Object result) {
        try {
            boolean isPair = columns.expected.get(row) != History.NONE;
            if (result != null && (isPair || storesArgument(row)) && repeats(row, result)) {
                return isPair ? Columns.ECHO : columns.argument.get(row);
            }
            return values.intern(result);
        } catch (IllegalArgumentException noValue) {
            if (result == null
                    || !(storesArgument(row)
                            || functions.all().get(columns.f.get(row)).equals(Operation.DELETE))) {
                throw noValue;
            }
            // An update may return a client library's response object, which must not look like an absent value.
            return values.intern(result.getClass().getName());
        }
    }

    /** Returns whether the value is that of the operation's invocation. */
    public boolean repeats(int row, Object value) {
        return columns.expected.get(row) == History.NONE
                ? values.holds(columns.argument.get(row), value)
                : value instanceof List<?> pair
                        && pair.size() == 2
                        && values.holds(columns.expected.get(row), pair.get(0))
                        && values.holds(columns.argument.get(row), pair.get(1));
    }

    public HistoryDraft fail(int process, @Nullable String error) {
        return end(process, Outcome.FAIL, error);
    }

    private HistoryDraft end(int process, Outcome outcome, @Nullable String error) {
        int row = close(process, outcome);
        columns.error.set(row, error == null ? History.NONE : errors.intern(error));
        details(row, columns.completedNanos);
        return this;
    }

    public HistoryDraft refuse(int process) {
        return fail(process, Operation.MISMATCH);
    }

    public HistoryDraft refuse(int process, @Nullable Object actual) {
        int row = openRow(process);
        refuse(process);
        columns.actual.set(row, values.intern(actual));
        return this;
    }

    public HistoryDraft info(int process, @Nullable String error) {
        return end(process, Outcome.INFO, error);
    }

    /** Records that the outcome is unknown, but the process goes on, as it may in a table of operations. */
    public HistoryDraft unknown(int process, @Nullable String error) {
        info(process, error);
        processes.put(process, LongIntMap.ABSENT);
        return this;
    }

    public HistoryDraft event(String process, String type, String f, @Nullable Object value) {
        event(columns.events, process, type, f, value);
        return this;
    }

    public void event(int index, String process, String type, String f, @Nullable Object value) {
        events.add(new Event(columns.events++, index, nextNanos, process, type, f, value));
        clearDetails();
    }

    /** Marks the operation that the process has open, if it has one, as final. */
    public void markFinal(int process) {
        if (openRow(process) >= 0) {
            columns.isFinal.set(openRow(process), (short) 1);
        }
    }

    /** Returns how many events have been added. */
    public int events() {
        return columns.events;
    }

    /** Returns how many operations have been invoked. */
    public int size() {
        return columns.size;
    }

    /** Returns the events of processes without a number. */
    public List<Event> otherEvents() {
        return List.copyOf(events);
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Adds a sentence on how the history was read. */
    public void note(String sentence) {
        notes.add(sentence);
    }

    /** Notes a reason to refuse the file that does not hold for a model of the user's own. The first one counts. */
    public void misfit(BadInput reason) {
        misfit = misfit == null ? reason : misfit;
    }

    public boolean hasMisfit() {
        return misfit != null;
    }

    /** Throws the first {@link #misfit}, if there is one. */
    public void refuseMisfit() {
        if (misfit != null) {
            throw misfit;
        }
    }

    /** Adds an invocation and returns its row. */
    private int open(int process, short f, int key, int argument) {
        int state = processes.get(process);
        if (state == RETIRED) {
            throw new IllegalArgumentException("an invocation by process " + process
                    + " after its indeterminate operation (info); continue with a new process number");
        }
        if (state >= 0) {
            throw new IllegalArgumentException("a second invocation by process " + process
                    + " while its operation at index " + index(state) + " is still open");
        }
        int row = columns.size++;
        processes.put(process, row);
        columns.invokedLineShift.set(row, lineShift());
        columns.invokedRecordShift.set(row, record < 0 ? 0 : record - columns.events);
        columns.invoked.set(row, columns.events++);
        columns.process.set(row, process);
        columns.f.set(row, f);
        columns.key.set(row, key);
        columns.argument.set(row, argument);
        return row;
    }

    /** Adds a completion and returns the row of its operation. */
    private int close(int process, Outcome outcome) {
        int row = processes.get(process);
        if (row < 0) {
            throw new IllegalArgumentException("a completion by process " + process + ", which has no open invocation");
        }
        processes.put(process, outcome == Outcome.INFO ? RETIRED : LongIntMap.ABSENT);
        columns.endedLineShift.set(row, lineShift());
        columns.endedRecordShift.set(row, record < 0 ? 0 : record - columns.events);
        columns.ended.set(row, columns.events++);
        columns.outcome.set(row, (short) outcome.ordinal());
        return row;
    }

    /** Returns whether the operation is a write or a cas. */
    public boolean storesArgument(int row) {
        short f = columns.f.get(row);
        return f == write || f == cas;
    }

    /** Returns the row of the process' open operation, or a negative number if it has none. */
    public int openRow(int process) {
        return processes.get(process);
    }

    private int lineShift() {
        return columns.hasLines ? (int) (line - columns.events) : 1;
    }

    private int index(int row) {
        return columns.invoked.get(row) + columns.invokedIndexShift.get(row);
    }

    private void details(int row, LongColumn nanos) {
        nanos.set(row, nextNanos);
        if (nextMode != null) {
            columns.mode.set(row, modes.id(nextMode));
        }
        if (nextNode != null) {
            short node = nodes.id(nextNode);
            if (columns.node.get(row) != node) {
                columns.askedNode.set(row, columns.node.get(row));
                columns.node.set(row, node);
            }
        }
        if (nextVersion >= 0) {
            columns.version.set(row, nextVersion);
        }
        clearDetails();
    }

    private void clearDetails() {
        nextNanos = -1;
        nextVersion = -1;
        nextMode = null;
        nextNode = null;
    }
}
