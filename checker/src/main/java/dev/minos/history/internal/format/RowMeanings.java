package dev.minos.history.internal.format;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.HistoryDraft.Trait;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.IndependentValue;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.rows.RowFiles;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.text.BadInput;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the cells of a row mean: its function, key, argument, outcome and result. An instance serves one thread
 * and one table.
 */
final class RowMeanings {
    /** The functions that always take an argument, so their only value is no result. */
    private static final Set<String> INSERTIONS = Set.of("append", "add", "enqueue");

    private static final Pattern TOKEN = Pattern.compile("(?i)token|" + JepsenEvents.FENCE + ".*");
    private static final Pattern WHOLE = Pattern.compile("\\d{1,18}");

    /** A function as it is written, and its standard name, by which the cells of a row are told apart. */
    private record Name(String written, String standard, boolean isQuery) {}

    private final Map<@Nullable String, Name> names = new HashMap<>();
    private final Map<Object, String> spellings = new HashMap<>();
    private final HistoryDraft to;
    private final Columns columns;
    private final Field marks;
    private final boolean isCsv;
    private final CsvCells csv;
    private final ReadOptions.Keys keys;

    /** The column of outputs; that of outcomes if it is named "result" and holds outputs. */
    private final Column output;

    private final boolean hasOutputs;
    /**
     * These flags say whether the table is a CSV table of appended texts, and whether one of them starts with a
     * bracket.
     */
    private final boolean hasAppends;

    private final boolean hasBrackets;
    private final boolean hasInsertions;
    /**
     * True if an output {@code [key x]} means x. It need not if such a list was written, or if collections are read
     * bare.
     */
    private final boolean outputsRepeatKeys;

    /**
     * Prepares the interpretation of a table. {@code alike} has one row of each group that agrees in all but its
     * process, key and times.
     */
    RowMeanings(RowFiles files, List<Row> alike, ReadOptions.Keys keys, HistoryDraft to) {
        this.keys = keys;
        this.to = to;
        columns = to.columns;
        marks = files.rows().table().marks;
        isCsv = files.rows().isCsv();
        csv = new CsvCells(files.rows().table().cells());
        hasAppends = isCsv && keys != ReadOptions.Keys.INDEPENDENT && files.hasAppends();
        hasBrackets = hasAppends && alike.stream().anyMatch(RowMeanings::addsBracket);
        hasInsertions = isCsv && files.kinds().stream().anyMatch(row -> INSERTIONS.contains(row.word(Column.F)));
        output = OutcomeWords.areOutputs(files.kinds()) ? Column.OUTCOME : Column.RESULT;
        hasOutputs = files.rows().has(output);
        outputsRepeatKeys = keys == ReadOptions.Keys.INDEPENDENT
                && ofClients(alike).allMatch(row -> isKeyInValue(row) && !writesItsKey(row))
                && (ofClients(alike).allMatch(row -> Functions.ON_ONE_KEY.contains(f(row)))
                        || ofClients(alike).noneMatch(this::hasBareOutput));
        if (hasOutputs) {
            to.traits.add(Trait.OUTPUTS);
        }
        if (output == Column.OUTCOME) {
            to.traits.add(Trait.RESULT_COLUMN);
        }
    }

    /** Returns whether the meaning of a row may depend on this column, which was not recognized. */
    static boolean isVersion(String name) {
        return name.equalsIgnoreCase("version") || TOKEN.matcher(name).matches();
    }

    private static Stream<Row> ofClients(List<Row> rows) {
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

    /** Fills in the invocation of the latest operation. */
    void invoke(int op, Row row) {
        Name f = name(row);
        Object key = key(row);
        Object value = value(row, f);
        columns.hasIgnoredFields |= !row.header().ignored().isEmpty() || value instanceof Map;
        if (isCsv && !f.isQuery && value instanceof Boolean && row.get(Column.VALUE) instanceof String text) {
            noteSpelling(value, text.strip());
        }
        boolean isCas = f.standard.equals(Operation.CAS);
        List<?> pair = null;
        if (row.header().has(Column.EXPECTED) && Functions.standard(f.standard).equals(Operation.CAS)) {
            pair = Arrays.asList(cell(row, Column.EXPECTED), value);
        } else if (isCas
                && (isCsv && value instanceof String text ? CsvCells.elements(text) : value) instanceof List<?> both
                && both.size() == 2) {
            pair = both;
        }
        columns.f.set(op, to.functions.id(f.written));
        columns.key.set(op, key == null ? History.NONE : to.keys.intern(key));
        columns.argument.set(
                op, to.values.intern(pair != null ? pair.get(1) : !hasOutputs && f.isQuery ? null : value));
        if (pair != null) {
            columns.expected.set(op, to.values.intern(pair.get(0)));
        } else if (!isCas) {
            to.expecting(cell(row, Column.EXPECTED));
        }
        columns.mode.set(op, to.modes.id(row.text(Column.MODE)));
        columns.node.set(op, to.nodes.id(row.text(Column.NODE)));
    }

    /**
     * Notes how an update spells its value. An exporting program spells a value in one way, so two spellings among the
     * updates may be two values.
     */
    private void noteSpelling(Object value, String text) {
        String first = spellings.computeIfAbsent(value, unused -> text);
        if (first.equalsIgnoreCase(text) && !first.equals(text) && to.unexplained.isEmpty()) {
            to.unexplained.add("both '" + first + "' and '" + text + "' are written, which CSV takes for one value;"
                    + " if they are two, record the history as JSON");
        }
    }

    /** Fills in the response of an operation. */
    void complete(int op, Row row, boolean hasEnd) {
        Outcome stated = outcome(row);
        Outcome outcome = stated == Outcome.OK && !hasEnd ? Outcome.INFO : stated;
        columns.outcome.set(op, (short) outcome.ordinal());
        columns.ground.set(op, (short) ground(row).ordinal());
        if (outcome == Outcome.OK) {
            Object result = result(row);
            columns.version.set(op, result == null && name(row).isQuery ? -1 : version(row));
            columns.result.set(op, to.result(op, result));
            return;
        }
        String error = row.word(Column.OUTCOME).equals(Operation.MISMATCH) ? Operation.MISMATCH : row.error();
        columns.error.set(op, error == null ? History.NONE : to.errors.intern(error));
        if (outcome == Outcome.FAIL) {
            columns.hasIgnoredFields |= row.word(Column.OUTCOME).equals("false");
            Object actual = cell(row, Column.ACTUAL);
            columns.actual.set(op, actual == null ? History.NONE : to.values.intern(actual));
        } else if (isOutput(row)) {
            // To the built-in models, the output may still say whether the operation succeeded.
            columns.result.set(op, to.values.intern(cell(row, output)));
        }
    }

    /** Fills in what is known of an operation that stays open. */
    void leaveOpen(int op, Row row) {
        String error = row.error();
        columns.error.set(op, error == null ? History.NONE : to.errors.intern(error));
        columns.ground.set(op, (short) ground(row).ordinal());
    }

    private Ground ground(Row row) {
        Ground marked = Ground.of(marks.code(row.record()));
        if (marked == Ground.RULED || marked == Ground.ABSENT || marked == Ground.ASSUMED) {
            return marked;
        } else if (!OutcomeWords.isStated(row) || isOutput(row)) {
            return Ground.ASSUMED;
        }
        return row.word(Column.OUTCOME).equals("false") ? Ground.FLAG : Ground.STATED;
    }

    /**
     * Returns the store's version, or the fencing token of an acquire, under the names that events have, or -1 if there
     * is none.
     */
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
        IndependentValue pair = hasOutputs && outputsRepeatKeys ? withItsKey(row, result) : null;
        if (pair != null) {
            result = pair.value();
            if (f.isQuery) {
                to.traits.add(Trait.EMPTY_READS);
            }
        }
        boolean readsEmptyText = f.isQuery && "".equals(result == null ? value(row, f) : result);
        columns.hasIgnoredFields |= result instanceof Map || readsEmptyText;
        return result;
    }

    /**
     * Returns whether the one value of a table without outputs may be a result. A putIfAbsent may really return
     * nothing.
     */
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
            String standard = Functions.spelled(written).intern();
            name = new Name(written, standard, Functions.QUERIES.contains(standard));
            names.put(text, name);
        }
        return name;
    }

    private String f(Row row) {
        return name(row).standard;
    }

    boolean mayHaveFailed(Row row) {
        return outcome(row) == Outcome.FAIL
                || (isOutput(row) && row.word(output).equals("false"));
    }

    /** Returns whether the row has an output in the column of outcomes. */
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
        boolean isCasInColumns = Functions.standard(f.standard).equals(Operation.CAS)
                && row.header().has(Column.EXPECTED);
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

    /** Returns how many levels of an array hold values that other rows may have as whole cells. */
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
            if (column == output && !name(row).isQuery && csv.value(row, column) instanceof Boolean answer) {
                return answer;
            }
            return csv.spelled(row, column, hasBrackets);
        }
        return csv.value(row, column);
    }
}
