package dev.minos.checker.internal.doubt;

import static dev.minos.checker.Doubt.Kind.FAILED_OPERATIONS;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.doubt.HistoryFacts.Role;
import dev.minos.checker.internal.doubt.WordReading.Meaning;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.checker.internal.normal.FailedCas;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Ground;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Models ignore failed operations, but many tests record a response such as "not found" as an error. An error is a
 * fault if an update has it beside a stated {@code info}, or if two of three signs agree: writes share it, a key
 * outlives it, and the history reports absence in another way. A bare {@code fail} is such an error too. This
 * class checks a pass again with every other error as a response.
 */
final class FailedOperations {
    private final Question question;
    private final History history;
    private final HistoryFacts evidence;
    private final BitSet unsuccessful;
    private final List<WordReading> readings = new ArrayList<>();

    private FailedOperations(Question question, BitSet unsuccessful) {
        this.question = question;
        this.history = question.history;
        this.evidence = question.evidence();
        this.unsuccessful = unsuccessful;
    }

    static @Nullable Doubt responses(Question question) {
        History history = question.history;
        for (int op = 0; op < history.size(); op++) {
            if (isOpen(history, op)) {
                BitSet all =
                        question.evidence().where(any -> history.outcome(any) != Outcome.OK && !history.refused(any));
                return new FailedOperations(question, all).find();
            }
        }
        return null;
    }

    /**
     * Returns whether an unsuccessful operation may have had a response. A stated {@code info} and a rule are settled.
     * A {@code fail} only says that there was no effect.
     */
    private static boolean isOpen(History history, int op) {
        Outcome outcome = history.outcome(op);
        return outcome != Outcome.OK
                && !history.refused(op)
                && history.ended(op) != History.NEVER
                && (outcome == Outcome.INFO
                        ? history.ground(op) == Ground.ASSUMED
                        : !history.ground(op).isRuled());
    }

    private @Nullable Doubt find() {
        BitSet described = new BitSet();
        for (FieldWords field : FieldWords.ofResponses(history)) {
            // A field explains failures if successful operations have other words in it, and only few.
            var ofSuccesses = field.byWord(history, 2).keySet();
            BitSet ops = HistoryFacts.among(
                    unsuccessful,
                    op -> !ofSuccesses.isEmpty() && !field.at(op).isEmpty() && !ofSuccesses.contains(field.at(op)));
            suppose(field, ops);
            described.or(ops);
        }
        suppose(
                new FieldWords("error", false, history::error),
                HistoryFacts.among(unsuccessful, op -> history.error(op) != null || !described.get(op)));
        for (WordReading reading : question.hasOwnModel() ? readings : List.<WordReading>of()) {
            if (reading.meaning() == Meaning.MISMATCH) {
                return FAILED_OPERATIONS.ofPass(withheld(question, reading.ops().nextSetBit(0)));
            }
        }
        if (readings.isEmpty()) {
            return null;
        }
        CheckResult together =
                question.check(history.rewritten(columns -> readings.forEach(one -> one.apply(columns))));
        if (together.validity() == Validity.VALID) {
            return secondMismatch();
        }
        // The question is about one error, if possible one that is enough by itself.
        BitSet cited = evidence.cited(together);
        readings.sort(Comparator.comparing(one -> !one.ops().intersects(cited)));
        for (WordReading reading :
                readings.subList(0, readings.size() == 1 ? 0 : Math.min(readings.size(), FieldWords.MOST_WORDS))) {
            Doubt doubt = reading.ofPass(FAILED_OPERATIONS, asRead(reading));
            if (doubt != null) {
                return doubt;
            }
        }
        WordReading first = readings.get(0);
        Validity then = readings.size() == 1 ? together.validity() : Validity.UNKNOWN;
        return first.ask(FAILED_OPERATIONS, together, then, first.denial(FAILED_OPERATIONS, asRead(first)));
    }

    private void suppose(FieldWords field, BitSet ops) {
        Collection<BitSet> groups = ErrorShapes.groups(history, field, ops, FieldWords.MOST_WORDS);
        BitSet faults = new BitSet();
        BitSet shared = new BitSet();
        for (BitSet group : groups) {
            String word = field.at(group.nextSetBit(0));
            BitSet updates = HistoryFacts.among(group, op -> showsFault(op, word));
            if (field.saysTimeout(group.nextSetBit(0))) {
                faults.or(group);
            } else if (!updates.isEmpty()) {
                boolean isSettled = updates.stream().anyMatch(this::isStatedInfo);
                (isSettled ? faults : shared).or(group);
                add(field, unacknowledged(group), Meaning.OK);
            }
        }
        BitSet noAbsence = HistoryFacts.among(ops, op -> faults.get(op) || shared.get(op));
        for (BitSet group : groups) {
            if (group.intersects(shared) && (evidence.isOutlived(group) || reportsAbsenceOtherwise(group, noAbsence))) {
                faults.or(group);
            }
        }
        // One fault may name a different node each time.
        BitSet outlived = new BitSet();
        for (BitSet alike : ErrorShapes.groups(history, field, HistoryFacts.among(ops, op -> !faults.get(op)), 1)) {
            if (evidence.has(alike, Role.QUERY) && isReadAgain(alike) && reportsAbsenceOtherwise(alike, noAbsence)) {
                outlived.or(alike);
            }
        }
        for (BitSet group : groups) {
            String word = field.at(group.nextSetBit(0));
            BitSet open = HistoryFacts.among(group, op -> !faults.get(op) && isOpen(history, op) && isTried(op));
            if (open.stream().allMatch(op -> showsFault(op, word))) {
                continue;
            }
            // Without an error, a cas and a read may fail for different reasons.
            boolean findsNothing =
                    group.intersects(shared) || evidence.has(open, Role.QUERY) || evidence.has(open, Role.DELETE);
            BitSet mismatches =
                    HistoryFacts.among(open, op -> evidence.role(op) == Role.CAS && (word.isEmpty() || !findsNothing));
            open.andNot(mismatches);
            add(field, mismatches, Meaning.MISMATCH);
            open.andNot(outlived);
            add(field, open, Meaning.ABSENT);
        }
    }

    private void add(FieldWords field, BitSet ops, Meaning meaning) {
        if (!ops.isEmpty()) {
            boolean isFlag = ops.stream().allMatch(op -> field.at(op).isEmpty() && history.ground(op) == Ground.FLAG);
            readings.add(new WordReading(question, isFlag ? FieldWords.FALSE_OUTCOME : field, ops, meaning));
        }
    }

    private boolean isTried(int op) {
        if (question.hasOwnModel()) {
            return isWithheld(question, op);
        }
        FailedCas stated = question.options.failedCas();
        return evidence.role(op) != Role.CAS || history.outcome(op) == Outcome.INFO || stated == FailedCas.MISMATCH;
    }

    /**
     * Returns whether the operation shows that its word is a fault. An operation without any completion shows nothing
     * about the words of the others.
     */
    private boolean showsFault(int op, String word) {
        Role role = evidence.role(op);
        return (role == Role.WRITE || (role != Role.QUERY && isStatedInfo(op)))
                && (!word.isEmpty() || history.origin().isOfRows() || history.ended(op) != History.NEVER);
    }

    private boolean isStatedInfo(int op) {
        return history.outcome(op) == Outcome.INFO && !isOpen(history, op);
    }

    /**
     * Returns the writes of the group if several have the word in place of an outcome and no write was acknowledged.
     * Otherwise the result is empty.
     */
    private BitSet unacknowledged(BitSet group) {
        BitSet writes = HistoryFacts.among(
                group,
                op -> isOpen(history, op) && history.outcome(op) == Outcome.INFO && evidence.role(op) == Role.WRITE);
        boolean isConstant = writes.cardinality() > 1
                && IntStream.range(0, history.size())
                        .noneMatch(op -> history.outcome(op) == Outcome.OK && evidence.role(op) == Role.WRITE);
        return isConstant ? writes : new BitSet();
    }

    /**
     * Returns whether a key returns data after one of these failures, and no write began in between. Unlike
     * {@link HistoryFacts#isOutlived}, this method allows writes that overlap the failure, which a busy key always has.
     */
    private boolean isReadAgain(BitSet failed) {
        BitSet failing = new BitSet();
        for (int op = 0; op < history.size(); op++) {
            int key = history.key(op) + 1;
            if (failed.get(op)) {
                failing.set(key);
            } else if (failing.get(key) && evidence.returnsData(op)) {
                return true;
            } else if (history.outcome(op) != Outcome.FAIL && history.f(op).equals(Operation.WRITE)) {
                failing.clear(key);
            }
        }
        return false;
    }

    /**
     * Returns whether the history reports keys that were never written with nil, or with an error that is not among
     * these.
     */
    private boolean reportsAbsenceOtherwise(BitSet failed, BitSet noAbsence) {
        BitSet written = new BitSet();
        BitSet deleted = new BitSet();
        boolean readsNil = false;
        boolean hasOtherError = false;
        boolean isOfNewKey = false;
        for (int op = 0; op < history.size() && !readsNil; op++) {
            int key = history.key(op) + 1;
            if (failed.get(op) && evidence.role(op) != Role.WRITE) {
                isOfNewKey |= !written.get(key);
            } else if (evidence.role(op) == Role.QUERY) {
                readsNil = history.outcome(op) == Outcome.OK && !deleted.get(key) && evidence.findsNothing(op);
                hasOtherError |= !written.get(key) && isOpen(history, op) && !noAbsence.get(op);
            } else if (history.outcome(op) != Outcome.FAIL) {
                written.set(key);
                deleted.set(key, deleted.get(key) || evidence.role(op) == Role.DELETE);
            }
        }
        return readsNil || (hasOtherError && !isOfNewKey);
    }

    /**
     * Returns a doubt about the meaning of a refusal, or null. If compare-and-sets are refused in just two ways, one of
     * them may say that the key is absent.
     */
    private @Nullable Doubt secondMismatch() {
        List<WordReading> ways = readings.stream()
                .filter(one -> one.meaning() == Meaning.MISMATCH && !one.field().isUnused())
                .sorted(Comparator.comparingInt(one -> one.ops().cardinality()))
                .toList();
        if (ways.isEmpty() || ways.size() + (evidence.where(history::refused).isEmpty() ? 0 : 1) != 2) {
            return null;
        }
        List<@Nullable Doubt> doubts = ways.stream()
                .map(way -> way.as(Meaning.ABSENT).ofPass(FAILED_OPERATIONS, Meaning.MISMATCH))
                .toList();
        return doubts.stream().anyMatch(Objects::isNull) ? null : doubts.get(0);
    }

    /**
     * Returns the meaning that the operations have as they were read. For a read, a definite failure and an unknown
     * outcome are the same.
     */
    private Meaning asRead(WordReading reading) {
        return reading.ops().stream()
                        .anyMatch(op -> history.outcome(op) == Outcome.INFO
                                && !history.f(op).equals(Operation.READ))
                ? Meaning.INFO
                : Meaning.FAIL;
    }

    /**
     * Returns the evidence for a doubt if a model of the user's own does not get a cas that has seen the state, and
     * otherwise null.
     */
    static @Nullable String withheld(Question question) {
        History history = question.history;
        for (int op = 0; question.hasOwnModel() && op < history.size(); op++) {
            if (history.refused(op) && isWithheld(question, op)) {
                return withheld(question, op);
            }
        }
        return null;
    }

    private static String withheld(Question question, int op) {
        return "the model " + question.options.model().name() + " does not get failed operations, such as "
                + question.evidence().name(op) + "; override constrains to check what they saw";
    }

    private static boolean isWithheld(Question question, int op) {
        Operation given = new ModelInput(question.options.model(), question.history).get(op);
        return given.outcome() == Outcome.INFO
                || (given.outcome() == Outcome.FAIL && !question.options.model().constrains(given));
    }
}
