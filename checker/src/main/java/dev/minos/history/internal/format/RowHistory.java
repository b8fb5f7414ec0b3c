package dev.minos.history.internal.format;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.HistoryDraft.Trait;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.IndependentValue;
import dev.minos.history.internal.rows.ClientOrder;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.rows.ProcessNumbers;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.rows.Table;
import dev.minos.history.internal.rows.Timeline;
import dev.minos.history.internal.text.BadInput;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns operations with start and end times into a history of events. One thread, one file.
 *
 * <p>Unlike in a file of events, a process may go on after an indeterminate operation, and its operations may overlap. So the
 * builder sees each operation on a lane that is free, and the process is filled in afterwards.
 */
public final class RowHistory {
    /** These always take an argument, so their only value is no result. */
    private static final Set<String> INSERTIONS = Set.of("append", "add", "enqueue");

    private static final Pattern TOKEN = Pattern.compile("(?i)token|" + JepsenEvents.FENCE + ".*");
    private static final Pattern WHOLE = Pattern.compile("\\d{1,18}");

    /** A function as it is written, and its standard name, by which the cells of a row are told apart. */
    private record Name(String written, String standard, boolean isQuery) {}

    private final Map<@Nullable String, Name> names = new HashMap<>();
    private final HistoryDraft to = new HistoryDraft();
    private final Table table;
    private final List<Row> rows;
    private final boolean isCsv;
    private final ReadOptions.Keys keys;
    private final Timeline timeline;
    private final ProcessNumbers processes;
    private final boolean rowPerLine;
    /** The column of outputs; that of outcomes if it is named "result" and holds outputs. */
    private final Column output;

    private final boolean hasOutputs;
    /** Whether it is a CSV table of appended texts, and whether one of them starts with a bracket. */
    private final boolean hasAppends;

    private final boolean hasBrackets;
    private final boolean hasInsertions;
    /** Whether an output {@code [key x]} means x. It need not if such a list was written, or if collections are read bare. */
    private final boolean outputsRepeatKeys;

    private final int[] laneOfRow;
    private final Deque<Integer> freeLanes = new ArrayDeque<>();
    /** The unknown functions whose value was also taken as their result. */
    private final WordCounts ambiguous = new WordCounts();

    /** By position, the rank of the event's time; and by row, the number of its operation. */
    private final int[] instants;

    private final int[] operations;
    private final Set<@Nullable String> tiedProcesses = new HashSet<>();
    private int latestEvent = -1;
    /** Whether two events of one process have the same time. */
    private boolean hasEqualTimes;

    private int lanes;
    private int skipped;

    private RowHistory(Table table, ReadOptions reading) {
        this.table = table;
        isCsv = table.isCsv();
        keys = reading.keys();
        rows = table.rows();
        hasAppends = isCsv && keys != ReadOptions.Keys.INDEPENDENT && table.hasAppends();
        hasBrackets = hasAppends && rows.stream().anyMatch(RowHistory::addsBracket);
        hasInsertions = isCsv && rows.stream().anyMatch(row -> INSERTIONS.contains(row.word(Column.F)));
        timeline = new Timeline(table, reading.timeUnit());
        processes = new ProcessNumbers(rows);
        rowPerLine = table.hasRowPerLine();
        output = OutcomeWords.areOutputs(rows) ? Column.OUTCOME : Column.RESULT;
        hasOutputs = table.has(output);
        laneOfRow = new int[rows.size()];
        instants = new int[2 * rows.size()];
        operations = new int[rows.size()];
        Arrays.fill(operations, -1);
        boolean hasOnlyRegisters = keys == ReadOptions.Keys.INDEPENDENT
                && ofClients().allMatch(row -> Functions.ON_ONE_KEY.contains(f(row)));
        outputsRepeatKeys = ofClients().allMatch(row -> isKeyInValue(row) && !writesItsKey(row))
                && (hasOnlyRegisters || ofClients().noneMatch(this::hasBareOutput));
    }

    private Stream<Row> ofClients() {
        return rows.stream().filter(row -> !row.word(Column.PROCESS).equals("nemesis"));
    }

    private boolean writesItsKey(Row row) {
        String f = f(row);
        if (name(row).isQuery || IndependentValue.of(f, cell(row, Column.VALUE)) == null) {
            return false;
        }
        Object value = value(row, name(row));
        boolean hasBoth = f.equals(Operation.CAS) && !row.header().has(Column.EXPECTED);
        Object written = hasBoth && value instanceof List<?> both && both.size() == 2 ? both.get(1) : value;
        return withItsKey(row, written) != null;
    }

    private boolean hasBareOutput(Row row) {
        Object output = name(row).isQuery && outcome(row) == Outcome.OK ? cell(row, Column.RESULT) : null;
        return output != null && withItsKey(row, output) == null;
    }

    private @Nullable IndependentValue withItsKey(Row row, @Nullable Object value) {
        IndependentValue own = IndependentValue.of(f(row), cell(row, Column.VALUE));
        return own == null ? null : own.repeatedIn(value);
    }

    private static boolean addsBracket(Row row) {
        String text = row.text(Column.VALUE);
        return text != null && text.startsWith("[") && row.word(Column.F).matches("append|write|put.*|set");
    }

    public static HistoryDraft of(Table table, ReadOptions reading) {
        table.requireColumns();
        OutcomeWords.refuseIgnoredColumn(table.rows());
        RowHistory history = new RowHistory(table, reading);
        table.notes().forEach(history.to::note);
        return history.build();
    }

    private HistoryDraft build() {
        to.traits.addAll(List.of(Trait.ROWS, Trait.ANY_SPELLING));
        if (hasOutputs) {
            to.traits.add(Trait.OUTPUTS);
        }
        if (output == Column.OUTCOME) {
            to.traits.add(Trait.RESULT_COLUMN);
        }
        timeline.events().forEach(this::add);
        IntStream.range(0, rows.size())
                .filter(r -> !timeline.hasEnd(r) && mayHaveFailed(rows.get(r)))
                .forEach(r -> add(2 * r + 1));
        if (hasEqualTimes) {
            to.columns.ties = ClientOrder.of(table, to.columns, Arrays.copyOf(instants, to.events()), operations);
        }
        if (rows.stream().allMatch(row -> row.get(Column.PROCESS) == null)) {
            to.traits.add(Trait.NO_PROCESSES);
        }
        if (table.cutLine() > 0) {
            String tear = "line " + table.cutLine() + " " + CsvTable.CUT;
            to.columns.sources =
                    new Sources(new TreeMap<>(), Set.of(), List.of(new Sources.Tear(table.cutLine(), tear, true)));
        }
        long unstated = !table.has(Column.ERROR)
                ? 0
                : rows.stream()
                        .filter(row -> row.text(Column.OUTCOME) == null && row.error() != null)
                        .count();
        if (unstated > 0) {
            to.note("rows with an error and no outcome are indeterminate: " + unstated + " of " + rows.size());
        }
        if (skipped > 0) {
            to.note("operations of the process nemesis are skipped: " + skipped + " of " + rows.size());
        }
        if (!ambiguous.isEmpty()) {
            to.note("the rows have no output, so the value is both the argument and the result of " + ambiguous);
        }
        String numbering = processes.note();
        if (numbering != null) {
            to.note(numbering);
        }
        return to;
    }

    private void add(int event) {
        Row row = rows.get(event / 2);
        if (row.word(Column.PROCESS).equals("nemesis")) {
            skipped += event % 2 == 0 && Functions.isKnown(row.word(Column.F)) ? 1 : 0;
            return;
        }
        rank(event);
        try {
            to.line(row.line());
            to.at(timeline.nanos(event));
            if (event % 2 == 0) {
                invoke(event / 2, row);
            } else {
                complete(event / 2, row);
            }
        } catch (IllegalArgumentException e) {
            throw new BadInput(row.line(), String.valueOf(e.getMessage()));
        }
    }

    private void rank(int event) {
        int position = to.events();
        if (event % 2 == 1 && !timeline.hasEnd(event / 2)) {
            instants[position] = History.NEVER;
            return;
        }
        boolean isTied = latestEvent >= 0 && timeline.coincide(event, latestEvent);
        if (isTied && !hasEqualTimes) {
            if (instants[position - 1] == position - 1) {
                tiedProcesses.clear();
                tiedProcesses.add(rows.get(latestEvent / 2).text(Column.PROCESS));
            }
            hasEqualTimes = !tiedProcesses.add(rows.get(event / 2).text(Column.PROCESS));
        }
        instants[position] = isTied ? instants[position - 1] : position;
        latestEvent = event;
    }

    private void invoke(int r, Row row) {
        operations[r] = to.size();
        int lane = freeLanes.isEmpty() ? lanes++ : freeLanes.pop();
        laneOfRow[r] = lane;
        Name f = name(row);
        Object key = key(row);
        Object value = value(row, f);
        to.columns.hasIgnoredFields |= !row.header().ignored().isEmpty() || value instanceof Map;
        int position = to.events();
        to.in(row.text(Column.MODE)).on(row.text(Column.NODE));
        String name = f.written;
        if (!f.standard.equals(Operation.CAS)) {
            to.invokeWhole(lane, name, key, !hasOutputs && f.isQuery ? null : value)
                    .expecting(cell(row, Column.EXPECTED));
        } else if (row.header().has(Column.EXPECTED)) {
            to.invokePair(lane, name, key, cell(row, Column.EXPECTED), value);
        } else if ((isCsv && value instanceof String text ? CsvCells.elements(text) : value) instanceof List<?> pair
                && pair.size() == 2) {
            to.invokePair(lane, name, key, pair.get(0), pair.get(1));
        } else {
            to.invokeWhole(lane, name, key, value);
        }
        to.columns.process.set(to.size() - 1, processes.of(row, r));
        to.columns.invokedIndexShift.set(to.size() - 1, (int) (rowPerLine ? row.line() : r) - position);
    }

    private void complete(int r, Row row) {
        int lane = laneOfRow[r];
        int open = to.openRow(lane);
        Outcome stated = outcome(row);
        Outcome outcome = stated == Outcome.OK && !timeline.hasEnd(r) ? Outcome.INFO : stated;
        String error = row.word(Column.OUTCOME).equals(Operation.MISMATCH) ? Operation.MISMATCH : row.error();
        switch (outcome) {
            case OK -> {
                Object result = result(row);
                to.version(result == null && name(row).isQuery ? -1 : version(row))
                        .ok(lane, result);
            }
            case FAIL -> {
                to.fail(lane, error);
                to.columns.hasIgnoredFields |= row.word(Column.OUTCOME).equals("false");
                Object actual = cell(row, Column.ACTUAL);
                if (actual != null) {
                    to.columns.actual.set(open, to.values.intern(actual));
                }
            }
            case INFO -> {
                to.unknown(lane, error);
                if (isOutput(row)) {
                    // To the built-in models, it may still say whether the operation succeeded.
                    to.columns.result.set(open, to.values.intern(cell(row, output)));
                }
            }
        }
        freeLanes.push(lane);
    }

    /** The store's version, or the fencing token of an acquire, under the names that events have; -1 if there is none. */
    private long version(Row row) {
        long version = -1;
        for (String name : row.header().ignored()) {
            boolean isToken = f(row).equals("acquire") && TOKEN.matcher(name).matches();
            if ((isToken || (version < 0 && name.equalsIgnoreCase("version")))
                    && WHOLE.matcher(row.text(name)).matches()) {
                version = Long.parseLong(row.text(name));
            }
        }
        return version;
    }

    private @Nullable Object result(Row row) {
        Name f = name(row);
        Object result = hasOutputs ? cell(row, output) : mayReturnValue(f.standard) ? value(row, f) : null;
        if (!hasOutputs && result != null && !Functions.KNOWN.contains(f.standard)) {
            ambiguous.add(f.standard);
        }
        IndependentValue pair = hasOutputs && outputsRepeatKeys ? withItsKey(row, result) : null;
        if (pair != null) {
            result = pair.value();
            if (f.isQuery) {
                to.traits.add(Trait.EMPTY_READS);
            }
        }
        boolean readsEmptyText = f.isQuery && "".equals(result == null ? value(row, f) : result);
        to.columns.hasIgnoredFields |= result instanceof Map || readsEmptyText;
        return result;
    }

    /** Whether the one value of a table without outputs may be a result. A putIfAbsent may really return nothing. */
    private static boolean mayReturnValue(String f) {
        return !Functions.repeatsArgument(f) && !f.startsWith("put") && !INSERTIONS.contains(f);
    }

    private Name name(Row row) {
        String text = row.text(Column.F);
        Name name = names.get(text);
        if (name == null) {
            if (text == null || text.equalsIgnoreCase("ok")) {
                throw row.bad(Column.F, "expected a function: read, write, cas, …");
            }
            String written = (text.startsWith(":") ? text.substring(1) : text).intern();
            String standard = Functions.standard(written).intern();
            name = new Name(written, standard, Functions.QUERIES.contains(standard));
            names.put(text, name);
        }
        return name;
    }

    private String f(Row row) {
        return name(row).standard;
    }

    private boolean mayHaveFailed(Row row) {
        return outcome(row) == Outcome.FAIL
                || (isOutput(row) && row.word(output).equals("false"));
    }

    /** Whether the row has an output in the column of outcomes. */
    private boolean isOutput(Row row) {
        return output == Column.OUTCOME && OutcomeWords.isStated(row) && !OutcomeWords.isFailure(row.word(output));
    }

    private Outcome outcome(Row row) {
        Outcome outcome = OutcomeWords.of(row.word(Column.OUTCOME));
        if (outcome == null && OutcomeWords.isStated(row)) {
            if (!isOutput(row)) {
                throw unknownOutcome(row);
            }
            if (!to.hasMisfit()) {
                to.misfit(unknownOutcome(row));
            }
        }
        if (outcome == null || isOutput(row)) {
            // An error without an outcome does not say whether the operation took effect.
            return row.error() == null ? Outcome.OK : Outcome.INFO;
        }
        return outcome;
    }

    private static BadInput unknownOutcome(Row row) {
        return row.bad(Column.OUTCOME, "expected ok, fail (definitely no effect) or info (indeterminate)");
    }

    private @Nullable Object key(Row row) {
        if (keys == ReadOptions.Keys.SINGLE) {
            return null;
        }
        return isKeyInValue(row) ? independent(row, f(row)).key() : cell(row, Column.KEY);
    }

    private @Nullable Object value(Row row, Name f) {
        Object value = isKeyInValue(row) ? independent(row, f.standard).value() : cell(row, Column.VALUE);
        Object replacement = f.isQuery ? null : cell(row, Column.NEW);
        if (replacement == null) {
            return value;
        }
        boolean isCasInColumns =
                f.standard.equals(Operation.CAS) && row.header().has(Column.EXPECTED);
        return value == null || isCasInColumns ? replacement : value;
    }

    private boolean isKeyInValue(Row row) {
        return keys == ReadOptions.Keys.INDEPENDENT && !row.header().has(Column.KEY);
    }

    private IndependentValue independent(Row row, String f) {
        return IndependentValue.ofInvocation(f, cell(row, Column.VALUE));
    }

    private @Nullable Object cell(Row row, Column column) {
        Object cell = isCsv ? csvCell(row, column) : row.get(column);
        return isCsv && cell instanceof List<?> ? CsvCells.asCells(cell, levelsOfCells(row, column)) : cell;
    }

    /** How many levels of an array hold values that other rows may have as whole cells. */
    private int levelsOfCells(Row row, Column column) {
        String f = f(row);
        if (keys == ReadOptions.Keys.INDEPENDENT || !Functions.KNOWN.contains(f)) {
            return Integer.MAX_VALUE;
        }
        boolean isPair = f.equals(Operation.CAS) && !row.header().has(Column.EXPECTED);
        boolean isCollection = f.equals("drain") || (f.equals(Operation.READ) && hasInsertions);
        return (isPair || isCollection) && (column == Column.VALUE || column == output) ? 1 : 0;
    }

    private @Nullable Object csvCell(Row row, Column column) {
        if (hasAppends && (column == Column.VALUE || column == Column.EXPECTED || column == output)) {
            // Only a read returns appended text, such as TR and UE. For other functions, that is a boolean.
            if (column == output && !name(row).isQuery && CsvCells.value(row, column) instanceof Boolean answer) {
                return answer;
            }
            return CsvCells.spelled(row, column, hasBrackets);
        }
        return CsvCells.value(row, column);
    }
}
