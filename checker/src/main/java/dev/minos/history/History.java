package dev.minos.history;

import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.EqualTimes;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.column.Originals.Part;
import dev.minos.history.internal.column.Partition;
import dev.minos.history.internal.column.ValueTable;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The operations that clients performed on a store: listed in the order of their invocation, and the events of the
 * nemesis. Instances are immutable.
 *
 * <p>A history is kept in columns of numbers (some 60 bytes an operation), because a history may have 10⁷ operations:
 * {@code history.argument(i)} is a number that {@link #values()} turns into a value on demand. {@link #operation} gives
 * an operation as one record. Real time is the order of the events: operation {@code a} came before {@code b} exactly
 * when {@code completed(a) < invoked(b)}.
 *
 * <p>The accessors show an operation as the built-in models understand it: a cas that returned false, for example, is a
 * mismatch. {@link #recorded} gives it as it was written.
 */
public final class History {
    /** The completion of an operation whose outcome is unknown: it may take effect at any later time. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** The number of an absent key, mode, expected value or actual value. */
    public static final int NONE = -1;

    /** The functions that tell nothing about the state that they found. */
    private static final Set<String> BLIND =
            Set.of(Operation.WRITE, Operation.DELETE, "add", "remove", "inc", "dec", "append", "enqueue");

    private static final Set<String> DECLINABLE = Set.of("acquire", "release");

    private final Columns columns;
    private final Values values;
    private final Values keys;
    private final Values errors;
    private final List<String> functionNames;
    private final List<String> modeNames;
    private final List<String> nodeNames;
    private final List<Event> events;
    private final List<String> notes;
    private final Origin origin;

    /** A check asks for the partition several times, so it is kept once it is known. */
    private volatile @Nullable Partition byKey;

    private History(
            Columns columns,
            Values values,
            Values keys,
            Values errors,
            List<List<String>> names, // functions, modes, nodes
            List<Event> events,
            List<String> notes) {
        this.columns = columns;
        this.values = values;
        this.keys = keys;
        this.errors = errors;
        this.functionNames = names.get(0);
        this.modeNames = names.get(1);
        this.nodeNames = names.get(2);
        this.events = events;
        this.notes = notes;
        this.origin = Origin.NONE;
    }

    private History(History same, Columns columns, Origin origin) {
        this(same, columns, same.keys, origin);
    }

    private History(History same, Columns columns, Values keys, Origin origin) {
        this.columns = columns;
        this.values = same.values;
        this.keys = keys;
        this.errors = same.errors;
        this.functionNames = same.functionNames;
        this.modeNames = same.modeNames;
        this.nodeNames = same.nodeNames;
        this.events = same.events;
        this.notes = same.notes;
        this.origin = origin;
    }

    /** Takes over the columns of {@code draft}, which must not be added to afterwards. This method is not API. */
    public static History of(HistoryDraft draft) {
        return of(draft, draft.columns);
    }

    /** Returns a history of {@code rows} with the tables of {@code draft}. This method is not API. */
    public static History of(HistoryDraft draft, Columns rows) {
        return new History(
                rows,
                new Values(draft.values),
                new Values(draft.keys),
                new Values(draft.errors),
                List.of(draft.functions.all(), draft.modes.all(), draft.nodes.all()),
                draft.otherEvents(),
                draft.notes());
    }

    /** Returns a builder of an empty history, to be filled event by event. */
    public static HistoryBuilder builder() {
        return new HistoryBuilder();
    }

    /** Returns how many operations there are. */
    public int size() {
        return columns.size;
    }

    /** Returns how many events the whole file has: every position is less. */
    public int eventCount() {
        return columns.events;
    }

    /** Returns the events of non-numeric processes (the nemesis), in order. */
    public List<Event> events() {
        return events;
    }

    /** Returns warnings from reading the history, as sentences; for example, that a torn last line was skipped. */
    public List<String> notes() {
        return notes;
    }

    /** Returns false if the file orders only the operations of each process, as {@link Format#PLUME} does. */
    public boolean hasRealTime() {
        return columns.hasRealTime;
    }

    /** Returns the values that {@link #argument}, {@link #result}, {@link #expected} and {@link #actual} number. */
    public Values values() {
        return values;
    }

    /** Returns the keys that {@link #key} numbers. Number 0 is the key {@code null}, which no operation has. */
    public Values keys() {
        return keys;
    }

    /** Returns the position of the invocation among the events. */
    public int invoked(int i) {
        return columns.invoked.get(i);
    }

    /**
     * Returns the position of the completion among the events, or {@link #NEVER} when the outcome is
     * {@link Outcome#INFO}.
     */
    public int completed(int i) {
        return outcome(i) == Outcome.INFO ? NEVER : columns.ended.get(i);
    }

    /**
     * Returns the position of the completion event, also of an {@code info} event, or {@link #NEVER} when there is
     * none.
     */
    public int ended(int i) {
        return columns.ended.get(i);
    }

    /** Returns the process that invoked the operation. */
    public int process(int i) {
        return columns.process.get(i);
    }

    /** Returns the operation's function, such as {@code read} or {@code write}, as an interned string. */
    public String f(int i) {
        return functionNames.get(columns.f.get(i));
    }

    /** Returns the number of {@link #f} in {@link #functions()}. */
    public int function(int i) {
        return columns.f.get(i);
    }

    /** Returns the names of all functions, in the order of their numbers. */
    public List<String> functions() {
        return functionNames;
    }

    /** Returns the number of the key, or {@link #NONE} if the operation has none. */
    public int key(int i) {
        return columns.key.get(i);
    }

    /**
     * Returns the number of the argument (the value to write, the new value of a cas), or {@link Values#NULL} without
     * one.
     */
    public int argument(int i) {
        return columns.argument.get(i);
    }

    /** Returns the number of the value that a cas expected, or {@link #NONE} for everything else. */
    public int expected(int i) {
        return columns.expected.get(i);
    }

    /**
     * Returns the number of what an ok completion returned, or {@link Values#NULL} if it returned nothing. In a file of
     * events where every write repeats its argument, as in Jepsen's, writes return nothing.
     */
    public int result(int i) {
        return columns.resultOf(i);
    }

    /**
     * Returns whether the completion only repeats the invocation, so that the built-in models see no {@link #result}.
     */
    public boolean echoes(int i) {
        return columns.result.get(i) == Columns.ECHO;
    }

    /** Returns the number of the value that a cas mismatch reported, or {@link #NONE} when it reported none. */
    public int actual(int i) {
        return columns.actual.get(i);
    }

    /** Returns the outcome: ok, definitely failed or indeterminate. */
    public Outcome outcome(int i) {
        return OUTCOMES[columns.outcome.get(i)];
    }

    /**
     * Returns whether the operation is a cas that failed because the value differed. Such a cas observed the mismatch,
     * and may report the actual value.
     */
    public boolean refused(int i) {
        return outcome(i) == Outcome.FAIL
                && Operation.CAS.equals(f(i))
                // Some clients write the field always, empty where they saw nothing.
                && (columns.error.get(i) == HistoryDraft.MISMATCH || actual(i) > Values.NULL);
    }

    /** Returns the read mode that the invocation names, or null if it names none. */
    public @Nullable String mode(int i) {
        return name(modeNames, columns.mode.get(i));
    }

    /**
     * Returns whether the operation is marked as part of the test's final phase, as by Jepsen's {@code :final? true}.
     */
    public boolean isFinal(int i) {
        return columns.isFinal.get(i) != 0;
    }

    /** Returns the node that the request was sent to, or that responded, or null if not recorded. */
    public @Nullable String node(int i) {
        return name(nodeNames, columns.node.get(i));
    }

    /** Returns the node to which the client sent the request, which may have redirected it; null if not recorded. */
    public @Nullable String askedNode(int i) {
        return columns.askedNode.get(i) == NONE ? node(i) : name(nodeNames, columns.askedNode.get(i));
    }

    /**
     * Returns the version that the server returned, or -1 if it returned none. The version is only a hint and must
     * never be trusted.
     */
    public long version(int i) {
        return columns.version.get(i);
    }

    /** Returns the client's error code for a failed or indeterminate operation, or null without one. */
    public @Nullable String error(int i) {
        int id = columns.error.get(i);
        return id == NONE ? null : (String) errors.get(id);
    }

    /**
     * Returns what made the client send the operation again, such as a redirect, or null if it was sent once. The text
     * is only informational.
     */
    public @Nullable String resent(int i) {
        int id = columns.resent.get(i);
        return id == NONE ? null : (String) errors.get(id);
    }

    /**
     * Returns the time of the invocation in nanoseconds since the start of the run, or -1 if it is unknown. The time is
     * only informational.
     */
    public long invokedNanos(int i) {
        return columns.invokedNanos.get(i);
    }

    /**
     * Returns the time of the completion event, {@code info} included, in nanoseconds since the start of the run, or -1
     * if it is unknown. The time is only informational.
     */
    public long completedNanos(int i) {
        return columns.completedNanos.get(i);
    }

    /** Returns the {@code index} of the invocation in its file, which identifies the operation to users. */
    public int index(int i) {
        return columns.invoked.get(i) + columns.invokedIndexShift.get(i);
    }

    /**
     * Returns the line of the file on which the invocation starts, from 1, or 0 if the history was not read from a
     * file.
     */
    public long invokedLine(int i) {
        return columns.hasLines ? (long) invoked(i) + columns.invokedLineShift.get(i) : 0;
    }

    /**
     * Returns the line of the file on which the completion event starts, from 1, or 0 if there is no such event or the
     * history was not read from a file.
     */
    public long endedLine(int i) {
        return columns.hasLines && ended(i) != NEVER ? (long) ended(i) + columns.endedLineShift.get(i) : 0;
    }

    /**
     * Loads what the engines need of one key's operations into the processor's cache. They lie far apart, and this loop, unlike
     * those that decide something at each operation, waits for many at once. The result means nothing. This method is not API.
     */
    public int prefetch(Partition partition, int part) {
        int sum = 0;
        for (int j = 0, count = partition.operations(part); j < count; j++) {
            int i = partition.operation(part, j);
            sum += columns.f.get(i) + columns.outcome.get(i) + columns.argument.get(i) + columns.result.get(i);
            sum += columns.expected.get(i) + columns.error.get(i) + columns.invoked.get(i) + columns.ended.get(i);
        }
        return sum;
    }

    /** Returns why the operation has its outcome. This method is not API. */
    public Ground ground(int i) {
        return Ground.of(columns.ground.get(i));
    }

    /** Returns the record of the invocation in the table of its file. This method is not API. */
    public int invokedRecord(int i) {
        return invoked(i) + columns.invokedRecordShift.get(i);
    }

    /**
     * Returns the record of the completion in the table of its file, or -1 if there is none. This method is not API.
     */
    public int endedRecord(int i) {
        return ended(i) == NEVER ? -1 : ended(i) + columns.endedRecordShift.get(i);
    }

    /**
     * Returns operation {@code i} as a record. The method allocates, so it is for display and models, not for loops
     * over millions.
     */
    public Operation operation(int i) {
        Objects.checkIndex(i, size());
        return new Operation(
                index(i),
                process(i),
                f(i),
                key(i) == NONE ? null : keys.get(key(i)),
                values.get(argument(i)),
                expected(i) == NONE ? null : values.get(expected(i)),
                values.get(result(i)),
                outcome(i),
                mode(i),
                node(i),
                version(i),
                error(i),
                refused(i),
                actual(i) != NONE,
                actual(i) == NONE ? null : values.get(actual(i)),
                invoked(i),
                completed(i),
                invokedNanos(i),
                completedNanos(i));
    }

    /**
     * Returns operation {@code i} with the function, key, argument, result and outcome that were recorded, free of the
     * conventions of the built-in models. A verbatim model gets this form.
     */
    public Operation recorded(int i) {
        Objects.checkIndex(i, size());
        int key = columns.originals.of(Part.KEY, i, key(i));
        int expectedId = columns.originals.of(Part.EXPECTED, i, expected(i));
        Object expected = expectedId == NONE ? null : values.get(expectedId);
        Object argument = values.get(columns.originals.of(Part.ARGUMENT, i, argument(i)));
        Outcome outcome = OUTCOMES[columns.originals.of(Part.OUTCOME, i, columns.outcome.get(i))];
        int result = outcome == Outcome.OK ? columns.originals.of(Part.RESULT, i, columns.result.get(i)) : Values.NULL;
        Object echo = expected(i) == NONE ? argument : Collections.unmodifiableList(Arrays.asList(expected, argument));
        return new Operation(
                index(i),
                process(i),
                functionNames.get(columns.originals.of(Part.F, i, function(i))),
                key == NONE ? null : keys.get(key),
                argument,
                expected,
                result == Columns.ECHO ? echo : values.get(result),
                outcome,
                mode(i),
                node(i),
                version(i),
                outcome == Outcome.OK ? null : error(i),
                outcome == Outcome.FAIL && refused(i),
                actual(i) != NONE,
                actual(i) == NONE ? null : values.get(actual(i)),
                invoked(i),
                outcome == Outcome.INFO ? NEVER : ended(i),
                invokedNanos(i),
                completedNanos(i));
    }

    /** Returns the modes that reads name, in alphabetical order. The result is empty when no read names one. */
    public List<String> modes() {
        if (modeNames.isEmpty()) {
            return List.of();
        }
        int read = functionNames.indexOf(Operation.READ);
        boolean[] seen = new boolean[modeNames.size()];
        for (int i = 0; i < size(); i++) {
            if (columns.f.get(i) == read && columns.mode.get(i) != NONE) {
                seen[columns.mode.get(i)] = true;
            }
        }
        return modeNames.stream()
                .filter(mode -> seen[modeNames.indexOf(mode)])
                .sorted()
                .toList();
    }

    /**
     * Returns a history with all operations but the reads of other modes. A read that names no mode counts in every
     * mode.
     */
    public History withReadsOf(String mode) {
        int read = functionNames.indexOf(Operation.READ);
        int id = modeNames.indexOf(mode);
        return select(i -> columns.f.get(i) != read || columns.mode.get(i) == id || columns.mode.get(i) == NONE)
                .with(origin.ofPart(other -> other.withReadsOf(mode)));
    }

    /** Returns how the history was read. This method is not API. */
    public Origin origin() {
        return origin;
    }

    /** Returns a copy with another origin. This method is not API. */
    public History with(Origin other) {
        return new History(this, columns, other);
    }

    /** Returns a copy whose columns have been changed. This method is not API. */
    public History rewritten(Consumer<Columns> change) {
        Columns copy = columns.copy();
        copy.ties = columns.ties;
        change.accept(copy);
        return new History(this, copy, origin);
    }

    /** Returns a copy with another key for each operation. This method is not API. */
    public History withKeys(IntFunction<Object> key) {
        ValueTable table = new ValueTable();
        History keyed =
                rewritten(copy -> IntStream.range(0, size()).forEach(i -> copy.key.set(i, table.intern(key.apply(i)))));
        return new History(this, keyed.columns, new Values(table), origin);
    }

    /**
     * Returns the clients' order among equal times, or null unless the events were sorted by time. This method is not
     * API.
     */
    public @Nullable EqualTimes equalTimes() {
        return columns.ties;
    }

    /** Returns this history as {@link EqualTimes#order} orders it. This method is not API. */
    public History withOrderOf(int client, boolean perKey) {
        EqualTimes ties = columns.ties;
        return ties == null ? this : new History(this, ties.order(columns, perKey, client), origin);
    }

    /**
     * Returns the operations that {@code keep} accepts; positions, indexes, numbers of values and keys stay the same.
     */
    public History select(IntPredicate keep) {
        int[] rows = new int[size()];
        int kept = 0;
        for (int i = 0; i < rows.length; i++) {
            if (keep.test(i)) {
                rows[kept++] = i;
            }
        }
        return kept == rows.length ? this : select(Arrays.copyOf(rows, kept));
    }

    /** Returns the operations {@code rows} (ascending), as a history. */
    public History select(int[] rows) {
        return new History(this, Columns.of(columns, rows), Origin.NONE);
    }

    /**
     * Returns whether any operation observed the state. If only writes and similar operations succeeded, the history is
     * linearizable whatever the store holds.
     */
    public boolean hasWitness() {
        return IntStream.range(0, size())
                .anyMatch(i -> refused(i)
                        || (outcome(i) == Outcome.OK && (!BLIND.contains(f(i)) || tells(i)) && !declined(i)));
    }

    /** Returns whether an add or a remove was answered with whether it changed the set. */
    private boolean tells(int i) {
        return (f(i).equals("add") || f(i).equals("remove"))
                && values.get(result(i)) instanceof Boolean
                && !(values.get(argument(i)) instanceof Boolean);
    }

    /** Returns whether a lock was not given, or not given back, which may happen at any time. */
    private boolean declined(int i) {
        return DECLINABLE.contains(f(i)) && Boolean.FALSE.equals(values.get(result(i)));
    }

    /** Returns the operations by key, in the order in which the keys appear first. */
    public Partition byKey() {
        Partition known = byKey;
        if (known == null) {
            known = new Partition(this, this::key);
            byKey = known;
        }
        return known;
    }

    /** Returns all operations as one part, which has no key. */
    public Partition asOneObject() {
        return new Partition(this, i -> NONE);
    }

    private static final Outcome[] OUTCOMES = Outcome.values();

    private static @Nullable String name(List<String> names, int id) {
        return id == NONE ? null : names.get(id);
    }
}
