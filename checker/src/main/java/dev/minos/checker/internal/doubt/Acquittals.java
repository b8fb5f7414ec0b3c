package dev.minos.checker.internal.doubt;

import static dev.minos.checker.Doubt.Kind.FIELDS;
import static dev.minos.checker.Doubt.Kind.UNUSED_RESULTS;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Models;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.doubt.HistoryFacts.Role;
import dev.minos.checker.internal.doubt.WordReading.Meaning;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Ground;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for meanings of unused words, and for a key, under which a violation disappears. Each step reads one word of
 * the present counterexample in another way. No step weakens an operation that the file or a word acknowledges.
 * Instances are for one thread.
 *
 * <p>The search may have to give up. Then the violation stands only if it remains when every operation with such a word
 * is indeterminate, which allows all that any of the readings does.
 */
final class Acquittals {
    private static final int MOST_TRIALS = 64;

    private final Question question;
    private final History history;
    private final HistoryFacts evidence;
    private final List<WordReading> readings = new ArrayList<>();
    private final Set<Set<WordReading>> tried = new HashSet<>();

    /** True if some reading stands for several words, which may have different meanings. */
    private boolean hasMergedWords;

    /**
     * Readings that put the violation in doubt.
     *
     * @param passes false if the search gave up there
     */
    private record Lead(List<WordReading> readings, boolean passes) {}

    private Acquittals(Question question) {
        this.question = question;
        this.history = question.history;
        this.evidence = question.evidence();
        if (!question.ignores(FIELDS)) {
            for (FieldWords field : FieldWords.ofResponses(history)) {
                Set<String> usual = field.usual(question);
                if (!field.isContext(question, usual)) {
                    // Free text, such as a message, says something by being there.
                    boolean isFreeText = usual.equals(Set.of(""))
                            && field.byWord(history, FieldWords.MOST_WORDS).isEmpty();
                    suppose(isFreeText ? field.presence() : field, usual);
                }
            }
            supposeTimeouts();
        }
        if (!question.ignores(UNUSED_RESULTS)) {
            UnusedResults results = new UnusedResults(question);
            BitSet refused = results.withOtherValue();
            // Values that compare-and-sets found are many words, which would use up the trials one by one.
            boolean areValues = refused.stream().anyMatch(op -> evidence.isWritten(history.result(op)));
            FieldWords output = new FieldWords("output", false, results::word);
            add(output, areValues ? refused : new BitSet(), Meaning.MISMATCH);
            FieldWords codes = results.codes();
            hasMergedWords = codes.byWord(history, MOST_TRIALS).isEmpty() && !results.areAllIdentifiers();
            suppose(hasMergedWords ? codes.withRareWordsMerged(history) : codes, Set.of());
            add(output, areValues ? new BitSet() : refused, Meaning.MISMATCH);
        }
    }

    static @Nullable Doubt find(Question question) {
        Acquittals search = new Acquittals(question);
        Lead lead = search.search(question::check, question.result);
        if (lead != null) {
            return search.ask(lead);
        }
        for (KeyReadings key : question.ignores(FIELDS) ? List.<KeyReadings>of() : KeyReadings.of(question)) {
            CheckResult result = key.check(question.history);
            if (!Question.isRefuted(result)) {
                return key.ask(question.result, result.validity());
            } else if (result.validity() == Validity.INVALID && search.search(key::check, result) != null) {
                return key.ask(question.result, Validity.UNKNOWN);
            }
        }
        return null;
    }

    /**
     * Returns a doubt about unused results if doubts about fields are ignored. Otherwise the rule that calls
     * {@link #find} covers the results too.
     */
    static @Nullable Doubt ofResultsAlone(Question question) {
        return question.ignores(FIELDS) ? find(question) : null;
    }

    private void suppose(FieldWords field, Set<String> usual) {
        Map<String, BitSet> byWord = field.byWord(history, field.isUnused() ? FieldWords.MOST_WORDS : MOST_TRIALS);

        Acknowledgements acknowledgements = new Acknowledgements(question, field, byWord, usual);
        // A word that seems to acknowledge writes is the last one to ask about.
        List<String> words = new ArrayList<>(byWord.keySet());
        words.sort(Comparator.comparing(acknowledgements::isOfWrites));
        for (String word : words) {
            BitSet ops = Objects.requireNonNull(byWord.get(word));
            boolean isUsual =
                    usual.contains(word) || (word.isEmpty() && !field.isUnused() && !evidence.has(ops, Role.QUERY));
            boolean acknowledges = isUsual || acknowledgements.isOfWrites(word);
            boolean hasWrites = evidence.has(ops, Role.WRITE);
            boolean hasQueries = evidence.has(ops, Role.QUERY);
            // A write may report whether it found its key, too.
            if (!hasWrites || acknowledges || (hasQueries && field.isUnused() && word.equals("false"))) {
                supposeResponse(field, ops, isUsual, hasWrites);
            }
            boolean isAssumed = ops.stream().allMatch(op -> history.ground(op) == Ground.ASSUMED);
            if (!acknowledges && isAssumed && (hasWrites || hasQueries) && (field.isUnused() || !word.isEmpty())) {
                add(field, ops, Meaning.INFO);
            } else if (!isUsual
                    && (hasWrites ? !word.isEmpty() || !acknowledges : !hasQueries || isNoData(field, ops))) {
                add(field, ops, Meaning.FAIL);
            }
        }
    }

    /** Returns whether the word is a result of queries that is unlike every written value, and so may be an error. */
    private boolean isNoData(FieldWords field, BitSet ops) {
        return !field.isUnused() && ops.stream().allMatch(evidence::returnsForeignWord);
    }

    /** Adds the readings in which a word that is no fault says what an operation found. */
    private void supposeResponse(FieldWords field, BitSet ops, boolean isUsual, boolean hasWrites) {
        int first = ops.nextSetBit(0);
        BitSet compareAndSets = HistoryFacts.among(ops, op -> evidence.role(op) == Role.CAS);
        // Each function may mean something else by a flag that is not set.
        boolean isUnset = field.isUnused() && FieldWords.isUnset(field.at(first));
        if (isUnset || compareAndSets.equals(ops)) {
            add(field, compareAndSets, Meaning.MISMATCH);
        }
        if (!isUsual && !field.saysTimeout(first) && !compareAndSets.equals(ops)) {
            BitSet withResult =
                    HistoryFacts.among(ops, op -> evidence.role(op) == Role.QUERY && history.result(op) != Values.NULL);
            add(field, isUnset || hasWrites ? withResult : ops, Meaning.ABSENT);
        }
    }

    /**
     * Adds the readings in which failed updates are indeterminate. A flag of success is false after a timeout too. An
     * error tells such operations from the other failures.
     */
    private void supposeTimeouts() {
        BitSet failed = evidence.where(op -> history.ground(op) == Ground.FLAG && history.outcome(op) == Outcome.FAIL);
        FieldWords errors = new FieldWords("error", false, history::error);
        for (BitSet ops : ErrorShapes.groups(history, errors, failed, FieldWords.MOST_WORDS)) {
            boolean hasError = history.error(ops.nextSetBit(0)) != null;
            if (evidence.has(ops, Role.WRITE) || (hasError && evidence.has(ops, Role.DELETE))) {
                add(hasError ? errors : FieldWords.FALSE_OUTCOME, ops, Meaning.INFO);
            }
        }
    }

    private void add(FieldWords field, BitSet ops, Meaning meaning) {
        if (!ops.isEmpty()) {
            readings.add(new WordReading(question, field, ops, meaning));
        }
    }

    /** Returns the readings that put the violation in doubt, or null if it remains under all readings. */
    private @Nullable Lead search(Function<History, CheckResult> check, CheckResult violation) {
        tried.clear();
        Lead lead = explain(check, history, violation, List.of());
        if (lead == null && hasMergedWords && !readings.isEmpty()) {
            lead = new Lead(readings, false);
        }
        if (lead == null || lead.passes) {
            return lead;
        }
        History weakest = history.rewritten(
                columns -> readings.forEach(one -> one.as(Meaning.INFO).apply(columns)));
        return check.apply(weakest).validity() == Validity.INVALID ? null : lead;
    }

    /**
     * Extends the readings that were {@code made} until the history passes or a limit is reached. Returns null if
     * neither happens.
     */
    private @Nullable Lead explain(
            Function<History, CheckResult> check, History read, CheckResult result, List<WordReading> made) {
        if (result.validity() != Validity.INVALID || readings.isEmpty()) {
            return Question.isRefuted(result) ? null : new Lead(made, result.validity() == Validity.VALID);
        }
        BitSet cited = evidence.cited(result);
        for (WordReading next : readings) {
            List<WordReading> more =
                    Stream.concat(made.stream(), Stream.of(next)).toList();
            // Only the counterexample of a register names all that it needs, except for a write that seemed to fail.
            boolean matters = next.ops().intersects(cited)
                    || !Models.register(question.options.model())
                    || question.model() == null
                    || history.outcome(next.ops().nextSetBit(0)) == Outcome.FAIL;
            if (matters
                    && made.stream()
                            .noneMatch(one -> one.ops().intersects(next.ops())
                                    && one.field().equals(next.field()))
                    && keepsACas(more)
                    && tried.add(Set.copyOf(more))) {
                if (tried.size() > MOST_TRIALS) {
                    return new Lead(more, false);
                }
                History other = next.applyTo(read);
                Lead found = explain(check, other, check.apply(other), more);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /**
     * Returns whether the readings leave a cas that succeeded, where one is needed. A word that only compare-and-sets
     * have may mean a failure only if another word is left for their successes.
     */
    private boolean keepsACas(List<WordReading> made) {
        BitSet left = evidence.where(op -> history.outcome(op) == Outcome.OK && evidence.role(op) == Role.CAS);
        made.forEach(reading -> left.andNot(reading.ops()));
        return !left.isEmpty()
                || made.stream()
                        .noneMatch(one -> one.meaning() == Meaning.FAIL
                                && one.ops().stream().allMatch(op -> evidence.role(op) == Role.CAS));
    }

    /**
     * Returns the doubt for a lead. It asks about one word at a time, so that each answer is true or false as a whole.
     */
    private Doubt ask(Lead lead) {
        WordReading first = lead.readings.get(0);
        Validity then = lead.passes && lead.readings.size() == 1 ? Validity.VALID : Validity.UNKNOWN;
        int op = first.shown(question.result);
        boolean isResult =
                first.field().name().equals("output") && !first.field().isUnused();
        Doubt.Kind kind = isResult ? UNUSED_RESULTS : FIELDS;
        boolean dropsResponse = isResult
                ? first.meaning() == Meaning.FAIL && evidence.role(op) == Role.QUERY
                : first.meaning() == Meaning.INFO;
        if (dropsResponse
                && history.outcome(op) == Outcome.OK
                && !evidence.has(first.ops(), Role.WRITE)
                && !first.field().saysTimeout(op)) {
            // A word that no write shares is more often a response than a fault.
            WordReading absent = first.as(Meaning.ABSENT);
            var answers = List.of(
                    new Doubt.Answer(absent.action(op), absent.check().validity()),
                    new Doubt.Answer(first.action(op), then));
            return new Doubt(kind, Validity.INVALID, first.evidence(op), absent.text(op), answers);
        }
        Meaning asRead = history.outcome(op) == Outcome.OK ? Meaning.OK : Meaning.FAIL;
        return first.ask(kind, question.result, then, first.denial(kind, asRead));
    }
}
