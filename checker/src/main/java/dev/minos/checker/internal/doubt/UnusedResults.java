package dev.minos.checker.internal.doubt;

import dev.minos.checker.Validity;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.checker.internal.model.MutexModel;
import dev.minos.checker.internal.model.RegisterModel;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.model.ReturningRegister;
import dev.minos.checker.internal.model.SetModel;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.format.FieldRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Examines the results of updates that a built-in model does not use. Their meaning cannot be guessed: 0 may be a previous
 * value, a refusal or the code for success. So a pass stands only if they are all right as previous values or as versions,
 * and a violation only if no result explains it as a refusal.
 */
final class UnusedResults {
    /** More different results than this are no status codes. */
    private static final int MOST_CODES = 8;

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

    private final Question question;
    private final History history;
    private final ConfiguredModel<?> model;

    /** The operations with such a result, by their function and that result. */
    private final Map<List<Integer>, List<Integer>> groups = new LinkedHashMap<>();

    private UnusedResults(Question question, ConfiguredModel<?> model) {
        this.question = question;
        this.history = question.history;
        this.model = model;
        List<String> functions = history.functions();
        boolean[] isUpdate = new boolean[functions.size()];
        for (int f = 0; f < isUpdate.length; f++) {
            isUpdate[f] = UPDATES.contains(functions.get(f));
        }
        // By function, the latest result that is used. Acknowledgements are mostly all the same.
        int[] used = new int[isUpdate.length];
        Map<Integer, Boolean> echoing = new HashMap<>();
        for (int op = 0, size = history.size(); op < size; op++) {
            int f = history.function(op);
            if (!isUpdate[f]
                    || history.result(op) == used[f]
                    || history.result(op) == Values.NULL
                    || (isEcho(op) && echoing.computeIfAbsent(f, this::alwaysEchoes))) {
                continue;
            }
            if (isUnused(history.operation(op))) {
                groups.computeIfAbsent(List.of(f, history.result(op)), group -> new ArrayList<>())
                        .add(op);
            } else {
                used[f] = history.result(op);
            }
        }
    }

    static @Nullable String unexplained(Question question) {
        ConfiguredModel<?> model = question.model();
        return model == null || !model.isBuiltIn() || model.engines().usesEveryResult()
                ? null
                : new UnusedResults(question, model).unexplained();
    }

    static @Nullable String refusals(Question question) {
        ConfiguredModel<?> model = question.model();
        return model == null || !model.isBuiltIn() || model.engines().usesEveryResult()
                ? null
                : new UnusedResults(question, model).refusals();
    }

    private @Nullable String unexplained() {
        List<Operation> samples = groups.values().stream()
                .map(group -> history.operation(group.get(0)))
                .filter(update -> !isToken(update.result()))
                .toList();
        if (samples.isEmpty() || areVersions()) {
            return null;
        }
        String asPrevious = "";
        if (model.base() instanceof RegisterModel register && question.guarantee == Doubts.Guarantee.LINEARIZABILITY) {
            Set<String> returning = samples.stream().map(Operation::f).collect(Collectors.toSet());
            boolean hasFlags =
                    samples.stream().anyMatch(op -> op.f().equals(Operation.DELETE) && op.result() instanceof Boolean);
            Validity validity = question.check(new ConfiguredModel<>(
                    new ReturningRegister(register, returning, hasFlags), model.values(), model.nilRead(), true));
            if (validity == Validity.VALID) {
                return null;
            }
            asPrevious = ". If such results tell what the key held before, the history " + Question.words(validity);
        }
        for (List<Integer> group : groups.size() <= MOST_CODES ? groups.values() : List.<List<Integer>>of()) {
            Operation update = history.operation(group.get(0));
            String word = FieldRule.text(update.result());
            if (word.matches("4\\d\\d")) {
                return ignored(update) + ". If that is a refusal, record it as a failure" + option(group);
            }
        }
        return ignored(samples.get(0)) + asPrevious + "; to check such results in another way, use --model CLASS"
                + " (docs/guides/write-a-model.md)";
    }

    /** Whether they are many positive numbers, and none is below an earlier one. */
    private boolean areVersions() {
        Map<Integer, Long> versions = new HashMap<>();
        for (List<Integer> group : groups.values()) {
            if (!(history.values().get(history.result(group.get(0))) instanceof Long version) || version <= 0) {
                return false;
            }
            group.forEach(op -> versions.put(op, version));
        }
        // Previous values start with nil, and a number that one key repeats is no version.
        IntPredicate lacksOne = op ->
                history.outcome(op) == Outcome.OK && history.f(op).equals(Operation.WRITE) && !versions.containsKey(op);
        return groups.size() > MOST_CODES
                && model.base() instanceof RegisterModel
                && IntStream.range(0, history.size()).noneMatch(lacksOne)
                && groups.values().stream()
                        .allMatch(group ->
                                group.stream().map(history::key).distinct().count() == group.size())
                && UnusedEvidence.falling(history, "version", op -> versions.getOrDefault(op, -1L)) == null;
    }

    private @Nullable String refusals() {
        BitSet written = new BitSet();
        IntStream.range(0, groups.isEmpty() ? 0 : history.size()).forEach(op -> written.set(history.argument(op)));
        List<List<Integer>> codes = groups.values().stream()
                .filter(group -> mayBeCode(group, written))
                .toList();
        List<List<Integer>> suspects = new ArrayList<>(codes.size() <= MOST_CODES ? codes : List.of());
        // A cas that returns the value that it found has failed unless that is the expected one.
        suspects.add(groups.values().stream()
                .flatMap(List::stream)
                .filter(op -> history.f(op).equals(Operation.CAS) && history.result(op) != history.expected(op))
                .toList());
        // Refusals may have several codes, and successes one.
        for (List<Integer> success :
                codes.size() > 2 && codes.size() <= MOST_CODES ? codes : List.<List<Integer>>of()) {
            suspects.add(codes.stream()
                    .filter(code -> !code.equals(success))
                    .flatMap(List::stream)
                    .toList());
        }
        for (List<Integer> suspect : suspects) {
            Set<Integer> refused = Set.copyOf(suspect);
            if (!refused.isEmpty()
                    && question.check(history.select(op -> !refused.contains(op)))
                                    .validity()
                            == Validity.VALID) {
                return ignored(history.operation(suspect.get(0)))
                        + ". If that is a refusal, the history is valid; record it as a failure" + option(suspect);
            }
        }
        return null;
    }

    /** A rule tests a field of every record, so it is offered only if it matches no other operation that it would change. */
    private String option(List<Integer> refused) {
        Origin.File file = history.origin().file();
        boolean onlyCas = refused.stream().allMatch(op -> history.f(op).equals(Operation.CAS));
        Set<Integer> results = refused.stream().map(history::result).collect(Collectors.toCollection(TreeSet::new));
        long matched = IntStream.range(0, history.size())
                .filter(op -> !onlyCas || history.f(op).equals(Operation.CAS))
                .filter(op -> results.contains(history.result(op)) || results.contains(history.argument(op)))
                .count();
        List<String> words = results.stream()
                .map(result -> FieldRule.text(history.values().get(result)))
                .toList();
        if (file == null
                || matched != refused.size()
                || words.size() > MOST_CODES
                || words.stream().anyMatch(word -> word.equals("false") || !FieldRule.isPrintable(word))) {
            return "";
        }
        try {
            String rule = (onlyCas ? Operation.MISMATCH : "fail") + "=" + file.resultField() + ":";
            return ", or use "
                    + FieldRule.option(words.stream().map(word -> rule + word).toList());
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** Not a previous value, and not a fencing token. */
    private boolean mayBeCode(List<Integer> group, BitSet written) {
        int op = group.get(0);
        Object result = history.values().get(history.result(op));
        if (isToken(result)) {
            return (result instanceof Long number && number <= 0)
                    || group.stream().map(history::key).distinct().count() < group.size();
        }
        boolean replaces =
                history.f(op).equals(Operation.WRITE) || history.f(op).equals(Operation.DELETE);
        return !replaces
                || !(written.get(history.result(op))
                        || (history.f(op).equals(Operation.DELETE) && result instanceof Boolean));
    }

    /** {@link UnusedEvidence} examines fencing tokens. */
    private boolean isToken(@Nullable Object result) {
        return model.base() instanceof MutexModel && (result instanceof Long || result instanceof Map);
    }

    /** Jepsen's completions repeat the argument, which for a cas is a pair and has been dropped. */
    private boolean isEcho(int op) {
        return history.result(op) == history.argument(op)
                && history.expected(op) == History.NONE
                && !(history.f(op).equals(Operation.DELETE)
                        && history.values().get(history.result(op)) instanceof Boolean);
    }

    /** False if some completion is empty instead: then a result that equals the argument may be a previous value. */
    private boolean alwaysEchoes(int f) {
        return IntStream.range(0, history.size())
                .filter(op -> history.function(op) == f && history.outcome(op) == Outcome.OK && !isEcho(op))
                .mapToObj(op -> history.values().get(history.result(op)))
                .noneMatch(result -> result == null || Objects.equals(result, ""));
    }

    private boolean isUnused(Operation update) {
        if (update.result() instanceof Boolean done) {
            return switch (update.f()) {
                case Operation.DELETE -> true; // It may say whether the key existed.
                case "enqueue", "acquire", "release" -> false;
                default -> !done && !(model.base() instanceof SetModel);
            };
        }
        return !CounterModel.namesRequest(update) && !Responses.isAcknowledgement(update.result());
    }

    private String ignored(Operation update) {
        return "the model " + model.name() + " ignores the result of each " + update.f() + " and takes it as done, but "
                + Phrases.operation(update) + " (index " + update.index() + ") returned "
                + Phrases.shortened(Phrases.value(update.result()));
    }
}
