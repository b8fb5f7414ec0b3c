package dev.minos.checker.internal.doubt;

import static dev.minos.checker.Doubt.Kind.UNUSED_RESULTS;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Model;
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
import dev.minos.history.internal.format.FieldRule;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Examines the results of updates that a built-in model does not use. Results that never repeat or that rise are no
 * evidence against the store. Written values must be right as previous values, and {@link Acknowledgements} examines
 * the rest. Instances are for one thread.
 */
final class UnusedResults {
    private static final Set<String> UPDATES =
            Set.of("write delete cas add broadcast inc dec enqueue acquire release".split(" ", -1));
    private static final String ADVICE = "check them with --model CLASS";

    private final Question question;
    private final History history;
    private final HistoryFacts evidence;
    private final @Nullable ConfiguredModel<?> model;

    /** The contents that {@code --field} declares ok. */
    private final Set<String> stated = new HashSet<>();

    /** The updates whose result the model does not use. */
    private final BitSet unused = new BitSet();

    UnusedResults(Question question) {
        this.question = question;
        this.history = question.history;
        this.evidence = question.evidence();
        this.model = question.model();
        for (String rule : history.origin().rules()) {
            if (rule.startsWith("ok=")) {
                stated.add(String.valueOf(FieldRule.parse(rule).content()));
            }
        }
        List<String> functions = history.functions();
        boolean[] isUpdate = new boolean[functions.size()];
        for (int f = 0; f < isUpdate.length; f++) {
            isUpdate[f] = model != null
                    && model.isBuiltIn()
                    && !model.engines().usesEveryResult()
                    && UPDATES.contains(functions.get(f));
        }
        // The array holds, by function, the latest result that is used. Acknowledgements are mostly all the same.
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
                unused.set(op);
            } else {
                used[f] = history.result(op);
            }
        }
    }

    /**
     * Returns a model that also checks which deletes found their key, if {@code --field} says that, and otherwise null.
     */
    static @Nullable Model<?> withStatedResults(Question question) {
        History history = question.history;
        ConfiguredModel<?> model = question.model();
        return question.guarantee == Doubts.Guarantee.LINEARIZABILITY
                        && history.origin().rules().stream().anyMatch(rule -> rule.startsWith("absent="))
                        && model != null
                        && model.base() instanceof RegisterModel
                        && IntStream.range(0, history.size()).anyMatch(op -> isFlagOfDelete(history, op))
                ? returning(model, Set.of(Operation.DELETE), history)
                : null;
    }

    private static boolean isFlagOfDelete(History history, int op) {
        return history.f(op).equals(Operation.DELETE) && history.values().get(history.result(op)) instanceof Boolean;
    }

    private static Model<?> returning(ConfiguredModel<?> model, Set<String> functions, History history) {
        boolean hasFlags = IntStream.range(0, history.size()).anyMatch(op -> isFlagOfDelete(history, op));
        var register = new ReturningRegister((RegisterModel) model.base(), functions, hasFlags);
        return new ConfiguredModel<>(register, model.values(), model.nilRead(), true);
    }

    static @Nullable Doubt unexplained(Question question) {
        UnusedResults results = new UnusedResults(question);
        return results.unused.isEmpty() ? null : results.unexplained();
    }

    private @Nullable Doubt unexplained() {
        int late = withValueInCompletion();
        if (late >= 0) {
            return UNUSED_RESULTS.ofPass(evidence.name(late) + " has a value only in its completion" + returned(late)
                    + ", so it counts as a write of nil; record the value in the invocation");
        }
        BitSet codes = new BitSet();
        Set<String> returning = new HashSet<>();
        BitSet previous = new BitSet();
        for (int f : unused.stream().map(history::function).distinct().toArray()) {
            BitSet all = evidence.where(op -> history.function(op) == f && history.outcome(op) == Outcome.OK);
            BitSet ops = HistoryFacts.among(all, op -> unused.get(op) && !isToken(op));
            long distinct = ops.stream().map(history::result).distinct().count();
            long written = ops.stream()
                    .filter(this::mayBePrevious)
                    .map(history::result)
                    .distinct()
                    .count();
            boolean lacksSome = !ops.equals(all);
            boolean arePrevious = written > 0 && 2 * written >= distinct && (lacksSome || distinct > 1);
            if (ops.stream().allMatch(this::returnsLength) || (!(lacksSome && arePrevious) && areIdentifiers(ops))) {
                continue;
            }
            int first = ops.nextSetBit(0);
            boolean observes = evidence.role(first) != HistoryFacts.Role.WRITE;
            if (arePrevious || (observes && (written > 0 || isFlagOfDelete(history, first)))) {
                returning.add(history.functions().get(f));
            }
            (arePrevious || distinct > FieldWords.MOST_WORDS ? previous : codes).or(all);
        }
        boolean isTried = !returning.isEmpty()
                && model != null
                && model.base() instanceof RegisterModel
                && question.guarantee == Doubts.Guarantee.LINEARIZABILITY;
        CheckResult trial =
                isTried ? question.check(history, returning(Objects.requireNonNull(model), returning, history)) : null;
        boolean fits = trial != null && trial.validity() == Validity.VALID;
        BitSet open =
                HistoryFacts.among(previous, op -> unused.get(op) && !(fits && returning.contains(history.f(op))));
        if (!open.isEmpty()) {
            return ask(open, fits ? null : trial);
        }
        // The words of all writes help to tell an acknowledgement.
        FieldWords field = new FieldWords(
                "output", false, op -> codes.get(op) && !(fits && returning.contains(history.f(op))) ? word(op) : null);
        Map<String, BitSet> byWord = field.byWord(history, Integer.MAX_VALUE);
        Doubt refusal = new Acknowledgements(question, field, byWord, Set.of()).refusal(UNUSED_RESULTS);
        return refusal == null ? ofDeletes(field, byWord) : refusal;
    }

    /**
     * Returns a doubt about the results of deletes, or null. A word of deletes may say that the key existed, unless
     * writes share it or it is given for a key that nothing had written. Of two words, the other then says that the key
     * was absent.
     */
    private @Nullable Doubt ofDeletes(FieldWords field, Map<String, BitSet> byWord) {
        if (model == null
                || !(model.base() instanceof RegisterModel register)
                || question.guarantee != Doubts.Guarantee.LINEARIZABILITY) {
            return null;
        }
        BitSet deletes = evidence.where(op ->
                evidence.role(op) == HistoryFacts.Role.DELETE && !field.at(op).isEmpty());
        List<BitSet> words =
                byWord.values().stream().filter(deletes::intersects).toList();
        if (deletes.isEmpty() || words.size() > 2) {
            return null;
        }
        WordReading absent = new WordReading(question, field, deletes, WordReading.Meaning.ABSENT);
        if (words.size() == 1 && absent.check().validity() == Validity.VALID) {
            return null;
        }
        var finding = new ReturningRegister(register, Set.of(Operation.DELETE), true);
        BitSet ofNewKeys = evidence.beforeAnyWrite(deletes);
        Doubt doubt = null;
        for (BitSet existed : words) {
            if (existed.intersects(ofNewKeys) || evidence.has(existed, HistoryFacts.Role.WRITE)) {
                continue;
            }
            BitSet others = HistoryFacts.among(deletes, op -> !existed.get(op));
            History read = new WordReading(question, field, others, WordReading.Meaning.ABSENT).applyTo(history);
            CheckResult trial =
                    question.check(read, new ConfiguredModel<>(finding, model.values(), model.nilRead(), true));
            if (trial.validity() == Validity.VALID) {
                return null;
            } else if (doubt == null) {
                String word = Phrases.value(Phrases.shortened(field.at(existed.nextSetBit(0))));
                doubt = ask("does a delete return " + word + " only if the key existed?", trial);
            }
        }
        return doubt;
    }

    /** Returns a write without a value if only such writes have results, and otherwise -1. */
    private int withValueInCompletion() {
        BitSet writes = HistoryFacts.among(unused, op -> history.f(op).equals(Operation.WRITE));
        return writes.stream().allMatch(op -> history.argument(op) == Values.NULL) ? writes.nextSetBit(0) : -1;
    }

    private Doubt ask(BitSet open, @Nullable CheckResult trial) {
        int op = open.length() - 1;
        return trial != null
                ? ask("do updates return what the key held before?", trial)
                : UNUSED_RESULTS.ofPass("the model ignores results that repeat, such as that of " + evidence.name(op)
                        + returned(op) + "; " + ADVICE);
    }

    private Doubt ask(String text, CheckResult trial) {
        var yes = new Doubt.Answer(ADVICE, trial.validity());
        return question.ask(UNUSED_RESULTS, text, evidence.cite(trial, this::returned), yes, UNUSED_RESULTS.option());
    }

    private String returned(int op) {
        return " (" + Phrases.shortened(Phrases.value(history.values().get(history.result(op)))) + ")";
    }

    private boolean returnsLength(int op) {
        return history.values().get(history.argument(op)) instanceof String text && text.length() == number(op);
    }

    private boolean mayBePrevious(int op) {
        return isFlagOfDelete(history, op) ? word(op).equals("false") : evidence.isWritten(history.result(op));
    }

    boolean areAllIdentifiers() {
        return !unused.isEmpty() && areIdentifiers(unused);
    }

    /**
     * Returns whether the results rise, or repeat only for the same value, like a hash, without being versions that
     * fall.
     */
    private boolean areIdentifiers(BitSet ops) {
        Map<Integer, Integer> arguments = new HashMap<>();
        boolean repeats = false;
        for (int op : ops.stream().toArray()) {
            Integer before = arguments.put(history.result(op), history.argument(op));
            repeats |= before != null && (before != history.argument(op) || before == Values.NULL);
        }
        if (arguments.size() < 3 || !ops.stream().allMatch(op -> number(op) >= 0)) {
            return arguments.size() >= 3 && !repeats;
        }
        int falls = UnusedEvidence.falls(history, op -> ops.get(op) ? number(op) : -1)
                .size();
        boolean mayRestart =
                history.functions().contains(Operation.DELETE) && arguments.size() <= FieldWords.MOST_WORDS;
        return falls == 0 ? !repeats || !mayRestart : !repeats && FieldWords.MOST_WORDS * falls > ops.cardinality();
    }

    private long number(int op) {
        return history.values().get(history.result(op)) instanceof Long number ? number : -1;
    }

    String word(int op) {
        return unused.get(op) ? FieldRule.text(history.values().get(history.result(op))) : "";
    }

    /**
     * Returns the results that may be codes: no previous values, tokens or identifiers, and no data that a query
     * returned.
     */
    FieldWords codes() {
        Map<Integer, Integer> counts = new HashMap<>();
        unused.stream().forEach(op -> counts.merge(history.result(op), 1, Integer::sum));
        Map<String, Integer> ofIdentifiers = new HashMap<>();
        unused.stream()
                .filter(op -> counts.getOrDefault(history.result(op), 0) == 1)
                .filter(op -> evidence.isRead(op) || counts.size() > FieldWords.MOST_WORDS)
                .forEach(op -> ofIdentifiers.merge(HistoryFacts.kind(word(op)), 1, Integer::sum));
        Set<String> readKinds = new HashSet<>();
        if (!ofIdentifiers.isEmpty()) {
            evidence.where(op -> history.outcome(op) == Outcome.OK && evidence.isRead(op)).stream()
                    .filter(op -> evidence.role(op) != HistoryFacts.Role.QUERY)
                    .forEach(op -> readKinds.add(HistoryFacts.kind(word(op))));
        }
        boolean hasFile = history.origin().file() != null;
        return new FieldWords("output", false, op -> {
            if (evidence.role(op) == HistoryFacts.Role.QUERY) {
                String word = hasFile && evidence.returnsWord(op)
                        ? FieldRule.text(history.values().get(history.result(op)))
                        : null;
                return stated.contains(word) ? null : word;
            }
            boolean isSingle = counts.getOrDefault(history.result(op), 0) == 1;
            String kind = HistoryFacts.kind(word(op));
            boolean isUnique = isSingle && ofIdentifiers.getOrDefault(kind, 0) >= 3;
            if (isUnique && kind.contains("a") && !readKinds.isEmpty() && !readKinds.contains(kind)) {
                // No write that was read has such a result, so these may be errors that name their request.
                return word(op).replaceFirst("(?s)\\P{L}.*", "") + "…";
            }
            boolean isOther = isToken(op)
                    ? isSingle && number(op) != 0
                    : (evidence.role(op) != HistoryFacts.Role.CAS
                                    && (isFlagOfDelete(history, op) || evidence.isWritten(history.result(op)))
                                    && !(number(op) == 0 || number(op) == 1))
                            || isUnique;
            return unused.get(op) && isOther ? null : word(op);
        });
    }

    /**
     * Returns the compare-and-sets whose result is not the expected value. A cas that returns the value which it found
     * has then failed.
     */
    BitSet withOtherValue() {
        return HistoryFacts.among(
                unused, op -> history.expected(op) != History.NONE && history.result(op) != history.expected(op));
    }

    /** Returns whether the result is a fencing token, which {@link UnusedEvidence} examines. */
    private boolean isToken(int op) {
        Object result = history.values().get(history.result(op));
        return model != null && model.base() instanceof MutexModel && (result instanceof Long || result instanceof Map);
    }

    /**
     * Returns whether the result only repeats the argument. Jepsen's completions repeat the argument, which for a cas
     * is a pair and has been dropped.
     */
    private boolean isEcho(int op) {
        return history.result(op) == history.argument(op)
                && history.expected(op) == History.NONE
                && !isFlagOfDelete(history, op);
    }

    /**
     * Returns false if some completion of the function is empty instead of repeating the argument. A result that equals
     * the argument may then be a previous value.
     */
    private boolean alwaysEchoes(int f) {
        return IntStream.range(0, history.size())
                .filter(op -> history.function(op) == f && history.outcome(op) == Outcome.OK && !isEcho(op))
                .mapToObj(op -> history.values().get(history.result(op)))
                .noneMatch(result -> result == null || Objects.equals(result, ""));
    }

    private boolean isUnused(Operation update) {
        if (!stated.isEmpty() && stated.contains(FieldRule.text(update.result()))) {
            return false;
        } else if (update.result() instanceof Boolean done) {
            return switch (update.f()) {
                case Operation.DELETE -> true; // The flag may say whether the key existed.
                case "enqueue", "acquire", "release" -> false;
                default -> !done && !(model != null && model.base() instanceof SetModel);
            };
        }
        return !CounterModel.namesRequest(update) && !Responses.isAcknowledgement(update.result());
    }
}
