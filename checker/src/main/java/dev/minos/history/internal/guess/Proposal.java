package dev.minos.history.internal.guess;

import dev.minos.history.History;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.format.HistoryFile.Naming;
import dev.minos.history.internal.format.JepsenEvents;
import dev.minos.history.internal.guess.WordGuesses.Word;
import dev.minos.history.internal.text.BadInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A whole reading of a file that cannot be read without its owner: the meaning of each field, function and outcome word, and
 * the rules of {@code --field} that state it. Instances are for one thread.
 */
public final class Proposal {
    private static final String GAP = "?";

    private final FieldGuesses layout;
    private final WordGuesses counts;
    private final List<Word> functions;
    private final List<Word> outcomes;

    private Proposal(FieldSample sample, List<FieldRule> given, FieldGuesses layout, Naming naming) {
        this.layout = layout;
        counts = new WordGuesses(sample, layout.sample, given);
        functions = counts.functions(naming != Naming.STANDARD);
        outcomes = layout.sample.knows("f") ? counts.outcomes() : List.of();
    }

    /** Returns the proposal for what the rules of the file leave open. */
    public static Proposal of(HistoryFile source, Naming naming) throws IOException {
        List<FieldRule> given = given(source);
        FieldSample sample = new FieldSample(source.records(), given);
        return new Proposal(sample, given, new FieldGuesses(sample, given), naming);
    }

    /** Guesses only where the parts of an operation are, which needs no pass over the file. */
    static FieldGuesses layoutOf(HistoryFile source) throws IOException {
        return new FieldGuesses(new FieldSample(source.records(), given(source)), given(source));
    }

    private static List<FieldRule> given(HistoryFile source) {
        return source.fields().stream().map(FieldRule::parse).toList();
    }

    /**
     * Returns why rows that could be read need their owner all the same, or null if they do not. They do if an unused field
     * seems to hold their keys, values or results, or outcomes that are not all successes.
     */
    public static @Nullable String needOf(History history, HistoryFile source, Naming naming) throws IOException {
        Origin.File file = history.origin().file();
        if (file == null || !history.origin().isOfRows() || file.unused().isEmpty()) {
            return null;
        }
        FieldGuesses layout = layoutOf(source);
        for (Origin.Field unused : file.unused()) {
            String meaning = layout.sample.meanings().getOrDefault(unused.name(), "");
            boolean matters = meaning.equals("outcome")
                    ? !OtherReadings.isAlwaysOk(history, unused)
                            && of(source, naming).hasOpenFailures(unused.name())
                    : meaning.matches("key|value|output");
            if (matters && layout.layout().contains(meaning + "=" + layout.sample.field(meaning))) {
                return '"' + BadInput.brief(unused.name()) + "\" seems to hold the " + meaning + "s";
            }
        }
        return null;
    }

    private boolean hasOpenFailures(String field) {
        return outcomes.stream()
                .anyMatch(word -> word.field().equals(field)
                        && !word.meaning().equals("ok")
                        && (word.isProposed() || !layout.isGiven(field)));
    }

    /** Returns the rules that the file lacks. A rule that only the user can complete begins with {@link FieldRule#GAP}. */
    public List<String> rules() {
        Stream<String> ofWords = Stream.concat(functions.stream(), outcomes.stream())
                .filter(Word::isProposed)
                .map(this::rule);
        return Stream.concat(layout.layout().stream(), ofWords)
                .filter(FieldRule::isPrintable)
                .distinct()
                .toList();
    }

    /** Errors often differ in a detail, or have a comma, so one rule stands for all of them where that is the same. */
    private String rule(Word word) {
        boolean isError = word.field().equals(layout.sample.field("error"));
        boolean areAllInfo = outcomes.stream()
                .filter(other -> other.field().equals(word.field()))
                .allMatch(other -> other.meaning().equals("info"));
        return isError && areAllInfo ? "info=" + word.field() : word.rule();
    }

    /** Returns the rules with any meaning in each gap, to find out whether anything else keeps the file from being read. */
    public List<String> rulesForTrial() {
        return rules().stream()
                .map(rule -> {
                    String filler = !rule.contains(":")
                            ? "start"
                            : rule.contains("=" + layout.sample.field("f") + ":") ? "ignore" : "info";
                    return rule.replaceFirst("^" + FieldRule.GAP + "=", filler + "=");
                })
                .toList();
    }

    /** Returns the reading as a table. */
    public List<String> lines() {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("field", "count", "meaning")));
        counts.fieldCounts.entrySet().stream()
                .limit(FieldSample.MOST_FIELDS)
                .forEach(field -> rows.add(row(field.getKey(), field.getValue(), meaning(field.getKey()))));
        String field = null;
        for (Word word : Stream.concat(functions.stream(), outcomes.stream()).toList()) {
            if (!word.field().equals(field)) {
                field = word.field();
                rows.add(List.of("word in \"" + BadInput.brief(field) + '"', "", ""));
            }
            rows.add(row(word.text().isEmpty() ? "(empty)" : word.text(), word.count(), word.meaning()));
        }
        int width = rows.stream().mapToInt(row -> row.get(0).length()).max().orElseThrow();
        return rows.stream()
                .map(row ->
                        ("  %-" + width + "s %8s  %s").formatted(row.toArray()).stripTrailing())
                .toList();
    }

    private String meaning(String field) {
        if (layout.layout().contains(FieldRule.GAP + "=" + field)) {
            return GAP + " (start or end)";
        }
        boolean isOfEvents = layout.sample.isOfEvents() && JepsenEvents.isField(field) && !layout.sample.knows(field);
        boolean hasWords = outcomes.stream().anyMatch(word -> word.field().equals(field));
        String meaning =
                layout.sample.meanings().getOrDefault(field, hasWords ? "outcome" : isOfEvents ? field : "unused");
        return meaning.equals("f") ? "f (the function)" : meaning;
    }

    private static List<String> row(String name, int count, String meaning) {
        return List.of(
                "  " + BadInput.brief(name), String.valueOf(count), meaning.equals(FieldRule.GAP) ? GAP : meaning);
    }
}
