package dev.minos.cli.check;

import dev.minos.checker.internal.doubt.Vacuity;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * How a file was read, beside its model.
 *
 * @param key the field of the keys; null if the operations have none
 * @param unused the fields that the check does not use
 * @param skipped the functions that the check does not use
 * @param readsLeftOut how many reads failed or are indeterminate
 * @param errors the commonest errors of those reads, with their counts
 */
record Reading(
        @Nullable String key,
        List<String> unused,
        List<String> skipped,
        int readsLeftOut,
        Map<String, Integer> errors) {
    private static final int MOST_FIELDS = 10;
    private static final int MOST_ERRORS = 3;
    private static final int LONGEST_ERROR = 40;

    static Reading of(History history, String model) {
        Origin.File file = history.origin().file();
        List<String> unused = file == null
                ? List.of()
                : file.unused().stream().map(Origin.Field::name).toList();
        Map<String, Integer> errors = new LinkedHashMap<>();
        int leftOut = 0;
        for (int op = 0, size = history.size(); op < size; op++) {
            if (history.outcome(op) != Outcome.OK && Vacuity.READS.contains(history.f(op))) {
                leftOut++;
                String error = history.error(op);
                if (error != null) {
                    errors.merge(
                            error.length() > LONGEST_ERROR ? error.substring(0, LONGEST_ERROR) + "…" : error,
                            1,
                            Integer::sum);
                }
            }
        }
        Map<String, Integer> commonest = new LinkedHashMap<>();
        errors.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(MOST_ERRORS)
                .forEach(error -> commonest.put(error.getKey(), error.getValue()));
        return new Reading(key(history), unused, skipped(history, model), leftOut, commonest);
    }

    private static @Nullable String key(History history) {
        if (history.size() == 0 || history.key(0) == History.NONE) {
            return null;
        }
        List<String> named = history.origin().rules().stream()
                .filter(rule -> rule.startsWith("key="))
                .map(rule -> FieldRule.parse(rule).field())
                .toList();
        return named.isEmpty() ? history.origin().keyField() : String.join(" or ", named);
    }

    /** A check of transactions passes over functions without steps, where any other model refuses them. */
    private static List<String> skipped(History history, String model) {
        if (!TransactionChoice.MODELS.contains(model)) {
            return List.of();
        }
        Set<String> skipped = new LinkedHashSet<>();
        Set<String> used = new HashSet<>(model.equals("bank") ? List.of(Operation.READ, "transfer") : List.of("txn"));
        for (int op = 0; op < history.size(); op++) {
            String f = history.f(op);
            if (!used.contains(f)) {
                boolean hasSteps = !model.equals("bank") && history.values().get(history.argument(op)) instanceof List;
                (hasSteps ? used : skipped).add(f);
            }
        }
        skipped.removeAll(used);
        return List.copyOf(skipped);
    }

    /** Returns the reading as one line. */
    String line(String model) {
        StringJoiner line = new StringJoiner("; ", "read as: ", "").add("model " + model);
        if (!TransactionChoice.MODELS.contains(model)) {
            line.add(key == null ? "no key" : "key in \"" + key + '"');
        }
        if (!unused.isEmpty()) {
            line.add("unused fields: " + AnomalyText.first(unused.stream().map(Phrases::shortened), MOST_FIELDS));
        }
        if (!skipped.isEmpty()) {
            line.add("unused functions: " + AnomalyText.first(skipped.stream().map(Phrases::shortened), MOST_FIELDS));
        }
        if (readsLeftOut > 0) {
            StringJoiner counts = new StringJoiner(", ", " (", ")").setEmptyValue("");
            errors.forEach((error, count) -> counts.add(count + " " + Phrases.value(error)));
            line.add(CheckText.count(readsLeftOut, "read") + " left out" + counts);
        }
        return line.toString();
    }
}
