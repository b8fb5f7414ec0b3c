package dev.minos.history.internal.guess;

import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.UsualNames;
import dev.minos.history.internal.format.FieldRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A sample of records with the meanings that their fields have been given so far. A record is known by its position in the
 * sample. Instances are for one thread.
 */
final class Assignment {
    final List<Map<String, String>> records;
    final List<Integer> all;
    final List<String> names;

    /** The fields that have no meaning yet. */
    final List<String> free;

    /** The field of each meaning. */
    final Map<String, String> fields = new HashMap<>();

    /** The function of each word that is no usual name of it. */
    final Map<String, String> codes = new HashMap<>();

    /** The invocation of each completion. */
    final Map<Integer, Integer> invocations = new HashMap<>();

    /** The type of invocations, which is empty for rows. */
    String invoke = "";

    Assignment(List<Map<String, String>> records) {
        this.records = records;
        all = IntStream.range(0, records.size()).boxed().toList();
        names = records.stream()
                .flatMap(record -> record.keySet().stream())
                .distinct()
                .toList();
        free = new ArrayList<>(names.stream()
                .filter(field -> FieldRule.isPrintable(field) && !field.contains(":"))
                .limit(FieldSample.MOST_FIELDS)
                .toList());
    }

    /** Returns the meaning of each field that has one. */
    Map<String, String> meanings() {
        Map<String, String> meanings = new HashMap<>();
        fields.forEach((meaning, field) -> meanings.merge(field, meaning, (one, other) -> one + ", " + other));
        Stream.of(field("key").split("\\+", -1)).forEach(part -> meanings.putIfAbsent(part, "key"));
        return meanings;
    }

    /** The field that holds the results of reads. */
    String resultField() {
        return field(knows("output") ? "output" : "value");
    }

    /** Returns the function that a word of the file means, or the word in its standard spelling. */
    String function(String word) {
        return codes.getOrDefault(word, Functions.standard(word));
    }

    boolean isOfEvents() {
        return !invoke.isEmpty();
    }

    boolean isInvocation(Map<String, String> record) {
        return !invoke.isEmpty() && invoke.equals(record.get(field("type")));
    }

    /** Gives a meaning that has no field yet to the free field with the highest positive score. */
    void take(String meaning, ToDoubleFunction<String> score) {
        double best = 0;
        for (String field : fields.containsKey(meaning) ? List.<String>of() : free) {
            double points = score.applyAsDouble(field);
            if (points > best) {
                best = points;
                fields.put(meaning, field);
            }
        }
        free.remove(field(meaning));
    }

    List<Integer> reads() {
        return where(r -> completes(r) && Functions.QUERIES.contains(f(r)));
    }

    boolean returnsData(int r) {
        return completes(r) && Functions.QUERIES.contains(f(r)) && FieldRule.isSet(result(r));
    }

    String result(int r) {
        return get(r, get(r, "output").isEmpty() ? "value" : "output");
    }

    boolean completes(int r) {
        return invoke.isEmpty() || !get(r, "type").equals(invoke);
    }

    String f(int r) {
        return UsualNames.among(function(get(invocations.getOrDefault(r, r), "f")), List.of("enqueue"));
    }

    boolean knows(String meaning) {
        return fields.containsKey(meaning);
    }

    String field(String meaning) {
        return fields.getOrDefault(meaning, "\n");
    }

    String get(int r, String meaning) {
        return cell(r, field(meaning));
    }

    String cell(int r, String field) {
        return records.get(r).getOrDefault(field, "");
    }

    Set<String> contents(String field) {
        return contents(all, field);
    }

    Set<String> contents(List<Integer> some, String field) {
        return some.stream()
                .map(r -> cell(r, field))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    List<Integer> where(Predicate<Integer> test) {
        return where(all, test);
    }

    List<Integer> where(List<Integer> some, Predicate<Integer> test) {
        return some.stream().filter(test).toList();
    }
}
