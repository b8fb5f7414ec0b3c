package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.doubt.HistoryFacts.Role;
import dev.minos.checker.internal.model.RegisterModel;
import dev.minos.checker.internal.normal.FailedCas;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.convention.Meaning;
import dev.minos.history.internal.format.FieldRule;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a pass again with the words that the check left out although there is evidence that they are responses. The evidence
 * is that a word says so by its {@linkplain UsualNames usual meaning}, or that it comes where an absence or a mismatch would,
 * while the file states none. A word that a write has too is a fault, unless it says nothing but "not found".
 */
final class UnheardResponses {
    /** An unused field with more different words than this holds no responses. */
    private static final int MOST_WORDS = 64;

    /** An error that stays with its key is evidence once it has come again so many times. */
    private static final int LEAST_REPEATS = 2;

    private static final Pattern PLAIN_ABSENCE = Pattern.compile("(?i)404|(key.)?not.?found");

    private final Question question;
    private final History history;
    private final HistoryFacts facts;
    private @Nullable Boolean readsAbsence;
    private @Nullable Boolean statesMismatch;
    private @Nullable BitSet answered;

    private UnheardResponses(Question question) {
        this.question = question;
        history = question.history;
        facts = question.facts;
    }

    /** Many tests record "not found" as an error, and Go returns a false flag for it. */
    static @Nullable Doubt ofErrors(Question question) {
        History history = question.history;
        UnheardResponses words = new UnheardResponses(question);
        BitSet failed = question.facts.where(op -> history.outcome(op) != Outcome.OK && !history.refused(op));
        if (failed.stream().noneMatch(words::mayHaveFoundNothing)) {
            return null;
        }
        BitSet bare = HistoryFacts.among(failed, op -> history.error(op) == null);
        failed.andNot(bare);
        List<WordReading> readings = new ArrayList<>(words.responses(FieldWords.errors(history), failed));
        for (FieldWords field : FieldWords.ofResponses(history)) {
            readings.addAll(words.responses(
                    field, HistoryFacts.among(bare, op -> !field.at(op).isEmpty())));
        }
        // A failure without a word may mean one thing for a cas, and another for a read. Writes show that it is a
        // fault.
        BitSet flagged = HistoryFacts.among(bare, op -> history.ground(op) == Ground.FLAG);
        BitSet refusals = HistoryFacts.among(
                bare,
                op -> history.outcome(op) == Outcome.FAIL
                        && (question.facts.role(op) == Role.CAS || question.facts.role(op) == Role.WRITE));
        FieldWords ofRefusals = refusals.intersects(flagged) ? FieldWords.falseOutcome() : FieldWords.errors(history);
        readings.addAll(words.responses(ofRefusals, refusals));
        readings.addAll(words.responses(
                FieldWords.falseOutcome(), HistoryFacts.among(flagged, op -> question.facts.role(op) != Role.CAS)));
        return words.tried(Doubt.Kind.FAILED_OPERATIONS, readings);
    }

    static @Nullable Doubt ofFields(Question question) {
        UnheardResponses words = new UnheardResponses(question);
        List<WordReading> readings = new ArrayList<>();
        for (FieldWords field : FieldWords.ofResponses(question.history)) {
            readings.addAll(words.denials(field, question.facts.where(words::isUnruledSuccess)));
        }
        return words.tried(Doubt.Kind.FIELDS, readings);
    }

    static @Nullable Doubt ofResults(Question question) {
        UnheardResponses words = new UnheardResponses(question);
        BitSet ops = HistoryFacts.among(question.updatesWithResults(), words::isUnruledSuccess);
        return words.tried(Doubt.Kind.UNUSED_RESULTS, words.denials(UnusedResults.words(question), ops));
    }

    private boolean isUnruledSuccess(int op) {
        return history.outcome(op) == Outcome.OK && !history.ground(op).isRuled();
    }

    /** A rule and a stated {@code info} are settled, but a {@code fail} says only that there was no effect. */
    private boolean mayHaveFoundNothing(int op) {
        if (history.ended(op) == History.NEVER || history.ground(op).isRuled() || facts.role(op) == Role.WRITE) {
            return false;
        } else if (facts.role(op) == Role.CAS && question.options.failedCas() != FailedCas.MISMATCH) {
            return false;
        }
        return history.outcome(op) == Outcome.FAIL || history.ground(op) == Ground.ASSUMED;
    }

    /** Returns a reading for each word of these unsuccessful operations that seems to mean an absent key or a mismatch. */
    private List<WordReading> responses(FieldWords field, BitSet failed) {
        List<WordReading> readings = new ArrayList<>();
        for (BitSet ops : field.byWord(history, failed, field.isUnused() ? MOST_WORDS : Integer.MAX_VALUE)
                .values()) {
            BitSet open = HistoryFacts.among(ops, this::mayHaveFoundNothing);
            boolean isFault = facts.has(ops, Role.WRITE)
                    && !PLAIN_ABSENCE.matcher(field.at(ops.nextSetBit(0))).matches();
            Meaning meaning = open.isEmpty() || isFault ? null : likelyMeaning(field, open);
            if (meaning != null) {
                readings.add(new WordReading(history, field, open, meaning));
            }
        }
        return readings;
    }

    private @Nullable Meaning likelyMeaning(FieldWords field, BitSet ops) {
        int first = ops.nextSetBit(0);
        Meaning usual = field.usualMeaning(first);
        boolean isFalse = field.name().equals("outcome");
        if (usual == Meaning.ABSENT) {
            return usual;
        } else if (usual == null ? field.isUnused() : usual != Meaning.FAIL) {
            return null;
        } else if (ops.stream().allMatch(op -> facts.role(op) == Role.CAS)) {
            // A stated failure needs more evidence than its word, and that of an event stands as it does for Knossos.
            boolean isStated = history.ground(first) == Ground.STATED;
            boolean saysSo = !isStated && (isFalse || usual != null);
            boolean actsSo = (!isStated || history.origin().isOfRows()) && mostlyExpectOtherValues(ops);
            return (saysSo || actsSo) && !statesMismatch() ? Meaning.MISMATCH : null;
        } else if (usual != null || readsAbsence()) {
            return null;
        }
        return isFalse || ops.stream().anyMatch(this::isOfAbsentKey) || staysWithKeys(ops) ? Meaning.ABSENT : null;
    }

    private boolean mostlyExpectOtherValues(BitSet ops) {
        long others = ops.stream()
                .filter(op -> history.expected(op) != facts.lastSeen(op))
                .count();
        return 2 * others > ops.cardinality();
    }

    /** After a fault the value is read again, but a lost key stays lost until it is written, while other keys are read. */
    private boolean staysWithKeys(BitSet ops) {
        Map<Integer, Integer> firstErrors = new HashMap<>();
        int repeats = 0;
        for (int op : ops.stream().filter(one -> facts.previous(one) >= 0).toArray()) {
            int before = facts.previous(op);
            int after = facts.next(before);
            boolean isBetween =
                    history.ended(before) < history.invoked(op) && history.ended(op) < history.invoked(after);
            if (isBetween && facts.isAnsweredQuery(after) && history.result(after) == facts.lastSeen(op)) {
                return false;
            }
            int first = firstErrors.computeIfAbsent(before, none -> op);
            repeats += answered().previousSetBit(op) > first ? 1 : 0;
        }
        return repeats >= LEAST_REPEATS && question.isOf(RegisterModel.class);
    }

    private BitSet answered() {
        answered = answered == null ? facts.where(facts::isAnsweredQuery) : answered;
        return answered;
    }

    private boolean statesMismatch() {
        statesMismatch =
                statesMismatch == null ? IntStream.range(0, history.size()).anyMatch(history::refused) : statesMismatch;
        return statesMismatch;
    }

    private boolean isOfAbsentKey(int op) {
        return facts.role(op) == Role.QUERY && facts.precedesAllWrites(op);
    }

    private boolean readsAbsence() {
        readsAbsence =
                readsAbsence == null ? IntStream.range(0, history.size()).anyMatch(facts::findsNothing) : readsAbsence;
        return readsAbsence;
    }

    /** Returns a reading for each word of these successful operations that says that they failed or found nothing. */
    private List<WordReading> denials(FieldWords field, BitSet successes) {
        List<WordReading> readings = new ArrayList<>();
        field.byWord(history, successes, MOST_WORDS).forEach((word, ops) -> {
            Meaning usual = word.isEmpty() ? null : field.usualMeaning(ops.nextSetBit(0));
            BitSet concerned = HistoryFacts.among(ops, op -> concerns(usual, word, op));
            if (usual != null && !concerned.isEmpty()) {
                readings.add(new WordReading(history, field, concerned, usual));
            }
        });
        return readings;
    }

    /** Go records false for a flag that does not concern an operation, so only a query can say "found: false". */
    private boolean concerns(@Nullable Meaning usual, String word, int op) {
        if (usual == Meaning.FAIL) {
            return facts.role(op) != Role.QUERY;
        } else if (usual != Meaning.ABSENT || facts.findsNothing(op)) {
            return false;
        }
        return word.equals("false") ? facts.role(op) == Role.QUERY : facts.role(op) != Role.WRITE;
    }

    /** Returns a doubt unless the history passes in all readings. It is about one word, if possible one that is enough. */
    private @Nullable Doubt tried(Doubt.Kind kind, List<WordReading> readings) {
        CheckResult trial =
                readings.isEmpty() ? question.result : question.check(WordReading.applyAll(readings, history));
        if (trial.validity() == Validity.VALID || trial.equals(Trials.UNFIT)) {
            return null;
        }
        BitSet cited = facts.cited(trial);
        WordReading reading = readings.stream()
                .filter(one -> one.ops().intersects(cited))
                .findFirst()
                .orElse(readings.get(0));
        Validity then = readings.size() == 1
                ? trial.validity()
                : question.check(reading.applyTo(history)).validity();
        int op = reading.shown(cited);
        var yes = new Doubt.Answer(reading.action(), then == Validity.VALID ? Validity.UNKNOWN : then);
        return question.ask(kind, reading.question(op), reading.evidence(op), yes, denial(kind, reading));
    }

    /** Returns how to state that the word means what was read. */
    private String denial(Doubt.Kind kind, WordReading reading) {
        if (reading.field().isUnused()) {
            return FieldRule.option(List.of("ignore=" + reading.field().name()));
        }
        boolean isIndeterminate = reading.ops().stream().anyMatch(op -> history.outcome(op) == Outcome.INFO);
        List<String> rules =
                reading.as(isIndeterminate ? Meaning.INFO : Meaning.FAIL).rules();
        return rules.isEmpty() || kind != Doubt.Kind.FAILED_OPERATIONS ? kind.option() : FieldRule.option(rules);
    }
}
