package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.doubt.HistoryFacts.Role;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.format.FieldRule;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The supposition that a field is the key, or a part of it. Every field is tried whose contents recur, unless it only
 * follows the time or the process.
 *
 * @param yes how to state that it is the key
 * @param no how to state that it is not
 */
record KeyReadings(Question question, FieldWords field, String yes, String no) {
    static @Nullable Doubt ofPass(Question question) {
        for (KeyReadings key : of(question)) {
            CheckResult trial = key.check(question.history);
            if (trial.validity() != Validity.VALID) {
                return key.ask(trial, trial.validity());
            }
        }
        return null;
    }

    static List<KeyReadings> of(Question question) {
        History history = question.history;
        ConfiguredModel<?> model = question.model();
        boolean hasKeys = history.size() > 0 && history.key(0) != History.NONE;
        List<KeyReadings> found = new ArrayList<>();
        Origin.File file = history.origin().file();
        if (model == null || !model.perKey() || file == null || (hasKeys && !question.isViolated())) {
            return found;
        }
        if (!hasKeys && history.keys().size() > 2 && lacksSomeKeys(history)) {
            FieldWords recorded = new FieldWords(
                    "key", false, op -> FieldRule.text(history.recorded(op).key()));
            found.add(new KeyReadings(question, recorded, "give every operation its :key", "--single-key"));
        }
        if (!hasKeys && !question.hasOwnModel() && namesLocks(history, question.isViolated())) {
            FieldWords values = new FieldWords(
                    "value", false, op -> FieldRule.text(history.values().get(history.argument(op))));
            found.add(new KeyReadings(
                    question,
                    values,
                    FieldRule.option(List.of("key=" + file.nameOf("value"))),
                    Doubt.Kind.FIELDS.option()));
        }
        for (FieldWords field : FieldWords.ofOperations(history)) {
            if (mayBeKey(question, field)) {
                boolean hasGaps = IntStream.range(0, history.size())
                        .anyMatch(op -> field.at(op).isEmpty());
                String yes = hasKeys
                        ? "join both into one key"
                        : hasGaps
                                ? "record it as the key of every operation"
                                : FieldRule.option(List.of("key=" + field.name()));
                found.add(new KeyReadings(question, field, yes, FieldRule.option(List.of("ignore=" + field.name()))));
            }
        }
        return found;
    }

    private static boolean lacksSomeKeys(History history) {
        return IntStream.range(0, history.size())
                .anyMatch(op -> history.recorded(op).key() == null);
    }

    /** Whether the operations on a lock all have values, which differ and are not their processes. */
    private static boolean namesLocks(History history, boolean isViolated) {
        if (!history.functions().contains("acquire")) {
            return false;
        }
        List<@Nullable Object> values = IntStream.range(0, history.size())
                .mapToObj(op -> history.values().get(history.argument(op)))
                .toList();
        int names = new HashSet<>(values).size();
        return !values.contains(null)
                && names > 1
                && (isViolated || names < values.size())
                && IntStream.range(0, history.size())
                        .anyMatch(op -> !Long.valueOf(history.process(op)).equals(values.get(op)));
    }

    private static boolean mayBeKey(Question question, FieldWords field) {
        History history = question.history;
        HistoryFacts evidence = question.evidence();
        Set<String> ofUpdates = new HashSet<>();
        Set<String> ofQueries = new HashSet<>();
        
        for (int op = 0; op < history.size(); op++) {
            if (field.isMissing(history, op)) {
                continue;
            }
            String content = field.at(op);
            // An empty field may stand for a default, but a sparse field would refute nearly every pass.
            if (content.matches("true|false") || (content.isEmpty() && !question.isViolated())) {
                return false;
            }
            (evidence.role(op) == Role.QUERY ? ofQueries : ofUpdates).add(content);
            
        }
        // A field in which queries never meet updates describes the function or the request.
        if (!ofQueries.isEmpty() && ofQueries.stream().noneMatch(ofUpdates::contains)) {
            return false;
        }
        // Separate keys hardly explain a violation by chance, but they refute most passes.
        return question.isViolated()
                ? ofQueries.size() + ofUpdates.size() > 2
                : !field.changes(history).followTime()
                        && !field.followsProcess(history)
                        && 2 * ofQueries.size() <= history.size();
    }

    /**
     * Checks a reading of the question's history with this key. An update without a key or a value, such as an indeterminate
     * delete, is tried at each violated key in turn, and a key that it explains is left out.
     */
    CheckResult check(History read) {
        BitSet movable = question.evidence()
                .where(op -> field.isMissing(question.history, op)
                        && read.outcome(op) == Outcome.INFO
                        && !read.f(op).equals(Operation.READ)
                        && read.argument(op) == Values.NULL);
        CheckResult result = question.check(keyed(read, movable, ""));
        BitSet explained = new BitSet();
        // Each of these updates explains one key at most.
        for (int left = movable.cardinality(); left > 0; left--) {
            BitSet violated = violatedKey(result, movable);
            if (violated.isEmpty() || violated.intersects(explained)) {
                break;
            }
            result = question.check(without(explained, keyed(read, movable, field.at(violated.nextSetBit(0)))));
            explained.or(violated);
        }
        return result;
    }

    /** Returns the operations that have the content of this field at which a check has failed, if it has. */
    private BitSet violatedKey(CheckResult result, BitSet movable) {
        BitSet cited = question.evidence().cited(result);
        cited.andNot(movable);
        return cited.isEmpty()
                ? cited
                : question.evidence()
                        .where(op -> !movable.get(op) && field.at(op).equals(field.at(cited.nextSetBit(0))));
    }

    private History without(BitSet ops, History history) {
        return new WordReading(question, field, ops, WordReading.Meaning.FAIL).applyTo(history);
    }

    /**
     * Returns the history in which the moved operations have this content. The other operations that may concern any key, and
     * the reads of their values, become indeterminate.
     */
    private History keyed(History history, BitSet moved, String content) {
        BitSet unplaced = new BitSet();
        IntStream.range(0, history.size())
                .filter(op ->
                        field.isMissing(question.history, op) && !moved.get(op) && history.outcome(op) != Outcome.FAIL)
                .filter(op -> question.evidence().role(op) != Role.QUERY)
                .forEach(op -> unplaced.set(history.argument(op)));
        History keyed = history.withKeys(op -> {
            String part = moved.get(op) ? content : field.at(op);
            return history.key(op) == History.NONE ? part : List.of(history.key(op), part);
        });
        BitSet omitted = question.evidence()
                .where(op -> field.isMissing(question.history, op)
                        || (question.evidence().role(op) == Role.QUERY && unplaced.get(history.result(op))));
        return omitted.isEmpty()
                ? keyed
                : new WordReading(question, field, omitted, WordReading.Meaning.INFO).applyTo(keyed);
    }

    /** @param then the verdict with this key */
    Doubt ask(CheckResult violation, Validity then) {
        boolean hasKeys = question.history.key(0) != History.NONE;
        String role = hasKeys
                ? "a part of the key"
                : field.name().equals("key") ? "the key, although some operations lack it" : "the key";
        String text = "is \"" + Phrases.shortened(field.name()) + "\" " + role + "?";
        String evidence = question.evidence().cite(violation, op -> " (" + Phrases.shortened(field.at(op)) + ")");
        // A pass may rest on more keys for an operation than the one that it had.
        boolean isOpen = then == Validity.VALID
                && IntStream.range(0, question.history.size())
                        .anyMatch(op ->
                                field.isMissing(question.history, op) && question.history.outcome(op) == Outcome.INFO);
        return question.ask(
                Doubt.Kind.FIELDS, text, evidence, new Doubt.Answer(yes, isOpen ? Validity.UNKNOWN : then), no);
    }
}
