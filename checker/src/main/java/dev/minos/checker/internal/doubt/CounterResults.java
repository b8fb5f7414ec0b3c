package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.doubt.HistoryFacts.Role;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.checker.internal.model.ReturningCounter;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.format.FieldRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks the pass of a counter again with an unused field as the value that its updates return. */
final class CounterResults {
    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");

    private CounterResults() {}

    static @Nullable Doubt ofPass(Question question) {
        ConfiguredModel<?> model = question.model();
        Origin.File file = question.history.origin().file();
        if (model == null || file == null) {
            return null;
        }
        for (FieldWords field : FieldWords.ofResponses(question.history)) {
            Doubt doubt = mayBeResults(question, field) ? tried(question, model, file, field) : null;
            if (doubt != null) {
                return doubt;
            }
        }
        return null;
    }

    /**
     * Returns whether every successful update of a counter has an integer in the field, and reads their result or nothing. A
     * constant is an acknowledgement, unless a read shows that the field holds results.
     */
    static boolean mayBeResults(Question question, FieldWords field) {
        ConfiguredModel<?> model = question.model();
        if (model == null
                || !(model.base() instanceof CounterModel)
                || question.guarantee != Doubts.Guarantee.LINEARIZABILITY) {
            return false;
        }
        History history = question.history;
        Set<String> ofUpdates = new HashSet<>();
        boolean holdsReads = false;
        for (int op = 0; op < history.size(); op++) {
            String content = field.at(op);
            boolean isQuery = question.evidence().role(op) == Role.QUERY;
            if (history.outcome(op) != Outcome.OK || (isQuery && content.isEmpty())) {
                continue;
            } else if (!INTEGER.matcher(content).matches()
                    || (isQuery
                            && !content.equals(FieldRule.text(history.values().get(history.result(op)))))) {
                return false;
            }
            holdsReads |= isQuery;
            if (!isQuery && ofUpdates.size() < 2) {
                ofUpdates.add(content);
            }
        }
        return ofUpdates.size() >= (holdsReads ? 1 : 2);
    }

    /** Returns a doubt unless the contents are right as the new values, or as the previous ones. */
    private static @Nullable Doubt tried(
            Question question, ConfiguredModel<?> model, Origin.File file, FieldWords field) {
        List<String> rules = rules(question, file, field);
        CheckResult asNew;
        CheckResult asPrevious;
        try {
            History read = file.read(rules);
            asNew = question.check(read, returning(model, true));
            asPrevious = asNew.validity() == Validity.VALID ? asNew : question.check(read, returning(model, false));
        } catch (IOException | IllegalArgumentException | OutOfMemoryError unfit) {
            asNew = CheckResult.unknown(unfit.toString());
            asPrevious = asNew;
        }
        if (asPrevious.validity() == Validity.VALID) {
            return null;
        }
        return question.ask(
                Doubt.Kind.FIELDS,
                "is \"" + Phrases.shortened(field.name()) + "\" the value that an update returns?",
                question.evidence().cite(asNew, op -> " (" + field.at(op) + ")"),
                new Doubt.Answer(
                        FieldRule.option(rules) + " with --model add-and-get or get-and-add",
                        asNew.validity() == asPrevious.validity() ? asNew.validity() : Validity.UNKNOWN),
                FieldRule.option(List.of("ignore=" + field.name())));
    }

    /** Returns the rules that make the field the output. Reads that leave it empty keep their results. */
    private static List<String> rules(Question question, Origin.File file, FieldWords field) {
        HistoryFacts evidence = question.evidence();
        List<String> rules = new ArrayList<>(List.of("output=" + field.name()));
        if (!evidence.where(op -> evidence.returnsData(op) && field.at(op).isEmpty())
                .isEmpty()) {
            String results = file.nameOf("output");
            rules.add("output=" + results);
            if (results.equals(file.nameOf("value"))) {
                rules.add("value=" + results);
            }
        }
        return rules;
    }

    private static ConfiguredModel<?> returning(ConfiguredModel<?> plain, boolean returnsNew) {
        return new ConfiguredModel<>(new ReturningCounter(returnsNew), plain.values(), plain.nilRead(), plain.perKey());
    }
}
