package dev.minos.checker.internal.model;

import dev.minos.checker.Model;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the results of updates that a built-in model does not use. Their meaning cannot be guessed: 0 may be a previous
 * value, a refusal or the code for success.
 */
public final class IgnoredResults {
    private static final Set<String> UPDATES = Set.of(
            Operation.WRITE,
            Operation.DELETE,
            Operation.CAS,
            "add",
            "broadcast",
            "inc",
            "dec",
            "enqueue",
            "acquire",
            "release");
    private static final Set<String> ACKNOWLEDGEMENTS = Set.of("", "ok", ":ok");

    private IgnoredResults() {}

    /** For a history that is violated: one warning for each function that has such a result. */
    public static List<String> warnings(History history, Model<?> model) {
        boolean isMutex = ConfiguredModel.of(model).base() instanceof MutexModel;
        List<String> warnings = ofPass(history, model);
        int code = isMutex && warnings.isEmpty() ? firstCode(history) : -1;
        return code < 0 ? warnings : List.of(warning(history.operation(code), model));
    }

    /** The first operation on a lock with a number or a map that is no fencing token, as 0 or a repeated one; -1 if none. */
    private static int firstCode(History history) {
        Set<List<Integer>> tokens = new HashSet<>();
        int repeated = -1;
        for (int op = 0; op < history.size(); op++) {
            Object result = history.values().get(history.result(op));
            if (isEcho(history, op) || !isToken(result)) {
                continue;
            }
            if (result instanceof Long number && number <= 0) {
                return op;
            }
            boolean isNew = tokens.add(List.of(history.key(op), history.function(op), history.result(op)));
            repeated = repeated < 0 && !isNew ? op : repeated;
        }
        return repeated;
    }

    private static boolean isToken(@Nullable Object result) {
        return result instanceof Long || result instanceof Map;
    }

    /** The same for a history that passes, where {@link Doubts} examines the fencing tokens. */
    static List<String> ofPass(History history, Model<?> model) {
        ConfiguredModel<?> configured = ConfiguredModel.of(model);
        if (!configured.isBuiltIn()) {
            return new ModelInput(model, history).warnings();
        }
        boolean[] sought = new boolean[history.functions().size()];
        for (int f = 0; f < sought.length; f++) {
            sought[f] = UPDATES.contains(history.functions().get(f));
        }
        List<String> warnings = new ArrayList<>();
        // By function, the latest result that was examined. Acknowledgements are mostly all the same.
        int[] examined = new int[sought.length];
        Map<Integer, Boolean> echoing = new HashMap<>();
        Function<Integer, Boolean> echoes = f -> alwaysEchoes(history, f);
        for (int op = 0, size = history.size(); op < size; op++) {
            int f = history.function(op);
            if (!sought[f] || history.result(op) == examined[f] || history.result(op) == Values.NULL) {
                continue;
            }
            if (isEcho(history, op) && echoing.computeIfAbsent(f, echoes)) {
                continue;
            }
            examined[f] = history.result(op);
            if (isIgnored(history.operation(op), configured.base())) {
                sought[f] = false;
                warnings.add(warning(history.operation(op), model));
            }
        }
        return warnings;
    }

    /** Jepsen's completions repeat the argument, which for a cas is a pair and has been dropped. */
    private static boolean isEcho(History history, int op) {
        return history.result(op) == history.argument(op) && history.expected(op) == History.NONE;
    }

    /** False if some completion is empty instead: then a result that equals the argument may be a previous value. */
    private static boolean alwaysEchoes(History history, int f) {
        return IntStream.range(0, history.size())
                .filter(op -> history.function(op) == f && history.outcome(op) == Outcome.OK && !isEcho(history, op))
                .mapToObj(op -> history.values().get(history.result(op)))
                .noneMatch(result -> result == null || result.equals(""));
    }

    private static boolean isIgnored(Operation update, Model<?> model) {
        Object result = update.result();
        if (result instanceof Boolean done) {
            return switch (update.f()) {
                case Operation.DELETE -> true; // It may say whether the key existed.
                case "enqueue", "acquire", "release" -> false;
                default -> !done && !(model instanceof SetModel);
            };
        }
        boolean isToken = model instanceof MutexModel && isToken(result);
        return !isToken && !CounterModel.namesRequest(update) && !isAcknowledgement(result);
    }

    /** Whether a result says no more than the outcome ok. */
    public static boolean isAcknowledgement(@Nullable Object result) {
        return Boolean.TRUE.equals(result)
                || ACKNOWLEDGEMENTS.contains(String.valueOf(result).toLowerCase(Locale.ROOT));
    }

    private static String warning(Operation update, Model<?> model) {
        return "the model " + model.name() + " ignores the result of each " + update.f() + " and takes it as done, but "
                + Phrases.operation(update) + " (index " + update.index() + ") returned "
                + Phrases.shortened(Phrases.value(update.result()))
                + (Objects.equals(update.result(), update.argument())
                                && !update.f().equals(Operation.CAS)
                        ? ", while others do not repeat their argument; "
                        : ", which differs from the value of its invocation; ")
                + (update.f().equals(Operation.CAS)
                        ? "record a cas that changed nothing with the result false"
                        : update.f().equals("acquire")
                                ? "record an attempt that did not get the lock with the result false"
                                : "to check such results, use --model CLASS (docs/guides/write-a-model.md)");
    }
}
