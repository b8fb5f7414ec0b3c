package dev.minos.history.internal.format;

import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.ReadOptions;
import dev.minos.history.Values;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.LineSource;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.Names;
import dev.minos.history.internal.column.ValueTable;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.IndependentValue;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads {@code history.jsonl}. One thread, one file. */
public final class JsonlReader {
    private final String file;
    private final ReadOptions.Keys keys;
    private final @Nullable TimeUnit timeUnit;
    private final LineSource<JsonLine> lines;
    private final JsonLine parsed = new JsonLine();
    private final HistoryDraft to = new HistoryDraft();

    private final Columns columns = to.columns;
    private final Names types = new Names();
    private final short read = to.read;
    private final short invoke = types.id("invoke");
    private final short ok = types.id("ok");
    private final short fail = types.id("fail");
    private final short info = types.id("info");
    private JsonLine line = parsed;

    public JsonlReader(InputStream in, String file, ReadOptions reading, BlockOptions options) {
        this.file = file;
        keys = reading.keys();
        timeUnit = reading.timeUnit();
        lines = new LineSource<>(in, options, JsonLine::scanner);
    }

    public HistoryDraft read() throws IOException {
        while (lines.next()) {
            JsonLine scanned = lines.scanned();
            if (scanned == null && lines.blank()) {
                continue;
            }
            try {
                line = scanned != null ? scanned : parsed.parse(lines.buffer(), lines.from(), lines.to());
            } catch (IllegalArgumentException e) {
                if (lines.terminated()
                        || Limits.isExceeded(e)
                        || !JsonLine.isTorn(lines.buffer(), lines.from(), lines.to())) {
                    throw malformed(e);
                }
                to.note("the last line (" + lines.line()
                        + ") is torn (incomplete, as after a crash of the recorder) and was ignored");
                break;
            }
            try {
                add();
            } catch (IllegalArgumentException e) {
                throw malformed(e);
            }
        }

        Indexes.repair(to);
        if (keys == ReadOptions.Keys.INDEPENDENT) {
            to.note("--independent has no effect on this format, whose operations have a key field");
        }
        return to;
    }

    private HistoryFormatException malformed(IllegalArgumentException e) {
        return new HistoryFormatException(file, lines.line(), String.valueOf(e.getMessage()));
    }

    private void add() {
        to.line(lines.line());
        short type = name(JsonLine.TYPE, types);
        if (type > info) {
            type = types.id(types.all().get(type).toLowerCase(Locale.ROOT));
        }
        if (type < 0 || type > info) {
            throw new IllegalArgumentException("expected \"type\" to be \"invoke\", \"ok\", \"fail\" or \"info\"");
        }
        short f = name(JsonLine.F, to.functions);
        if (f < 0) {
            throw new IllegalArgumentException("expected a field \"f\" with the function: \"read\", \"write\", …");
        }
        byte process = line.kind(JsonLine.PROCESS);
        if (process == JsonLine.LONG) {
            if (type == invoke) {
                invoke(process(), f);
            } else {
                complete(process(), f, type);
            }
            columns.hasIgnoredFields |= line.kind(JsonLine.IGNORED) != JsonLine.ABSENT;
            to.clock(
                    type == invoke ? 0 : 1,
                    line.kind(JsonLine.TIME) == JsonLine.LONG
                            ? (double) line.number(JsonLine.TIME)
                            : JepsenEvents.clock(line.object(JsonLine.TIME)));
        } else if (line.object(JsonLine.PROCESS) instanceof String name) {
            event(name, type, f);
        } else {
            throw new IllegalArgumentException(
                    "expected a field \"process\" with a number, or with a name (\"nemesis\")");
        }
    }

    private int process() {
        long process = line.number(JsonLine.PROCESS);
        if (process < 0 || process > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("expected \"process\" between 0 and 2^31-1, not " + process);
        }
        return (int) process;
    }

    private void event(String process, short type, short f) {
        String what = to.functions.all().get(f);
        if (Functions.isOfClient(what, types.all().get(type))) {
            throw new IllegalArgumentException(
                    "a \"" + what + "\" by process \"" + process + "\"; a client's process must be a number");
        }
        to.at(time());
        to.event(index(to.events()), process, types.all().get(type), what, line.object(JsonLine.VALUE));
    }

    private void invoke(int process, short f) {
        int argument = Values.NULL;
        int expected = History.NONE;
        if ((f == read || f == to.cas) && !said(JsonLine.KEY) && said(JsonLine.VALUE)) {
            IndependentValue.refuse(f == read ? Operation.READ : Operation.CAS, line.object(JsonLine.VALUE));
        }
        if (f == to.cas && line.kind(JsonLine.VALUE) == JsonLine.PAIR) {
            expected = value(JsonLine.FIRST);
            argument = value(JsonLine.SECOND);
        } else {
            argument = value(JsonLine.VALUE);
        }
        int position = columns.events;
        int row = to.open(process, f, key(), argument);
        columns.expected.set(row, expected);
        columns.invokedIndexShift.set(row, index(position) - position);
        columns.invokedNanos.set(row, time());
        optional(row);
    }

    private void complete(int process, short f, short type) {
        int open = to.openRow(process);
        if (open >= 0 && columns.f.get(open) != f) {
            throw new IllegalArgumentException("a completion of \""
                    + to.functions.all().get(f) + "\" by process " + process + ", whose open operation is a \""
                    + to.functions.all().get(columns.f.get(open)) + "\"");
        }
        if (open >= 0) {
            refuseOther(open, process, type);
        }
        int row = to.close(process, type == ok ? Outcome.OK : type == fail ? Outcome.FAIL : Outcome.INFO);
        columns.completedNanos.set(row, time());
        if (type == ok) {
            columns.result.set(row, result(row, process));
        }
        if (line.kind(JsonLine.VERSION) == JsonLine.LONG) {
            columns.version.set(row, line.number(JsonLine.VERSION));
        }
        if (line.kind(JsonLine.TOKEN) == JsonLine.LONG
                && "acquire".equalsIgnoreCase((String) line.object(JsonLine.F))) {
            columns.version.set(row, line.number(JsonLine.TOKEN));
        }
        if (line.object(JsonLine.RESENT) instanceof String causes) {
            columns.resent.set(row, to.errors.intern(causes));
        }
        if (type != ok) {
            columns.error.set(row, error());
            if (line.kind(JsonLine.ACTUAL) != JsonLine.ABSENT) {
                columns.actual.set(row, value(JsonLine.ACTUAL));
            }
        }
        optional(row);
    }

    /** A completion repeats or omits the key and the value of its invocation; an ok may have a result instead. */
    private void refuseOther(int row, int process, short type) {
        if (said(JsonLine.KEY) && !hasKey(row)) {
            throw new IllegalArgumentException("a completion for key " + line.object(JsonLine.KEY) + " by process "
                    + process + ", whose open operation is on "
                    + (columns.key.get(row) == History.NONE ? "no key" : "key " + to.keys.get(columns.key.get(row))));
        }
        if (type != ok && said(JsonLine.VALUE) && to.storesArgument(row) && !repeats(row)) {
            throw new IllegalArgumentException(otherValue(row, process));
        }
    }

    private int result(int row, int process) {
        boolean isPair = columns.expected.get(row) != History.NONE;
        if (to.storesArgument(row) && repeats(row)) {
            return isPair ? Columns.ECHO : columns.argument.get(row);
        }
        if (isPair && line.kind(JsonLine.VALUE) == JsonLine.PAIR && !to.hasMisfit()) {
            to.misfit(new BadInput(lines.line(), otherValue(row, process)));
        }
        return value(JsonLine.VALUE);
    }

    private String otherValue(int row, int process) {
        Object argument = to.values.get(columns.argument.get(row));
        int expected = columns.expected.get(row);
        Object invoked = expected == History.NONE ? argument : Arrays.asList(to.values.get(expected), argument);
        return "a completion with the value " + line.object(JsonLine.VALUE) + " by process " + process
                + ", whose open operation has the value " + invoked;
    }

    private boolean repeats(int row) {
        return columns.expected.get(row) != History.NONE
                ? line.kind(JsonLine.VALUE) == JsonLine.PAIR
                        && value(JsonLine.FIRST) == columns.expected.get(row)
                        && value(JsonLine.SECOND) == columns.argument.get(row)
                : isString(JsonLine.VALUE, to.values, columns.argument.get(row))
                        || value(JsonLine.VALUE) == columns.argument.get(row);
    }

    private boolean hasKey(int row) {
        int key = columns.key.get(row);
        return (key != History.NONE && isString(JsonLine.KEY, to.keys, key)) || key() == key;
    }

    /** True if the field is a plain string with this number; that takes no lookup in the table. */
    private boolean isString(int field, ValueTable table, int id) {
        return line.kind(field) == JsonLine.SLICE
                && table.holdsString(id, line.buffer(), line.from(field), line.to(field));
    }

    private boolean said(int field) {
        return line.kind(field) != JsonLine.ABSENT && line.kind(field) != JsonLine.NULL;
    }

    /** Mode and node; the completion's take the place of the invocation's. */
    private void optional(int row) {
        if (line.kind(JsonLine.FINAL) == JsonLine.OBJECT && Boolean.TRUE.equals(line.object(JsonLine.FINAL))) {
            columns.isFinal.set(row, (short) 1);
        }
        if (said(JsonLine.MODE)) {
            columns.mode.set(row, name(JsonLine.MODE, to.modes));
        }
        if (said(JsonLine.NODE)) {
            columns.node.set(row, name(JsonLine.NODE, to.nodes));
        }
    }

    private int key() {
        if (keys == ReadOptions.Keys.SINGLE) {
            return History.NONE;
        }
        return switch (line.kind(JsonLine.KEY)) {
            case JsonLine.SLICE -> to.keys.internString(line.buffer(), line.from(JsonLine.KEY), line.to(JsonLine.KEY));
            case JsonLine.LONG -> to.keys.internLong(line.number(JsonLine.KEY));
            case JsonLine.ABSENT, JsonLine.NULL -> History.NONE;
            default -> to.keys.intern(line.object(JsonLine.KEY));
        };
    }

    private int value(int field) {
        return switch (line.kind(field)) {
            case JsonLine.SLICE -> to.values.internString(line.buffer(), line.from(field), line.to(field));
            case JsonLine.LONG -> to.values.internLong(line.number(field));
            case JsonLine.ABSENT, JsonLine.NULL -> Values.NULL;
            default -> to.values.intern(line.object(field));
        };
    }

    private int error() {
        return switch (line.kind(JsonLine.ERROR)) {
            case JsonLine.SLICE ->
                to.errors.internString(line.buffer(), line.from(JsonLine.ERROR), line.to(JsonLine.ERROR));
            case JsonLine.ABSENT, JsonLine.NULL -> History.NONE;
            default -> to.errors.intern(String.valueOf(line.object(JsonLine.ERROR)));
        };
    }

    private short name(int field, Names names) {
        return switch (line.kind(field)) {
            case JsonLine.SLICE -> names.id(line.buffer(), line.from(field), line.to(field));
            case JsonLine.ABSENT, JsonLine.NULL -> (short) History.NONE;
            default -> {
                Object name = line.object(field);
                if (!(name instanceof String text)) {
                    throw new IllegalArgumentException(
                            "expected a string as \"f\", \"type\", \"mode\" and \"node\", not " + name);
                }
                yield names.id(text);
            }
        };
    }

    private long time() {
        return line.kind(JsonLine.TIME) == JsonLine.LONG && timeUnit == null
                ? line.number(JsonLine.TIME)
                : JepsenEvents.nanos(line.object(JsonLine.TIME), timeUnit, "a whole number as \"time\"");
    }

    private int index(int position) {
        long index = line.kind(JsonLine.INDEX) == JsonLine.LONG ? line.number(JsonLine.INDEX) : -1;
        return index < 0 || index > Integer.MAX_VALUE ? position : (int) index;
    }
}
