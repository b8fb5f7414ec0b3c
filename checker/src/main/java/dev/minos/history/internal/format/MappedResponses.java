package dev.minos.history.internal.format;

import dev.minos.history.Operation;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.OutcomeRules.Completion;
import dev.minos.history.internal.format.Spellings.Spelling;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the rules of {@code --field} say about the response of an operation, in a row or an event. One thread, one file. */
final class MappedResponses {
    private final boolean namesOutput;
    private final List<RuleMatcher> matchers;
    private final OutcomeRules outcomes;

    /** The fields that lost their content, each with the meaning whose field was null. */
    private final Map<String, String> erased = new TreeMap<>();

    private boolean isSampling;

    /** Whether an empty output of a row was a read of nothing. */
    boolean hasEmptyReads;

    MappedResponses(List<FieldRule> rules, List<RuleMatcher> matchers) {
        namesOutput = rules.stream().anyMatch(rule -> rule.meaning().equals("output"));
        this.matchers = matchers;
        outcomes = new OutcomeRules(rules);
    }

    boolean namesOutput() {
        return namesOutput;
    }

    /** From here on, unknown outcomes stay as they are. */
    void sample() {
        isSampling = true;
    }

    /** A standard field had content where the field that is named in its place was null. */
    void noteShadowed(String name) {
        erased.put(name, name);
    }

    List<String> shadowed() {
        return erased.keySet().stream()
                .filter(name -> name.equals(erased.get(name)))
                .toList();
    }

    boolean readsNil(int codeOfOutput, String f) {
        return namesOutput && codeOfOutput == Cells.NULL && Functions.QUERIES.contains(f);
    }

    void noteErased(String name, @Nullable Object content) {
        if (FieldRule.isSet(content)) {
            erased.putIfAbsent(BadInput.brief(name), "output");
        }
    }

    static Completion completion(Row record, String f, String statedField, Spelling stated, List<RuleMatcher> matched) {
        boolean isNull = stated.plain().equals("null");
        return new Completion(
                record.line(),
                f,
                statedField,
                isNull ? "" : stated.text(),
                stated.plain(),
                record.error() == null ? null : record.header().name(Column.ERROR),
                matched);
    }

    /** An unknown word gets a stand-in, so that the reader goes on until {@link #report} can list all such words. */
    String outcome(Completion completion) {
        return isSampling ? outcomeOrWord(completion) : Objects.requireNonNullElse(outcomes.decide(completion), "info");
    }

    /** An unknown word stays as it is. */
    String outcomeOrWord(Completion completion) {
        return Objects.requireNonNullElse(outcomes.decide(completion), completion.stated());
    }

    /** Marks the record with the {@link Ground} of its outcome. Returns what to record: only a query or delete finds nothing. */
    static String settle(Completion completion, String outcome, Table table, int record) {
        Ground ground = completion.stated().isEmpty()
                ? Ground.ASSUMED
                : completion.word().equals("false") ? Ground.FLAG : Ground.STATED;
        if (says(completion.matched(), outcome)) {
            ground = outcome.equals("absent") ? Ground.ABSENT : Ground.RULED;
        }
        table.marks.set(record, ground.ordinal());
        boolean fails = ground == Ground.ABSENT
                && !Functions.isQuery(completion.f())
                && !completion.f().equals(Operation.DELETE);
        return fails ? "fail" : outcome;
    }

    /** What the latest record, if it is a delete, says about whether its key existed. That becomes its result. */
    @Nullable
    Boolean foundByDelete(String f, String outcome) {
        if (!f.equals(Operation.DELETE)) {
            return null;
        } else if (outcome.equals("absent")) {
            return false;
        }
        return outcome.equals("ok") && matchers.stream().anyMatch(RuleMatcher::deniesAbsence) ? Boolean.TRUE : null;
    }

    static boolean says(List<RuleMatcher> matched, String meaning) {
        for (int i = 0; i < matched.size(); i++) {
            if (matched.get(i).rule.meaning().equals(meaning)) {
                return true;
            }
        }
        return false;
    }

    void report(Consumer<String> notes, Consumer<String> unexplained) {
        for (String name : erased.keySet()) {
            notes.accept('"' + name + "\" is ignored where the field that --field names in its place is null");
        }
        outcomes.report(notes, unexplained);
    }
}
