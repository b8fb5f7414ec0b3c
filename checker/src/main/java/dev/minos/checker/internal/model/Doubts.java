package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Members;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds what a built-in model accepts although it suggests a fault of the store or of the file. */
public final class Doubts {
    private static final Set<String> WRITES = Set.of(Operation.WRITE, Operation.CAS, "append", "add", "enqueue");
    private static final Pattern TOKEN = Pattern.compile("(?i)fenc|token");

    private Doubts() {}

    /** The warnings for a history that passes. */
    public static List<String> of(History history, Model<?> model) {
        Model<?> base = ConfiguredModel.of(model).base();
        Model<?> object = base instanceof InvariantModel<?> invariant ? invariant.object() : base;
        List<String> warnings = new ArrayList<>(IgnoredResults.ofPass(history, model));
        if (!ConfiguredModel.of(model).isBuiltIn()) {
            unseenFailure(history, model, warnings);
        }
        if (writesNoValue(history, object)) {
            warnings.add("no write has a value, so the reads cannot tell the writes apart; check the value field");
        }
        if (object instanceof SetModel
                && (base instanceof SetModel || base.name().equals("set-final"))) {
            duplicates(history, base instanceof InvariantModel, warnings);
        }
        if (object instanceof MutexModel) {
            foreignRelease(history, warnings);
            falling(history, "fencing token", op -> token(history, op), warnings);
        } else if (object instanceof RegisterModel) {
            falling(history, "version", history::version, warnings);
        }
        return warnings;
    }

    /** A cas that fails with a mismatch, or for no stated reason, has usually seen the state. */
    private static void unseenFailure(History history, Model<?> model, List<String> warnings) {
        ModelInput input = new ModelInput(model, history);
        for (int op = 0; op < history.size(); op++) {
            if (history.outcome(op) == Outcome.FAIL
                    && history.f(op).equals(Operation.CAS)
                    && (history.refused(op) || history.error(op) == null)
                    && isWithheld(model, input.get(op))) {
                warnings.add("the model " + model.name() + " does not get failed operations, such as "
                        + name(history, op) + "; override constrains to check what they saw");
                return;
            }
        }
    }

    private static boolean isWithheld(Model<?> model, Operation operation) {
        return operation.outcome() == Outcome.FAIL && !model.constrains(operation);
    }

    private static void foreignRelease(History history, List<String> warnings) {
        // By key and process, the acquire that the process has not tried to release.
        Map<Integer, Map<Integer, Integer>> held = new HashMap<>();
        for (int op = 0; op < history.size(); op++) {
            if (history.outcome(op) == Outcome.FAIL || Responses.isDeclined(history.operation(op))) {
                continue;
            }
            Map<Integer, Integer> holders = held.computeIfAbsent(history.key(op), key -> new HashMap<>());
            if (history.f(op).equals("acquire") && history.outcome(op) == Outcome.OK) {
                holders.put(history.process(op), op);
            } else if (holders.remove(history.process(op)) == null && history.outcome(op) == Outcome.OK) {
                for (int acquire : holders.values()) {
                    if (history.completed(acquire) < history.invoked(op)) {
                        warnings.add("the check ignores who owns a lock, but " + name(history, op)
                                + " succeeded while another process held it, after " + name(history, acquire));
                        return;
                    }
                }
            }
        }
    }

    /** What an acquire returned: a number, or one in a map such as Hazelcast's; negative if there is none. */
    private static long token(History history, int op) {
        Object result = history.values().get(history.result(op));
        result = echoes(history, op) && Long.valueOf(history.process(op)).equals(result) ? null : result;
        for (var entry : (result instanceof Map<?, ?> map ? map : Map.of()).entrySet()) {
            result = TOKEN.matcher(String.valueOf(entry.getKey())).find() ? entry.getValue() : result;
        }
        return !history.f(op).equals("acquire") ? -1 : result instanceof Long token ? token : history.version(op);
    }

    /** Finds a number below that of an earlier operation, or a token that repeats. A delete may reset the numbers. */
    private static void falling(History history, String noun, IntToLongFunction number, List<String> warnings) {
        int[] highest = new int[history.keys().size() + 1];
        Arrays.fill(highest, -1);
        BitSet deleted = new BitSet();
        int delete = history.functions().indexOf(Operation.DELETE);
        for (int op = 0; delete >= 0 && op < history.size(); op++) {
            if (history.function(op) == delete) {
                deleted.set(history.key(op) + 1);
            }
        }
        Queue<Integer> open = new PriorityQueue<>(Comparator.comparingInt(history::completed));
        for (int op = 0; op < history.size(); op++) {
            long now = number.applyAsLong(op);
            boolean isToken = now >= 0 && history.f(op).equals("acquire");
            if ((now <= 0 && !isToken) || history.outcome(op) != Outcome.OK || deleted.get(history.key(op) + 1)) {
                continue;
            }
            open.add(op);
            while (history.completed(open.element()) < history.invoked(op)) {
                int done = open.remove();
                int key = history.key(done) + 1;
                highest[key] = highest[key] < 0 || number.applyAsLong(done) > number.applyAsLong(highest[key])
                        ? done
                        : highest[key];
            }
            int before = highest[history.key(op) + 1];
            long earlier = before < 0 ? 0 : number.applyAsLong(before);
            if (now < earlier || (now == earlier && now > 0 && isToken && !echoes(history, op))) {
                warnings.add("the check ignores " + noun + "s, but " + name(history, op) + " returned " + now
                        + " after " + name(history, before) + " had returned " + earlier);
                return;
            }
        }
    }

    /** A result that repeats the argument may be a token, as in a row, but also the owner or the length of a lease. */
    private static boolean echoes(History history, int op) {
        return history.result(op) != Values.NULL && history.result(op) == history.argument(op);
    }

    private static String name(History history, int op) {
        return Phrases.operation(history.operation(op)) + " (index " + history.index(op) + ")";
    }

    private static boolean writesNoValue(History history, Model<?> object) {
        boolean any = false;
        for (int op = 0; op < history.size() && storesValues(object); op++) {
            for (Object value : written(history, op, object)) {
                if (value != null && !value.equals("")) {
                    return false;
                }
                any = true;
            }
        }
        return any;
    }

    private static boolean storesValues(Model<?> object) {
        return object instanceof RegisterModel
                || object instanceof AppendModel
                || object instanceof SetModel
                || object instanceof QueueModel
                || object instanceof MultiRegisterModel;
    }

    private static List<@Nullable Object> written(History history, int op, Model<?> object) {
        List<@Nullable Object> values = new ArrayList<>();
        if (object instanceof MultiRegisterModel && history.outcome(op) != Outcome.FAIL) {
            values.addAll(MultiRegisterModel.written(history.operation(op)));
        } else if (WRITES.contains(history.f(op))) {
            values.add(history.values().get(history.argument(op)));
        }
        return values;
    }

    /** With {@code lastOnly}, as for the verdict, only the last read of each key counts. */
    private static void duplicates(History history, boolean lastOnly, List<String> warnings) {
        int[] reads = IntStream.range(0, history.size())
                .filter(op -> history.f(op).equals(Operation.READ) && history.outcome(op) == Outcome.OK)
                .toArray();
        int[] last = new int[history.keys().size() + 1];
        for (int read : reads) {
            last[history.key(read) + 1] = Math.max(last[history.key(read) + 1], history.completed(read));
        }
        BitSet seen = new BitSet();
        seen.set(Values.NULL);
        for (int read : reads) {
            if (seen.get(history.result(read)) || (lastOnly && history.completed(read) < last[history.key(read) + 1])) {
                continue;
            }
            seen.set(history.result(read));
            List<?> twice = new Members(history.values().get(history.result(read))).duplicates();
            if (!twice.isEmpty()) {
                warnings.add(name(history, read) + " holds " + Phrases.shortened(Phrases.value(twice.get(0)))
                        + " more than once; the check ignores duplicates, but a set has none");
                return;
            }
        }
    }
}
