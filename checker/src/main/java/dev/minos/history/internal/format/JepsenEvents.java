package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.ReadOptions;
import dev.minos.history.Values;
import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.IndependentValue;
import dev.minos.history.internal.edn.Edn;
import dev.minos.history.internal.rows.IsoTime;
import dev.minos.history.internal.rows.Timeline;
import dev.minos.history.internal.text.BadInput;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Turns events into operations, by Jepsen's rules and whatever their syntax. One thread, one file.
 *
 * <ul>
 *   <li>The argument is taken from the invocation: old logs overwrite it in the completion ({@code :info :write
 *       :timed-out}).
 *   <li>{@code :fail} means that the operation did not happen, whatever its error says.
 * </ul>
 *
 * Events that break the contract are refused with a {@link BadInput}.
 */
public final class JepsenEvents {
    /** A field whose name starts like this, such as {@code fencing_token}, is the field {@code token}. */
    static final String FENCE = "fenc";

    /** It marks the final assign of a Kafka test. */
    private static final String SEEK = "seek-to-beginning?";

    /** The fields that have a meaning in an event. */
    public static final Set<String> FIELDS = Set.of(
            "index", "time", "process", "type", "f", "key", "value", "mode", "node", "version", "error", "actual",
            "final?", "token", "resent", SEEK);

    private static final Set<String> QUERIES = Set.of(Operation.READ, "dequeue");
    private static final String TIMED_OUT = "timed-out";

    private final HistoryDraft to = new HistoryDraft();

    private final boolean isJson;
    private final ReadOptions.Keys keys;
    private final @Nullable TimeUnit timeUnit;
    private final @Nullable KeyFields keyFields;
    /** The operations whose invocation was {@code [key value]}. */
    private final BitSet keyInValue = new BitSet();

    private final boolean namesExpected;
    /** Whether a process may go on after an indeterminate operation. */
    private final boolean goesOn;

    private final IsoTime.Parser isoTimes = new IsoTime.Parser();
    private int indexed;
    /** True if a rule names the key, which may then be only in the completions. */
    private boolean namesKey;

    private boolean hasKeyOfCompletion;

    /** Not null if the first event of a client is an abbreviated transaction. */
    private @Nullable AbbreviatedEvents abbreviated;

    /** One event; what its map or line holds. */
    static final class Raw {
        @Nullable
        Object process;

        @Nullable
        Object type;

        @Nullable
        Object f;

        @Nullable
        Object key;

        @Nullable
        Object value;

        @Nullable
        Object expected;

        @Nullable
        Object error;

        @Nullable
        Object node;

        @Nullable
        Object mode;

        @Nullable
        Object actual;

        @Nullable
        String resent;

        boolean actualKnown;
        boolean isFinal;
        boolean hasIgnoredFields;
        /** Whether a cas that failed without an error observed that the value differed. */
        boolean failedCasObserves;

        @Nullable
        Object time;

        long token = -1;
        long version = -1;
        int index = -1;
        int record = -1;
        /** The ordinal of a {@link Ground}. */
        short ground;

        long line;

        Raw(long line) {
            this.line = line;
        }

        /** Takes a field that {@link EventRecords} does not fill. Unknown fields are the test's own, and so are optional ones with an unexpected type. */
        void put(String field, @Nullable Object content) {
            switch (field) {
                case "expected" -> expected = content;
                case "error" -> error = content == null ? error : content;
                case "err" -> error = error == null ? content : error;
                case "node" -> node = scalar(content);
                case "mode" -> mode = scalar(content);
                case "resent" -> resent = content instanceof String causes ? causes : null;
                case "version" -> version = content instanceof Long n ? n : -1;
                case "token" -> token = content instanceof Long n ? n : -1;
                case "final?", SEEK -> isFinal |= Boolean.TRUE.equals(content);
                case "actual" -> {
                    actual = content;
                    actualKnown = true;
                }
                default -> {
                    if (field.startsWith(FENCE)) {
                        put("token", content);
                    } else {
                        hasIgnoredFields |= !field.equals("exception");
                    }
                }
            }
        }

        private static @Nullable Object scalar(@Nullable Object content) {
            // A test for a class is much faster than a failing one for an interface.
            return content instanceof String || !(content instanceof Map || content instanceof Collection)
                    ? content
                    : null;
        }
    }

    JepsenEvents(ReadOptions reading, Format format, boolean namesExpected, boolean goesOn) {
        this.namesExpected = namesExpected;
        this.goesOn = goesOn;
        keys = reading.keys();
        timeUnit = reading.timeUnit();
        keyFields = format == Format.JEPSEN_EDN ? new KeyFields(to) : null;
        isJson = format == Format.JSON || format == Format.JSONL;
    }

    /** Whether a field of this name has a meaning in an event, or is known to have none. */
    public static boolean isField(String name) {
        return FIELDS.contains(name) || name.startsWith(FENCE) || name.equals("err") || name.equals("exception");
    }

    /** Lets a completion give the key that its invocation lacks. */
    void acceptKeysOfCompletions() {
        namesKey = true;
    }

    HistoryDraft draft() {
        return to;
    }

    boolean hasKeysInValues() {
        return !keyInValue.isEmpty();
    }

    HistoryDraft build() {
        if (abbreviated != null) {
            abbreviated.replay(this::addInOrder, to::note);
        }
        if (hasKeyOfCompletion) {
            KeyFields.requireAll(to.columns);
        }
        if (keyFields != null && keys == ReadOptions.Keys.NONE) {
            keyFields.settle();
        }
        if (indexed > 0 && indexed < to.size()) {
            Indexes.renumber(to, "some invocations have no index");
        } else {
            Indexes.repair(to);
        }
        return to;
    }

    /** The time of an event. Without a unit, a whole number is in nanoseconds, and a fraction gives -1 (unknown). */
    private long nanos(Raw raw) {
        if (timeUnit != null && raw.time instanceof Number number && Double.isFinite(number.doubleValue())) {
            return Timeline.nanos(new BigDecimal(number.toString()), timeUnit.toNanos(1));
        }
        if (raw.time == null || raw.time instanceof Number) {
            return raw.time instanceof Long nanos ? nanos : -1;
        }
        return isoTime(raw.time).nanos();
    }

    private IsoTime isoTime(Object time) {
        return isoTime(time, isoTimes, isJson ? "a whole number as \"time\"" : "a number as :time");
    }

    static IsoTime isoTime(Object time, IsoTime.Parser isoTimes, String expected) {
        String text = Edn.name(time);
        IsoTime parsed = isoTimes.parse(text.startsWith("#inst \"") ? text.substring(7, text.length() - 1) : text);
        if (parsed == null) {
            throw new IllegalArgumentException(
                    "expected " + expected + " (nanoseconds) or an ISO 8601 time, not " + brief(time));
        }
        return parsed;
    }

    /** The time of an event in its own unit; NaN if it has none, for which the number -1 stands too. */
    private double clock(@Nullable Object time) {
        if (time instanceof Number number) {
            return number.doubleValue() == -1 ? Double.NaN : number.doubleValue();
        }
        return time == null
                ? Double.NaN
                : isoTime(time).seconds().movePointRight(9).doubleValue();
    }

    public static boolean isType(String name) {
        return name.equals("invoke") || name.equals("ok") || name.equals("fail") || name.equals("info");
    }

    void add(Raw raw) {
        if (abbreviated == null
                && to.size() == 0
                && AbbreviatedEvents.startsWith(raw.type, raw.process, raw.f, raw.value)) {
            abbreviated = new AbbreviatedEvents();
        }
        if (abbreviated == null) {
            addInOrder(raw);
        } else {
            abbreviated.add(raw);
        }
    }

    /** Adds an event that is not abbreviated. */
    void addInOrder(Raw raw) {
        try {
            addInFull(raw);
        } catch (IllegalArgumentException e) {
            throw new BadInput(raw.line, String.valueOf(e.getMessage()));
        }
    }

    private void addInFull(Raw raw) {
        to.line(raw.line);
        to.record(raw.record);
        String type = type(raw);
        String f = raw.f == null ? null : Edn.name(raw.f);
        if (raw.process == null) {
            throw new IllegalArgumentException("expected a " + term("process"));
        }
        if (!(raw.process instanceof Number)) {
            if (f != null && Functions.isOfClient(f, type)) {
                throw new IllegalArgumentException(
                        "a " + term(f) + " by process " + brief(raw.process) + "; a client's process must be a number");
            }
            int index = raw.index < 0 ? to.events() : raw.index;
            to.at(nanos(raw)).event(index, Edn.name(raw.process), type, f == null ? "" : f, raw.value);
            return;
        }
        if (!(raw.process instanceof Long process) || process < 0 || process > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "expected " + term("process") + " between 0 and 2^31-1, not " + raw.process);
        }
        if (f == null) {
            throw new IllegalArgumentException("expected an " + term("f") + " with the function, such as "
                    + term("read") + " or " + term("write"));
        }
        boolean invokes = type.equals("invoke");
        if (invokes) {
            invoke(process.intValue(), f, raw);
        }
        to.columns.hasIgnoredFields |= raw.hasIgnoredFields || (raw.expected != null && !namesExpected);
        to.clock(invokes ? 0 : 1, clock(abbreviated == null ? raw.time : null));
        if (raw.isFinal) {
            to.markFinal(process.intValue());
        }
        if (!invokes) {
            complete(process.intValue(), f, type, raw);
        }
    }

    /** The type of an event in lower case. */
    private String type(Raw raw) {
        String written = Edn.name(raw.type);
        if (isType(written)) {
            return written;
        }
        String type = written.toLowerCase(Locale.ROOT);
        if (!isType(type)) {
            throw new IllegalArgumentException("expected " + term("type") + " to be " + term("invoke") + ", "
                    + term("ok") + ", " + term("fail") + " or " + term("info")
                    + (raw.type == null ? "; if this is no operation, remove it" : ", not " + brief(raw.type)));
        }
        return type;
    }

    private void invoke(int process, String f, Raw raw) {
        Object key = keys == ReadOptions.Keys.SINGLE ? null : raw.key;
        Object value = raw.value;
        if (isKeyInValue(raw)) {
            IndependentValue pair = IndependentValue.ofInvocation(f, value);
            key = pair.key();
            value = pair.value();
        } else if (key == null || keyFields != null) {
            IndependentValue.refuse(f, value);
        }
        int position = to.events();
        to.at(nanos(raw)).in(text(raw.mode)).on(text(raw.node));
        if (f.equals(Operation.CAS) && value instanceof List<?> pair && pair.size() == 2) {
            to.invokePair(process, f, key, pair.get(0), pair.get(1));
        } else {
            to.invokeWhole(process, f, key, value).expecting(namesExpected ? raw.expected : null);
        }
        if (raw.index >= 0) {
            indexed++;
            to.columns.invokedIndexShift.set(to.size() - 1, raw.index - position);
        }
        if (isKeyInValue(raw)) {
            keyInValue.set(to.size() - 1);
        }
    }

    private boolean isKeyInValue(Raw raw) {
        return keys == ReadOptions.Keys.INDEPENDENT && (raw.key == null || keyFields != null);
    }

    private void complete(int process, String f, String type, Raw raw) {
        int open = to.openRow(process);
        if (open >= 0 && to.columns.f.get(open) != to.functions.id(f)) {
            throw new IllegalArgumentException("a completion of " + term(f) + " by process " + process
                    + ", whose open operation is a " + term(to.functions.all().get(to.columns.f.get(open))));
        }
        Object value = raw.value;
        if (open >= 0 && keyInValue.get(open)) {
            value = unwrap(open, f, type, raw);
        } else if (open >= 0 && raw.key != null && keys != ReadOptions.Keys.SINGLE) {
            compareKeyField(open, raw);
        }
        // Older tests give the reason as the value: :fail :dequeue :exhausted.
        boolean isReason = isTimedOut(value) || (value instanceof EdnText && QUERIES.contains(Functions.standard(f)));
        String error = text(raw.error == null && isReason ? value : raw.error);
        to.at(nanos(raw))
                .in(text(raw.mode))
                .on(text(raw.node))
                .version(raw.token >= 0 && f.equalsIgnoreCase("acquire") ? raw.token : raw.version);
        if (type.equals("ok")) {
            to.ok(process, value);
        } else if (type.equals("info") && (abbreviated != null || goesOn)) {
            to.unknown(process, error);
        } else if (type.equals("info")) {
            to.info(process, error);
        } else if (raw.failedCasObserves
                && error == null
                && f.equalsIgnoreCase(Operation.CAS)
                && value instanceof List<?>) {
            to.refuse(process);
        } else {
            to.fail(process, error);
        }
        to.columns.ground.set(open, raw.ground);
        if (raw.resent != null) {
            to.columns.resent.set(open, to.errors.intern(raw.resent));
        }
        if (raw.actualKnown && !type.equals("ok")) {
            to.columns.actual.set(open, to.values.intern(raw.actual));
        }
    }

    /** A completion repeats the key of its invocation, or has a bare value. */
    private @Nullable Object unwrap(int open, String f, String type, Raw raw) {
        IndependentValue pair = IndependentValue.of(f, raw.value);
        if (pair == null) {
            return raw.value;
        }
        if (hasKey(open, pair.key())) {
            return pair.value();
        }
        Object argument = argument(open);
        boolean bareArgument = Objects.equals(Values.canonical(raw.value), argument);
        // A failure may have its reason in place of the value: [:timeout "after 5 s"].
        boolean bareReason = !type.equals("ok") && !Objects.equals(Values.canonical(pair.value()), argument);
        if (bareArgument || bareReason) {
            return raw.value;
        }
        throw new IllegalArgumentException(
                otherKey(open, pair.key()) + "; with independent keys, the value of a response is [key value]");
    }

    private void compareKeyField(int open, Raw raw) {
        if (namesKey && raw.key != null && to.columns.key.get(open) == History.NONE) {
            to.columns.key.set(open, to.keys.intern(raw.key));
            hasKeyOfCompletion = true;
        }
        if (hasKey(open, raw.key)) {
            return;
        }
        BadInput error = new BadInput(raw.line, otherKey(open, raw.key));
        if (keyFields == null) {
            throw error;
        }
        keyFields.differ(error);
    }

    private String otherKey(int open, @Nullable Object key) {
        return "a response for key " + brief(key) + ", but process " + to.columns.process.get(open) + " requested key "
                + brief(key(open));
    }

    private boolean hasKey(int row, @Nullable Object key) {
        int id = to.columns.key.get(row);
        return id == History.NONE ? key == null : to.keys.holds(id, key);
    }

    private @Nullable Object key(int row) {
        return to.columns.key.get(row) == History.NONE ? null : to.keys.get(to.columns.key.get(row));
    }

    private @Nullable Object argument(int row) {
        Object argument = to.values.get(to.columns.argument.get(row));
        int expected = to.columns.expected.get(row);
        return expected == History.NONE ? argument : Arrays.asList(to.values.get(expected), argument);
    }

    /** A name as the file's syntax spells it. */
    private String term(String name) {
        return isJson ? '"' + name + '"' : ":" + name;
    }

    private static String brief(@Nullable Object value) {
        return BadInput.brief(Edn.print(value));
    }

    private static boolean isTimedOut(@Nullable Object value) {
        return value instanceof EdnText text && text.text().equals(":" + TIMED_OUT);
    }

    private static @Nullable String text(@Nullable Object value) {
        return value == null ? null : Edn.name(value);
    }
}
