package dev.minos.checker.internal.doubt;

import dev.minos.checker.Doubt;
import dev.minos.checker.internal.doubt.HistoryFacts.Role;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.convention.Meaning;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The supposition that a field holds outcomes: its words that nothing shows to be acknowledgements stand for failures. Each
 * such word gets the weakest meaning that its name allows, since an indeterminate operation permits all that the other
 * meanings do.
 *
 * @param words a reading for each of these words
 */
record OutcomeReadings(FieldWords field, List<WordReading> words) {
    /** More words than this are identifiers, unless one of them is frequent. */
    private static final int FEW_WORDS = 8;

    /** Returns the suppositions whose doubts are not ignored. */
    static List<OutcomeReadings> of(Question question) {
        List<OutcomeReadings> all =
                new ArrayList<>(question.ignores(Doubt.Kind.FIELDS) ? List.of() : ofFields(question));
        all.addAll(question.ignores(Doubt.Kind.UNUSED_RESULTS) ? List.of() : ofResults(question));
        return all;
    }

    /** Returns the suppositions about the unused fields, and about outcomes that are only a false flag. */
    private static List<OutcomeReadings> ofFields(Question question) {
        History history = question.history;
        List<OutcomeReadings> found = new ArrayList<>();
        BitSet flagged =
                question.facts.where(op -> history.ground(op) == Ground.FLAG && history.outcome(op) == Outcome.FAIL);
        for (FieldWords field : FieldWords.ofResponses(history)) {
            found.add(of(question, field, suspects(question, field, flagged)));
        }
        // A flag of success is false after a timeout too.
        BitSet updates =
                HistoryFacts.among(flagged, op -> question.facts.role(op) != Role.QUERY && !history.refused(op));
        FieldWords errors = FieldWords.errors(history);
        found.add(of(
                question,
                errors,
                HistoryFacts.among(
                        updates, op -> history.error(op) != null && errors.usualMeaning(op) != Meaning.ABSENT)));
        found.add(
                of(question, FieldWords.falseOutcome(), HistoryFacts.among(updates, op -> history.error(op) == null)));
        found.removeIf(one -> one.words.isEmpty());
        return found;
    }

    /** Returns the supposition that results are codes, as the only element, or nothing. */
    private static List<OutcomeReadings> ofResults(Question question) {
        FieldWords results = UnusedResults.words(question);
        BitSet words = question.facts.where(op -> UnusedResults.isWordInPlaceOfData(question, op));
        BitSet zeros = HistoryFacts.among(words, op -> UnusedResults.isZero(results.at(op)));
        words.andNot(zeros);
        BitSet updates = question.updatesWithResults();
        words.or(unacknowledged(question, results, updates, Set.of("")));
        words.or(HistoryFacts.among(updates, op -> UnusedResults.foundAnotherValue(question, op)));
        List<WordReading> readings = new ArrayList<>(of(question, results, words).words);
        if (!zeros.isEmpty()) {
            readings.add(new WordReading(question.history, results, zeros, Meaning.ABSENT));
        }
        return readings.isEmpty() ? List.of() : List.of(new OutcomeReadings(results, readings));
    }

    private static OutcomeReadings of(Question question, FieldWords field, BitSet suspects) {
        List<WordReading> words = new ArrayList<>();
        for (BitSet ops :
                field.byWord(question.history, suspects, Integer.MAX_VALUE).values()) {
            boolean isAbsence = field.usualMeaning(ops.nextSetBit(0)) == Meaning.ABSENT;
            BitSet concerned = isAbsence ? HistoryFacts.among(ops, op -> question.facts.role(op) != Role.WRITE) : ops;
            if (!concerned.isEmpty()) {
                words.add(
                        new WordReading(question.history, field, concerned, isAbsence ? Meaning.ABSENT : Meaning.INFO));
            }
        }
        return new OutcomeReadings(field, words);
    }

    /** Returns the successful operations whose word is no acknowledgement, and the flagged ones with a word of their own. */
    private static BitSet suspects(Question question, FieldWords field, BitSet flagged) {
        History history = question.history;
        BitSet successes = question.facts.where(
                op -> history.outcome(op) == Outcome.OK && !history.ground(op).isRuled());
        BitSet withData = question.facts.where(question.facts::returnsData);
        Set<String> ofData = field.byWord(history, withData, 2).keySet();
        if (ofData.isEmpty() && !withData.isEmpty()) {
            return new BitSet(); // A field with many words beside data describes the requests.
        }
        BitSet suspects = unacknowledged(question, field, successes, ofData);
        Set<String> ofSuccesses = field.byWord(history, successes, FEW_WORDS).keySet();
        if (!ofSuccesses.isEmpty()) {
            suspects.or(HistoryFacts.among(flagged, op -> !ofSuccesses.contains(field.at(op))));
        }
        return suspects;
    }

    private static BitSet unacknowledged(Question question, FieldWords field, BitSet successes, Set<String> ofData) {
        History history = question.history;
        BitSet suspects = new BitSet();
        for (int f : successes.stream().map(history::function).distinct().toArray()) {
            BitSet ops = HistoryFacts.among(successes, op -> history.function(op) == f);
            Map<String, BitSet> words = new LinkedHashMap<>(field.byWord(history, ops, Integer.MAX_VALUE));
            if (areCodes(words.values(), ops.cardinality())) {
                words.keySet().removeAll(acknowledgements(question.facts, field, words, ofData));
                words.values().forEach(suspects::or);
            }
        }
        return suspects;
    }

    private static boolean areCodes(Collection<BitSet> words, int operations) {
        int commonest = words.stream().mapToInt(BitSet::cardinality).max().orElse(0);
        return 3 * commonest >= operations || (words.size() <= FEW_WORDS && commonest > 1);
    }

    /** Returns the words that acknowledge one function: those of success or of data, and the one that is read most. */
    private static Set<String> acknowledgements(
            HistoryFacts facts, FieldWords field, Map<String, BitSet> words, Set<String> ofData) {
        Role role = facts.role(words.values().iterator().next().nextSetBit(0));
        Set<String> known = new HashSet<>();
        words.forEach((word, ops) -> {
            // Go records an empty or false field for a read that it does not concern.
            boolean isVouched = ofData.contains(word) && (role == Role.QUERY || !word.matches("|false"));
            if (isVouched || field.usualMeaning(ops.nextSetBit(0)) == Meaning.OK) {
                known.add(word);
            }
        });
        if (words.size() == 1 && role != Role.CAS) {
            return Set.copyOf(words.keySet());
        }
        Function<String, Long> reads = word -> words.getOrDefault(word, new BitSet()).stream()
                .filter(facts::isRead)
                .count();
        String mostRead = Collections.max(
                words.keySet(),
                Comparator.comparing(reads).thenComparing(known::contains).thenComparing(ofData::contains));
        if (role != Role.QUERY && reads.apply(mostRead) > 0) {
            known.add(mostRead);
        }
        if (!known.isEmpty()) {
            return known;
        }
        return Collections.disjoint(words.keySet(), ofData) ? Set.of("true", "1") : ofData;
    }
}
