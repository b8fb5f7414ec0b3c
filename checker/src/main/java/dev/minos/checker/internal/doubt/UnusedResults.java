package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Model;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.model.RegisterModel;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.model.ReturningCounter;
import dev.minos.checker.internal.model.ReturningRegister;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.UsualNames;
import dev.minos.history.internal.format.FieldRule;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Examines the results of updates that a built-in model does not use. */
final class UnusedResults {
    private static final Set<String> UPDATES =
            Set.of("write delete cas add broadcast inc dec enqueue acquire release".split(" ", -1));

    private static final Set<String> USING_FLAGS = Set.of("add", "enqueue", "acquire", "release");

    /** A text without digits, which a numbered value is not. */
    private static final Pattern WORD = Pattern.compile("\\D{2,}");

    private UnusedResults() {}

    /** Returns the successful operations of each function that updates, and has a result which the model does not use. */
    static BitSet findUpdates(Question question) {
        History history = question.history;
        if (question.model() == null || question.hasOwnModel() || question.isOf(ReturningCounter.class)) {
            return new BitSet();
        }
        BitSet candidates = new BitSet();
        IntStream.range(0, history.functions().size())
                .filter(f -> UPDATES.contains(history.functions().get(f)))
                .forEach(candidates::set);
        BitSet functions = new BitSet();
        // The array holds, by function, the latest result that is used. Acknowledgements are mostly all the same.
        int[] used = new int[history.functions().size()];
        for (int op = 0, size = history.size(); op < size; op++) {
            int f = history.function(op);
            int result = history.result(op);
            if (result == used[f] || result == Values.NULL || !candidates.get(f)) {
                continue;
            } else if (isUnused(history, op)) {
                candidates.clear(f);
                functions.set(f);
            } else if (result != history.argument(op)) {
                used[f] = result;
            }
        }
        return functions.isEmpty()
                ? functions
                : question.facts.where(op -> functions.get(history.function(op)) && history.outcome(op) == Outcome.OK);
    }

    /** Jepsen's completions repeat the argument. The models use the flags of locks, queues and sets. */
    private static boolean isUnused(History history, int op) {
        if (history.result(op) == Values.NULL || history.result(op) == history.argument(op)) {
            return false;
        }
        Object result = history.values().get(history.result(op));
        if (result instanceof Boolean done) {
            return done ? history.f(op).equals(Operation.DELETE) : !USING_FLAGS.contains(history.f(op));
        }
        return !Responses.isAcknowledgement(result) && !(result instanceof Map);
    }

    /** Returns the results as words. A result that tells the previous state has none, unless a cas expected another. */
    static FieldWords words(Question question) {
        History history = question.history;
        return new FieldWords("output", false, op -> {
            String text = FieldRule.text(question.facts.result(op));
            return switch (question.facts.role(op)) {
                case QUERY -> text;
                case CAS -> history.result(op) == history.expected(op) ? "" : text;
                case DELETE ->
                    text.matches("true|false|0|1") || question.facts.isWritten(history.result(op)) ? "" : text;
                case WRITE -> isUnused(history, op) && !isPreviousValue(question, op) ? text : "";
            };
        });
    }

    /** Returns whether a cas returned a written value other than the one that it expected. */
    static boolean foundAnotherValue(Question question, int op) {
        History history = question.history;
        return history.expected(op) != History.NONE
                && history.result(op) != history.expected(op)
                && isUnused(history, op)
                && isPreviousValue(question, op);
    }

    private static boolean isPreviousValue(Question question, int op) {
        return question.facts.isWritten(question.history.result(op))
                && !FieldRule.text(question.facts.result(op)).matches("[01]");
    }

    /** Returns whether a query returned a word that nothing wrote, and that may stand for an error or an absent key. */
    static boolean isWordInPlaceOfData(Question question, int op) {
        History history = question.history;
        if (!question.facts.isAnsweredQuery(op)
                || history.ground(op).isRuled()
                || question.facts.isWritten(history.result(op))) {
            return false;
        }
        Object result = question.facts.result(op);
        ConfiguredModel<?> model = question.model();
        if (result == null
                || question.hasOwnModel()
                || (model != null && model.values().all().contains(result))) {
            return false;
        }
        String text = FieldRule.text(result);
        boolean isText = result instanceof String || result instanceof EdnText;
        if (isText && UsualNames.meaning("", text) != null) {
            return true;
        } else if (!question.isOf(RegisterModel.class) && !question.isOf(QueueModel.class)) {
            return false;
        }
        // Events that state their outcomes mean their values, as they do for Knossos.
        boolean isAssumed = history.ground(op) == Ground.ASSUMED;
        if (isZero(text)) {
            return isAssumed || history.origin().isOfRows();
        }
        return isAssumed && isText && WORD.matcher(text).matches();
    }

    /** Returns whether a result is what Go or C++ returns for an absent key. */
    static boolean isZero(String result) {
        return result.isEmpty() || result.equals("0");
    }

    /** Returns the evidence for a doubt if writes have their values only in their completions. */
    static @Nullable String valueInCompletion(Question question) {
        History history = question.history;
        BitSet writes = HistoryFacts.among(
                question.updatesWithResults(), op -> history.f(op).equals(Operation.WRITE) && isUnused(history, op));
        if (writes.isEmpty() || writes.stream().anyMatch(op -> history.argument(op) != Values.NULL)) {
            return null;
        }
        int first = writes.nextSetBit(0);
        return question.facts.name(first) + " has a value only in its completion" + returned(question, first)
                + ", so it counts as a write of nil; record the value in the invocation";
    }

    /** Returns a doubt if updates of a register return written values, which are wrong as the previous ones. */
    static @Nullable Doubt previousValues(Question question) {
        History history = question.history;
        BitSet updates = isOfRegisters(question) ? question.updatesWithResults() : new BitSet();
        Set<String> returning = new HashSet<>();
        for (String f : Functions.ON_ONE_KEY) {
            BitSet ops = HistoryFacts.among(updates, op -> history.f(op).equals(f) && isUnused(history, op));
            boolean lacksSome = updates.stream().anyMatch(op -> history.f(op).equals(f) && !ops.get(op));
            if (returnPreviousStates(question, ops) && (lacksSome || !areNumbers(question, ops))) {
                returning.add(f);
            }
        }
        CheckResult trial =
                returning.isEmpty() ? question.result : question.check(history, returning(question, returning));
        if (trial.validity() == Validity.VALID) {
            return null;
        }
        return question.ask(
                Doubt.Kind.UNUSED_RESULTS,
                "do updates return what the key held before?",
                question.facts.cite(trial, op -> returned(question, op)),
                new Doubt.Answer("check them with --model CLASS", trial.validity()),
                Doubt.Kind.UNUSED_RESULTS.option());
    }

    /** Numbers may be versions that equal written values by chance. Unlike previous values, those are never missing. */
    private static boolean areNumbers(Question question, BitSet ops) {
        return ops.stream().allMatch(op -> question.facts.result(op) instanceof Long);
    }

    /** Returns whether all results are written values, or whether a delete says that it found no key. */
    private static boolean returnPreviousStates(Question question, BitSet ops) {
        History history = question.history;
        if (ops.stream()
                .anyMatch(op -> isFlagOfDelete(history, op) && Boolean.FALSE.equals(question.facts.result(op)))) {
            return true;
        }
        return !ops.isEmpty() && ops.stream().allMatch(op -> question.facts.isWritten(history.result(op)));
    }

    /** Returns a model that also checks which deletes found their key, if {@code --field} says that, and otherwise null. */
    static @Nullable Model<?> withStatedResults(Question question) {
        History history = question.history;
        boolean isStated = history.origin().rules().stream().anyMatch(rule -> rule.startsWith("absent="));
        return isStated && isOfRegisters(question) && hasFlagsOfDeletes(history)
                ? returning(question, Set.of(Operation.DELETE))
                : null;
    }

    private static boolean isOfRegisters(Question question) {
        return question.guarantee == Doubts.Guarantee.LINEARIZABILITY && question.isOf(RegisterModel.class);
    }

    private static boolean hasFlagsOfDeletes(History history) {
        return IntStream.range(0, history.size()).anyMatch(op -> isFlagOfDelete(history, op));
    }

    private static boolean isFlagOfDelete(History history, int op) {
        return history.f(op).equals(Operation.DELETE) && history.values().get(history.result(op)) instanceof Boolean;
    }

    private static Model<?> returning(Question question, Set<String> functions) {
        ConfiguredModel<?> model = Objects.requireNonNull(question.model());
        var register =
                new ReturningRegister((RegisterModel) model.base(), functions, hasFlagsOfDeletes(question.history));
        return new ConfiguredModel<>(register, model.values(), model.nilRead(), true);
    }

    private static String returned(Question question, int op) {
        return " (" + Phrases.shortened(Phrases.value(question.facts.result(op))) + ")";
    }
}
