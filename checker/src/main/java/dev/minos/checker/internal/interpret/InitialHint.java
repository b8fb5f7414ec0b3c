package dev.minos.checker.internal.interpret;

import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.internal.model.InitialValues;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value of {@code --initial} that a check has confirmed to explain a violation.
 *
 * @param option the words that name it after "with"
 */
record InitialHint(String option, ViolatedKey.Effect effect) {
    /** A longer option is cut: a user who needs it knows the values from the test's setup. */
    private static final int LONGEST = 200;

    /** One value for all keys if that does as much as values by key; null if neither explains the violation. */
    static @Nullable InitialHint find(ViolatedKey violated, Model<?> plain) {
        List<Operation> shown = violated.operations(violated.shownPart);
        if (Transactions.areOf(plain)) {
            Map<Object, @Nullable Object> registers = InitialGuesses.ofRegisters(shown);
            Set<@Nullable Object> values = new HashSet<>(registers.values());
            InitialHint common = values.size() > 1
                    ? null
                    : common(violated, plain, values.stream().findAny().orElse(null));
            return common != null || registers.isEmpty() ? common : byKey(violated, plain, registers);
        }
        for (Object guess : InitialGuesses.of(plain, shown)) {
            if (violated.passes(violated.shown, Models.beginningWith(guess, plain))) {
                InitialHint common = common(violated, plain, guess);
                if ((common != null && common.effect.others() == 0) || violated.key(violated.shownPart) == null) {
                    return common;
                }
                InitialHint byKey = byKey(violated, plain, confirmedGuesses(violated, plain));
                boolean isBetter = byKey != null && (common == null || byKey.effect.others() < common.effect.others());
                return isBetter ? byKey : common;
            }
        }
        return null;
    }

    /** A hint at an initial value that explains everything up to the culprit, with the violation that then remains. */
    static List<String> partial(ViolatedKey violated, Model<?> plain, Operation culprit) {
        List<Operation> shown = violated.operations(violated.shownPart);
        History prefix = upTo(culprit, shown, op -> false);
        for (Object guess : Transactions.areOf(plain)
                ? new HashSet<>(InitialGuesses.ofRegisters(shown).values())
                : InitialGuesses.of(plain, shown)) {
            Model<?> model = Models.beginningWith(guess, plain);
            if (violated.passes(prefix, model) && !violated.passes(prefix, violated.model())) {
                return violated.check(violated.shown, model, null).stream()
                        .flatMap(key -> Stream.ofNullable(key.counterexample()))
                        .map(rest -> "the initial value would explain this, but with "
                                + option(InitialValues.json(guess)) + " there is another violation. " + rest.sentence())
                        .toList();
            }
        }
        return List.of();
    }

    /** The operations as they were known when {@code last} completed, with the doubted ones made indeterminate. */
    static History upTo(Operation last, List<Operation> operations, Predicate<Operation> doubted) {
        return Rewrites.withIndeterminate(
                operations.stream()
                        .filter(op -> op.invoked() < last.completed())
                        .toList(),
                doubted.or(op -> op.outcome() == Outcome.OK && op.completed() > last.completed()));
    }

    private static @Nullable InitialHint common(ViolatedKey violated, Model<?> plain, @Nullable Object value) {
        return tried(violated, plain, InitialValues.json(value));
    }

    private static @Nullable InitialHint byKey(
            ViolatedKey violated, Model<?> plain, Map<Object, @Nullable Object> values) {
        return tried(violated, plain, InitialOption.jsonByKey(values));
    }

    /** Tries the very text that the user would type: JSON cannot say every value of a history. */
    private static @Nullable InitialHint tried(ViolatedKey violated, Model<?> plain, String json) {
        ViolatedKey.Effect effect = violated.effect(InitialOption.parse(json), plain);
        return effect == null ? null : new InitialHint(option(json), effect);
    }

    private static String option(String json) {
        String option = InitialValues.option(json);
        return option.length() <= LONGEST ? option : option.substring(0, LONGEST) + "...'";
    }

    /** For each key that needs an initial value, one with which it has no violation; all keys try a guess at once. */
    private static Map<Object, @Nullable Object> confirmedGuesses(ViolatedKey violated, Model<?> plain) {
        Set<@Nullable Object> fine = violated.passing(plain);
        Map<Object, List<@Nullable Object>> open = new LinkedHashMap<>();
        IntStream.range(0, violated.keys()).forEach(part -> {
            Object key = violated.key(part);
            if (key != null && !fine.contains(key)) {
                open.put(key, InitialGuesses.of(plain, violated.operations(part)));
            }
        });
        Map<Object, @Nullable Object> confirmed = new LinkedHashMap<>();
        for (int round = 0; round < InitialGuesses.MOST && !open.isEmpty(); round++) {
            Map<Object, @Nullable Object> guesses = new LinkedHashMap<>();
            for (Map.Entry<Object, List<@Nullable Object>> key : open.entrySet()) {
                if (round < key.getValue().size()) {
                    guesses.put(key.getKey(), key.getValue().get(round));
                }
            }
            Set<@Nullable Object> passing = violated.passing(Models.beginningByKey(guesses, plain));
            guesses.keySet().retainAll(passing);
            confirmed.putAll(guesses);
            open.keySet().removeAll(guesses.keySet());
        }
        return confirmed;
    }
}
