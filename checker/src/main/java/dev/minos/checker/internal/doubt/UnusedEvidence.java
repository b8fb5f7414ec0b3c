package dev.minos.checker.internal.doubt;

import dev.minos.checker.Model;
import dev.minos.checker.internal.ModelEngines;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.checker.internal.model.MutexModel;
import dev.minos.checker.internal.model.RegisterModel;
import dev.minos.checker.internal.model.Responses;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds what speaks against a verdict but is beyond the built-in models: owners, tokens, versions and unprinted contents. */
final class UnusedEvidence {
    private static final Pattern TOKEN = Pattern.compile("(?i)fenc|token");
    private static final String OWN_MODEL = "; to check that, use --model CLASS (docs/guides/write-a-model.md)";

    /** Tokens fall in fewer than one of so many results. */
    private static final int FEW = 8;

    private UnusedEvidence() {}

    /** Clojure prints an array as {@code #object["[B" 0x712ca57b "[B@712ca57b"]}. */
    static @Nullable String identities(Question question) {
        History history = question.history;
        Set<Integer> shown = question.result.anomalies().stream()
                .flatMap(anomaly -> anomaly.operations().stream())
                .collect(Collectors.toSet());
        Set<Integer> comparing = IntStream.range(0, history.size())
                .filter(op -> shown.contains(history.index(op)))
                .mapToObj(history::operation)
                .filter(op -> Arrays.asList(op.result(), op.expected(), op.actual())
                        .toString()
                        .contains("#object"))
                .map(Operation::index)
                .collect(Collectors.toSet());
        return question.result.anomalies().stream().anyMatch(one -> Collections.disjoint(one.operations(), comparing))
                ? null
                : "values such as byte arrays are printed by their identity, so equal contents look different; record"
                        + " them as strings or vectors";
    }

    /** The file states that a cas saw another value, but a model of the user's own does not get it. */
    static @Nullable String withheldMismatch(Question question) {
        History history = question.history;
        Model<?> model = question.options.model();
        for (int op = 0; question.hasOwnModel() && op < history.size(); op++) {
            Operation given = history.refused(op) ? new ModelInput(model, history).get(op) : null;
            if (given != null && given.outcome() == Outcome.FAIL && !model.constrains(given)) {
                return "the model " + model.name() + " does not get failed operations, such as "
                        + question.facts.name(op) + "; override constrains to check what they saw";
            }
        }
        return null;
    }

    static @Nullable String duplicates(Question question) {
        ConfiguredModel<?> model = question.model();
        List<String> found = model == null ? List.of() : ModelEngines.of(model).warnings(question.history);
        return found.isEmpty() ? null : found.get(0);
    }

    static @Nullable String fallingNumbers(Question question) {
        History history = question.history;
        boolean isLock = question.isOf(MutexModel.class);
        IntToLongFunction number = isLock ? op -> token(history, op) : history::version;
        List<int[]> falls = isLock || question.isOf(RegisterModel.class) ? falls(history, number) : List.of();
        if (falls.isEmpty() || (isLock && areNoTokens(history, falls.size()))) {
            return null;
        }
        int[] fall = falls.get(0);
        return question.facts.name(fall[1]) + " returned the " + (isLock ? "fencing token " : "version ")
                + number.applyAsLong(fall[1]) + " after " + question.facts.name(fall[0]) + " had returned "
                + number.applyAsLong(fall[0]) + OWN_MODEL;
    }

    /** A constant result is an acknowledgement, and many that neither repeat nor mostly rise are identifiers. */
    private static boolean areNoTokens(History history, int falls) {
        long[] results = IntStream.range(0, history.size())
                .filter(op -> history.values().get(history.result(op)) instanceof Long && token(history, op) >= 0)
                .mapToLong(op -> token(history, op))
                .toArray();
        long distinct = Arrays.stream(results).distinct().count();
        if (distinct < results.length) {
            return distinct == 1;
        }
        return distinct >= FEW && (long) FEW * falls > distinct;
    }

    static @Nullable String foreignRelease(Question question) {
        History history = question.history;
        if (!question.isOf(MutexModel.class) || !history.origin().hasProcesses()) {
            return null;
        }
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
                        return question.facts.name(op) + " succeeded while another process held the lock, after "
                                + question.facts.name(acquire) + OWN_MODEL;
                    }
                }
            }
        }
        return null;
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

    /** The pairs of operations whose numbers fall, or whose tokens repeat. A delete may reset the numbers. */
    private static List<int[]> falls(History history, IntToLongFunction number) {
        List<int[]> falls = new ArrayList<>();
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
            boolean hasNumber = now > 0 || isToken;
            if (!hasNumber || history.outcome(op) != Outcome.OK || deleted.get(history.key(op) + 1)) {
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
            boolean mustRise = isToken && now > 0 && !echoes(history, op);
            if (now < earlier || (now == earlier && mustRise)) {
                falls.add(new int[] {before, op});
            }
        }
        return falls;
    }

    /** A result that repeats the argument may be a token, as in a row, but also the owner or the length of a lease. */
    private static boolean echoes(History history, int op) {
        return history.result(op) != Values.NULL && history.result(op) == history.argument(op);
    }
}
