package dev.minos.history.internal.format;

import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.HistoryDraft;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the readers and writers know about the functions of a register. */
public final class Functions {
    /** The functions of the built-in models. */
    static final Set<String> KNOWN = Set.of(
            "read write delete cas append add inc dec enqueue dequeue drain acquire release generate txn transfer"
                    .split(" ", -1));

    private Functions() {}

    static boolean isKnown(String name) {
        return KNOWN.contains(standard(name));
    }

    /** The name by which the built-in models know a function. */
    static String standard(String name) {
        String f = name.toLowerCase(Locale.ROOT).substring(name.startsWith(":") ? 1 : 0);
        return switch (f) {
            case "get" -> Operation.READ;
            case "put", "set" -> Operation.WRITE;
            case "del" -> Operation.DELETE;
            default -> f;
        };
    }

    /** Gives every operation its standard name, and the values that a reader gives an operation of that name. */
    public static void standardize(HistoryDraft to, String file) throws HistoryFormatException {
        List<String> names = to.functions.all();
        short[] ids = new short[names.size()];
        boolean renames = false;
        for (int f = 0; f < ids.length; f++) {
            ids[f] = to.functions.id(standard(names.get(f)));
            renames |= ids[f] != f;
        }
        if (!renames) {
            return;
        }
        for (int row = 0; row < to.size(); row++) {
            short f = to.columns.f.get(row);
            if (ids[f] != f) {
                to.columns.f.set(row, ids[f]);
                try {
                    reread(to, row, names.get(f));
                } catch (IllegalArgumentException e) {
                    long line = to.columns.invoked.get(row) + (long) to.columns.invokedLineShift.get(row);
                    throw to.columns.sources.refusal(file, line, String.valueOf(e.getMessage()));
                }
            }
        }
        WriteResults.settle(to);
    }

    private static void reread(HistoryDraft to, int row, String name) {
        Columns columns = to.columns;
        String f = standard(name);
        Object argument = to.values.get(columns.argument.get(row));
        if (columns.key.get(row) == History.NONE && argument != null) {
            if (!f.equals(Operation.CAS)
                    && argument instanceof List<?> steps
                    && steps.stream().anyMatch(List.class::isInstance)) {
                return; // A transaction may have any name, and keeps its values.
            }
            IndependentValue.refuse(f, argument);
            if (name.equalsIgnoreCase("get")) {
                throw new IllegalArgumentException("a get has a value and no key; if that is its key, name it \"key\"");
            }
        }
        if (f.equals(Operation.CAS)) {
            if (!(argument instanceof List<?> pair) || pair.size() != 2) {
                throw new IllegalArgumentException("expected the value of a cas to be [expected, new]");
            }
            columns.expected.set(row, to.values.intern(pair.get(0)));
            columns.argument.set(row, to.values.intern(pair.get(1)));
            answerCas(to, row, to.values.get(columns.result.get(row)));
        }
    }

    /** Sets the result of a completed cas; false makes it a mismatch. */
    static void answerCas(HistoryDraft to, int row, @Nullable Object result) {
        boolean refused = Boolean.FALSE.equals(result);
        to.columns.result.set(row, refused ? Values.NULL : to.result(row, result));
        if (refused) {
            to.columns.outcome.set(row, (short) Outcome.FAIL.ordinal());
            to.columns.error.set(row, HistoryDraft.MISMATCH);
        }
    }

    /** Whether an event is one that only clients have: the invocation or success of a register operation. */
    static boolean isOfClient(String name, String type) {
        String f = standard(name);
        boolean known = f.equals(Operation.READ) || f.equals(Operation.DELETE) || repeatsArgument(f);
        return known && (type.equals("invoke") || type.equals("ok"));
    }

    /** The operations whose completion is written with the result. The others repeat the argument, as in Jepsen. */
    public static IntPredicate writtenWithResult(History history) {
        boolean writesReturn = IntStream.range(0, history.size())
                .anyMatch(
                        op -> history.result(op) != Values.NULL && history.f(op).equals(Operation.WRITE));
        return op -> history.outcome(op) == Outcome.OK
                && switch (history.f(op)) {
                    case Operation.WRITE -> writesReturn;
                    case Operation.CAS -> history.result(op) != Values.NULL;
                    default -> true;
                };
    }

    /** Whether a completion without a result repeats what its invocation said. */
    public static boolean repeatsArgument(String f) {
        return f.equals(Operation.WRITE) || f.equals(Operation.CAS);
    }
}
