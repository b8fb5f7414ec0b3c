package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.convention.Meaning;
import dev.minos.history.internal.format.FieldRule;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Puts a violation in doubt if the whole history passes with unused fields as its key or its outcomes, and still tests
 * something. The question is about the simplest such reading, and its answer has all the rules at once.
 */
final class Acquittals {
    private final Question question;

    private final List<OutcomeReadings> outcomes;

    private Acquittals(Question question) {
        this.question = question;
        outcomes = new ArrayList<>(OutcomeReadings.of(question));
        outcomes.removeIf(field -> isVacuous(field.words()));
    }

    /** A word that says what it means needs no further evidence, so only the others must leave something to test. */
    private boolean isVacuous(List<WordReading> words) {
        List<WordReading> unknown =
                words.stream().filter(word -> word.usualMeaning() == null).toList();
        return !unknown.isEmpty() && Vacuity.isVacuous(question, WordReading.applyAll(unknown, question.history));
    }

    static @Nullable Doubt find(Question question) {
        Acquittals search = new Acquittals(question);
        Doubt doubt = search.with(null);
        if (doubt != null || question.ignores(Doubt.Kind.FIELDS)) {
            return doubt;
        }
        return KeyReadings.of(question).stream()
                .map(search::with)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns a doubt about results if those about fields are ignored. Otherwise {@link #find} has covered both. */
    static @Nullable Doubt ofResultsAlone(Question question) {
        return question.ignores(Doubt.Kind.FIELDS) ? find(question) : null;
    }

    /**
     * Returns the result of a violation that stands. Its counterexample does not rest on a word that may have another meaning,
     * if there is one that does not. Events that state their outcomes keep the counterexample that Knossos would give.
     */
    static CheckResult bestProof(Question question) {
        History history = question.history;
        List<WordReading> words = words(OutcomeReadings.of(question));
        BitSet cited = words.isEmpty() ? new BitSet() : question.facts.cited(question.result);
        if (words.stream()
                .flatMapToInt(word -> word.ops().stream())
                .noneMatch(
                        op -> cited.get(op) && (history.origin().isOfRows() || history.ground(op) != Ground.STATED))) {
            return question.result;
        }
        CheckResult other = question.explain(WordReading.applyAll(words, history));
        return other.validity() == Validity.INVALID ? other : question.result;
    }

    private static List<WordReading> words(List<OutcomeReadings> fields) {
        return fields.stream().flatMap(field -> field.words().stream()).toList();
    }

    /** Searches with this key, or with the history's own if it is null. */
    private @Nullable Doubt with(@Nullable KeyReadings key) {
        if (key == null && outcomes.isEmpty()) {
            return null;
        }
        // No reading permits more than all of them together. Each that the pass does not need is then left out.
        List<OutcomeReadings> needed = outcomes;
        CheckResult trial = check(key, words(needed));
        for (int i = outcomes.size() - 1; i >= 0 && trial.validity() == Validity.VALID; i--) {
            List<OutcomeReadings> fewer = new ArrayList<>(needed);
            fewer.remove(i);
            if ((key != null || !fewer.isEmpty()) && check(key, words(fewer)).validity() == Validity.VALID) {
                needed = fewer;
            }
        }
        boolean stands = Question.isRefuted(trial) || (!needed.isEmpty() && isVacuous(words(needed)));
        return stands ? null : ask(key, words(needed), trial.validity());
    }

    private CheckResult check(@Nullable KeyReadings key, List<WordReading> words) {
        History read = WordReading.applyAll(words, question.history);
        return key == null ? question.check(read) : key.check(read);
    }

    /** Returns the readings in which each word that no write has is a response, as such words mostly are. */
    private List<WordReading> asResponses(List<WordReading> words) {
        return words.stream()
                .map(word -> {
                    if (word.meaning() != Meaning.INFO
                            || question.facts.has(word.ops(), HistoryFacts.Role.WRITE)
                            || word.usualMeaning() != null) {
                        return word;
                    }
                    boolean isOfCas =
                            word.ops().stream().allMatch(op -> question.facts.role(op) == HistoryFacts.Role.CAS);
                    return word.as(isOfCas ? Meaning.MISMATCH : Meaning.ABSENT);
                })
                .toList();
    }

    private Doubt ask(@Nullable KeyReadings key, List<WordReading> words, Validity then) {
        Doubt.Answer yes = answer(key, words, then);
        if (key != null) {
            return question.ask(
                    Doubt.Kind.FIELDS,
                    key.text(),
                    key.evidence(),
                    yes,
                    denial(key.parts().get(0)));
        }
        BitSet cited = question.facts.cited(question.result);
        WordReading shown = words.stream()
                .filter(word -> word.ops().intersects(cited))
                .findFirst()
                .orElse(words.get(0));
        FieldWords field = shown.field();
        int op = shown.shown(cited);
        String text = "does " + field.subject(op) + " say how the operation ended";
        String evidence =
                shown.evidence(op) + "; a rule may say ok, fail (no effect), info (unknown), absent or mismatch";
        List<Doubt.Answer> answers = new ArrayList<>(List.of(yes));
        // Ignoring a field that may also be the key would convict a correct store.
        for (KeyReadings other : field.isUnused() ? KeyReadings.of(question) : List.<KeyReadings>of()) {
            if (other.isOnly(field) && other.check(question.history).validity() == Validity.VALID) {
                text += ", or " + other.text().replaceFirst("\\?$", "");
                answers.add(answer(other, List.of(), Validity.VALID));
            }
        }
        answers.add(new Doubt.Answer(denial(field), Validity.INVALID));
        return new Doubt(field.kind(), Validity.INVALID, evidence, text + "?", answers);
    }

    /** Returns the answer that states a key and these words, with a gap for each word that only the user can explain. */
    private Doubt.Answer answer(@Nullable KeyReadings key, List<WordReading> weakest, Validity then) {
        if (key != null && !key.canBeStated()) {
            return new Doubt.Answer("record it as the key of every operation", Validity.UNKNOWN);
        }
        List<WordReading> responses = asResponses(weakest);
        boolean fit = responses.equals(weakest) || check(key, responses).validity() == Validity.VALID;
        History read = WordReading.applyAll(weakest, question.history);
        Set<Integer> acknowledged = IntStream.range(0, read.size())
                .filter(op -> read.outcome(op) == Outcome.OK)
                .mapToObj(read::function)
                .collect(Collectors.toSet());
        Set<String> rules = new LinkedHashSet<>(key == null ? List.of() : List.of(key.rule()));
        for (int i = 0; i < weakest.size(); i++) {
            WordReading word = (fit ? responses : weakest).get(i);
            if (word.rules().isEmpty()) {
                return new Doubt.Answer(word.action(), Validity.UNKNOWN);
            }
            boolean isGap = !word.equals(responses.get(i)) || mayAcknowledge(word, acknowledged);
            word.rules().forEach(rule -> rules.add(isGap ? rule.replaceFirst("\\w+", FieldRule.GAP) : rule));
        }
        rules.removeIf(rule -> rule.startsWith("info=error:") && rules.contains("info=error"));
        boolean hasGaps = rules.stream().anyMatch(rule -> rule.startsWith(FieldRule.GAP));
        return new Doubt.Answer(FieldRule.option(List.copyOf(rules)), hasGaps ? Validity.UNKNOWN : then);
    }

    /** Returns whether the word is one of those of a function that has no other success. */
    private boolean mayAcknowledge(WordReading word, Set<Integer> acknowledged) {
        History history = question.history;
        return word.meaning() == Meaning.INFO
                && word.ops().stream()
                        .anyMatch(op ->
                                history.outcome(op) == Outcome.OK && !acknowledged.contains(history.function(op)));
    }

    private String denial(FieldWords field) {
        return field.isUnused()
                ? FieldRule.option(List.of("ignore=" + field.name()))
                : field.kind().option();
    }
}
