package dev.minos.history.internal.guess;

import dev.minos.history.internal.convention.Meaning;
import dev.minos.history.internal.convention.UsualNames;
import dev.minos.history.internal.format.FieldRule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Guesses the fields of the values, results, outcomes and keys, once the functions are known. */
record DataGuesses(Assignment sample) {
    static final String OUTCOMES = "(?i).*(status|code|sqlstate)|rc|committed|applied|acked";

    private static final int MOST_WORDS = 8;
    private static final String UPDATES = "write|append|add|enqueue|txn";
    private static final String WITHOUT_KEYS = "txn|transfer|generate|send|assign|subscribe";
    private static final String KEYS =
            "(?i)(.*[._])?(k|name|path|account|counter|lock|queue|register|resource|row|object)(_?id)?";

    void guess() {
        values();
        sample.take("outcome", field -> holdsOutcomes(field) ? 1 : 0);
        key();
    }

    /** An increment with an amount is an add. */
    private void amounts() {
        List<Integer> increments = sample.where(r -> sample.f(r).equals("inc"));
        sample.free.stream()
                .filter(field -> field.matches("(?i)delta|amount|by")
                        && !sample.contents(increments, field).isEmpty())
                .findAny()
                .ifPresent(amount -> {
                    sample.contents(increments, sample.field("f")).forEach(word -> sample.codes.put(word, "add"));
                    sample.fields.computeIfAbsent("output", none -> sample.fields.get("value"));
                    sample.fields.put("value", amount);
                });
        sample.free.remove(sample.field("value"));
    }

    /** Reads return what was written. */
    private void values() {
        amounts();
        List<Integer> questions =
                sample.where(r -> sample.completes(r) && sample.f(r).equals("contains"));
        sample.take(
                "output",
                field -> sample.contents(questions, field).stream().anyMatch(flag -> flag.matches("true|false"))
                        ? 1
                        : 0);
        List<Integer> writes = sample.where(r -> sample.f(r).matches(UPDATES));
        List<Integer> reads = sample.reads();
        if (sample.contents(writes, sample.field("value")).isEmpty() && !writes.isEmpty() && sample.knows("value")) {
            sample.fields.putIfAbsent("output", sample.field("value"));
            sample.fields.remove("value");
        }
        Set<String> returned = reads.stream()
                .flatMap(r -> sample.records.get(r).values().stream())
                .collect(Collectors.toSet());
        sample.take(
                "value",
                field -> sample.contents(writes, field).stream().anyMatch(returned::contains)
                        ? sample.contents(writes, field).size() + sample.free.indexOf(field) / 100.0
                        : 0);
        sample.take(
                "value",
                field -> field.matches("(?i)delta|amount|item|element|member")
                                && !sample.contents(writes, field).isEmpty()
                        ? 1
                        : 0);
        Set<String> written = sample.contents(writes, sample.field("value"));
        if (reads.stream().noneMatch(sample::returnsData)) {
            if (sample.contents(reads, sample.field("outcome")).stream().anyMatch(written::contains)) {
                sample.free.add(sample.field("outcome"));
                sample.fields.remove("outcome");
            }
            // A field that every write fills with something else, such as an id, holds no results.
            sample.take("output", field -> {
                List<Integer> echoes =
                        sample.where(writes, r -> sample.cell(r, field).equals(sample.get(r, "value")));
                List<Integer> results = sample.where(reads, r -> written.contains(sample.cell(r, field)));
                boolean isFilled = 2
                                * sample.where(
                                                writes,
                                                r -> sample.cell(r, field).matches(".*[1-9].*"))
                                        .size()
                        > writes.size();
                return isFilled && 2 * echoes.size() <= writes.size() ? 0 : results.size();
            });
            // Otherwise it is the field that only reads fill, and with the kind of text that is written.
            Set<String> kinds = written.stream().map(DataGuesses::kind).collect(Collectors.toSet());
            sample.take(
                    "output",
                    field -> sample.contents(writes, field).isEmpty()
                                    && sample.contents(reads, field).stream()
                                            .anyMatch(text -> kinds.contains(kind(text)) && !FieldRule.isBoolean(text))
                            ? 1
                            : 0);
            sample.take(
                    "output",
                    field -> field.matches("(?i)ret(urn)?_?val(ue)?|response|reply")
                                    && !sample.contents(reads, field).isEmpty()
                            ? 1
                            : 0);
        }
    }

    private static String kind(String text) {
        return text.replaceAll("\\p{L}+", "a").replaceAll("\\d+", "0");
    }

    /** A field of outcomes has such a name, or a usual word of success, and the reads that return data agree in it. */
    private boolean holdsOutcomes(String field) {
        boolean saysOk = sample.contents(field).stream()
                .anyMatch(word -> !word.equals("true") && UsualNames.meaning(field, word) == Meaning.OK);
        List<Integer> withData = sample.where(sample::returnsData);
        Set<String> ofData = sample.contents(withData, field);
        if (sample.contents(sample.field("type")).contains("ok") || ofData.size() > 1 || ofData.contains("false")) {
            return false;
        } else if (field.matches(OUTCOMES)) {
            return !sample.contents(field).isEmpty() && sample.contents(field).size() <= 4 * MOST_WORDS;
        }
        return saysOk
                && withData.stream().allMatch(r -> UsualNames.meaning(field, sample.cell(r, field)) == Meaning.OK);
    }

    /** All fields that separate the values are parts of the key. */
    private void key() {
        List<String> parts = sample.knows("key")
                ? List.of()
                : sample.free.stream().filter(field -> likenessToKey(field) > 1).toList();
        if (!parts.isEmpty()) {
            sample.fields.put("key", String.join("+", parts));
            sample.free.removeAll(parts);
        }
        sample.take("key", this::likenessToKey);
    }

    /** A key recurs, and either has a usual name, or nearly every read returns what was written under its content. */
    private double likenessToKey(String field) {
        List<Integer> requests = sample.where(r -> sample.invoke.isEmpty() || !sample.completes(r));
        int keys = sample.contents(requests, field).size();
        if (keys < 2 || 2 * keys > requests.size()) {
            return 0;
        } else if (requests.stream()
                .anyMatch(r -> sample.cell(r, field).isEmpty() || sample.f(r).matches(WITHOUT_KEYS))) {
            return 0;
        }
        long changes = IntStream.range(1, requests.size())
                .filter(i -> !sample.cell(requests.get(i), field).equals(sample.cell(requests.get(i - 1), field)))
                .count();
        if (4 * changes < requests.size()) {
            return 0; // The field follows the time, as a term does.
        }
        long pairs = requests.stream()
                .map(r -> List.of(sample.cell(r, field), sample.get(r, "process")))
                .distinct()
                .count();
        boolean followsProcess =
                pairs == sample.contents(sample.field("process")).size();
        boolean isNamed = field.matches(KEYS) && !(followsProcess && pairs == keys);
        return (isNamed ? 1 : 0) + (separatesValues(field, requests, followsProcess) ? 2 : 0);
    }

    /** A broken store mixes up some keys. Clients that mostly read their own writes look the same, and show nothing. */
    private boolean separatesValues(String field, List<Integer> requests, boolean followsProcess) {
        Map<String, Set<String>> writers = new HashMap<>();
        sample.where(requests, r -> sample.f(r).matches(UPDATES))
                .forEach(r -> writers.computeIfAbsent(sample.get(r, "value"), first -> new HashSet<>())
                        .add(sample.cell(r, field)));
        List<Integer> reads = sample.where(r -> sample.returnsData(r) && writers.containsKey(sample.result(r)));
        Predicate<Integer> agrees = r -> Set.of(sample.cell(sample.invocations.getOrDefault(r, r), field))
                .equals(writers.get(sample.result(r)));
        int agreeing = sample.where(reads, agrees).size();
        int others = reads.size() - agreeing;
        return agreeing >= MOST_WORDS * (others + 1) && (others == 0 || !followsProcess);
    }
}
