package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.MutexModel;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.format.FieldRule;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The supposition that unused fields are the key, or a part of it.
 *
 * @param parts one field, or two
 */
record KeyReadings(Question question, List<FieldWords> parts) {
    /** Of so many fields, each pair is tried too. */
    private static final int MOST_PAIRED = 4;

    /** Returns the fields, and pairs of them, that may be the key. */
    static List<KeyReadings> of(Question question) {
        ConfiguredModel<?> model = question.model();
        if (model == null || !model.perKey() || question.history.origin().file() == null) {
            return List.of();
        }
        List<FieldWords> fields = new ArrayList<>(FieldWords.ofOperations(question.history));
        fields.removeIf(
                field -> isFlag(question.history, field) || !new KeyReadings(question, List.of(field)).mayBeKey());
        List<KeyReadings> found = new ArrayList<>();
        if (namesLocks(question)) {
            History history = question.history;
            fields.add(new FieldWords(
                    "value", false, op -> FieldRule.text(history.values().get(history.argument(op)))));
        }
        fields.forEach(field -> found.add(new KeyReadings(question, List.of(field))));
        for (int second = 1; second < Math.min(fields.size(), MOST_PAIRED); second++) {
            for (int first = 0; first < second; first++) {
                KeyReadings pair = new KeyReadings(question, List.of(fields.get(first), fields.get(second)));
                found.addAll(pair.mayBeKey() ? List.of(pair) : List.of());
            }
        }
        return found;
    }

    private static boolean isFlag(History history, FieldWords field) {
        return IntStream.range(0, history.size()).mapToObj(field::at).allMatch(word -> word.matches("true|false|"));
    }

    /** Returns whether the operations on a lock without a key all have values, and these are not their processes. */
    private static boolean namesLocks(Question question) {
        History history = question.history;
        if (!question.isOf(MutexModel.class) || history.key(0) != History.NONE) {
            return false;
        }
        IntPredicate namesProcess =
                op -> Long.valueOf(history.process(op)).equals(history.values().get(history.argument(op)));
        return IntStream.range(0, history.size()).noneMatch(op -> history.argument(op) == Values.NULL)
                && !IntStream.range(0, history.size()).allMatch(namesProcess);
    }

    private List<Object> key(int op) {
        List<Object> key = new ArrayList<>(List.of(question.history.key(op)));
        parts.forEach(part -> key.add(part.at(op)));
        return key;
    }

    /**
     * Returns whether the fields may be a key. They differ within a function, unlike a code of success, and they recur, unlike
     * the id of a request. If some operations lack them, they must recur from an update to a query, if anything queries.
     */
    private boolean mayBeKey() {
        History history = question.history;
        FieldWords field = parts.get(0);
        Map<Integer, String> firsts = new HashMap<>();
        if (IntStream.range(0, history.size())
                .allMatch(op -> firsts.computeIfAbsent(history.function(op), f -> field.at(op))
                        .equals(field.at(op)))) {
            return false;
        }
        boolean countsAny = IntStream.range(0, history.size()).noneMatch(question.facts::isAnsweredQuery)
                || IntStream.range(0, history.size())
                        .noneMatch(op -> history.outcome(op) == Outcome.OK
                                && field.at(op).isEmpty());
        Set<List<Object>> seen = new HashSet<>();
        for (int op = 0; op < history.size(); op++) {
            boolean isQuery = question.facts.role(op) == HistoryFacts.Role.QUERY;
            if (isQuery && history.outcome(op) != Outcome.OK) {
                continue;
            }
            boolean recurs = isQuery && !countsAny ? seen.contains(key(op)) : !seen.add(key(op));
            if (recurs && (isQuery || countsAny)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the indeterminate operations that lack a part of the key, as they do if only responses have it. */
    private BitSet unplaced() {
        return question.facts.where(op -> question.history.outcome(op) == Outcome.INFO
                && parts.stream().anyMatch(part -> part.at(op).isEmpty()));
    }

    /** Checks a reading of the question's history with this key. An operation that may have any key counts for each. */
    CheckResult check(History read) {
        BitSet unplaced = unplaced();
        History keyed = read.withKeys(this::key);
        if (unplaced.isEmpty()) {
            return question.check(keyed);
        }
        CheckResult result = question.result;
        for (int key : IntStream.range(0, read.size())
                .filter(op -> !unplaced.get(op))
                .map(keyed::key)
                .distinct()
                .toArray()) {
            result = question.check(read.select(op -> unplaced.get(op) || keyed.key(op) == key));
            if (result.validity() != Validity.VALID) {
                break;
            }
        }
        return result;
    }

    /** Returns the rule of {@code --field} that states this key. */
    String rule() {
        Origin.File file = Objects.requireNonNull(question.history.origin().file());
        Stream<String> names = parts.stream().map(part -> part.isUnused() ? part.name() : file.nameOf(part.name()));
        Stream<String> present = Stream.of(file.nameOf("key")).filter(name -> hasKeys() && FieldRule.isPrintable(name));
        return Stream.concat(names, present).collect(Collectors.joining("+", "key=", ""));
    }

    /** Returns whether a rule is enough. It is not beside independent keys, or if some operations lack the only key. */
    boolean canBeStated() {
        if (question.history.origin().keyField().equals("value")) {
            return false;
        }
        return hasKeys()
                || parts.size() > 1
                || IntStream.range(0, question.history.size())
                        .noneMatch(op -> parts.get(0).at(op).isEmpty());
    }

    boolean isOnly(FieldWords field) {
        return parts.size() == 1 && parts.get(0).name().equals(field.name());
    }

    private boolean hasKeys() {
        return question.history.key(0) != History.NONE;
    }

    String text() {
        String names =
                parts.stream().map(part -> Phrases.shortened(part.name())).collect(Collectors.joining("+"));
        return "is \"" + names + (hasKeys() ? "\" a part of the key?" : "\" the key?");
    }

    String evidence() {
        return question.facts.cite(
                question.result, op -> " (" + Phrases.shortened(parts.get(0).at(op)) + ")");
    }
}
