package dev.minos.checker.internal.doubt;

import static dev.minos.checker.Doubt.Kind.FIELDS;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.column.Origin.Layout;
import dev.minos.history.internal.format.FieldRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks the file of a history again with other layouts: its named processes, its times, or its results elsewhere. */
final class FileReadings {
    private FileReadings() {}

    static @Nullable String unexplained(Question question) {
        List<String> open = question.history.origin().unexplained();
        return open.isEmpty() ? mergedNames(question) : open.get(0);
    }

    static @Nullable String mergedNames(Question question) {
        return question.hasOwnModel() ? new ModelInput(question.options.model(), question.history).mergedNames() : null;
    }

    /**
     * Returns a doubt if another layout reverses the verdict. One layout is enough to refute a pass, but a violation
     * may disappear only with all of them.
     */
    static @Nullable Doubt reverse(Question question) {
        Origin.File file = question.history.origin().file();
        List<Layout> layouts = file == null ? List.of() : file.layouts();
        List<String> all = new ArrayList<>();
        for (Layout layout : layouts) {
            Doubt doubt = tried(question, layout, layout.rules());
            if (doubt != null) {
                return doubt;
            }
            all.addAll(layout.rules());
        }
        return layouts.size() > 1 && question.isViolated() ? tried(question, layouts.get(0), all) : null;
    }

    /** Returns a doubt if the reader ignored the keys because some operations lack one, and the keys reverse the verdict. */
    static @Nullable Doubt partialKeys(Question question) {
        History history = question.history;
        ConfiguredModel<?> model = question.model();
        boolean dropsKeys = history.keys().size() > 2 && history.size() > 0 && history.key(0) == History.NONE;
        if (model == null || !model.perKey() || !dropsKeys) {
            return null;
        }
        BitSet keyless = question.facts.where(op -> history.recorded(op).key() == null);
        if (keyless.isEmpty()
                || keyless.stream().anyMatch(op -> history.outcome(op) == Outcome.OK && !question.isViolated())) {
            return null;
        }
        FieldWords recorded = new FieldWords(
                "key", false, op -> FieldRule.text(history.recorded(op).key()));
        CheckResult trial = new KeyReadings(question, List.of(recorded)).check(history);
        String evidence = question.facts.cite(question.isViolated() ? question.result : trial, op -> "");
        var yes = new Doubt.Answer("give every operation its :key", trial.validity());
        return trial.validity() == question.result.validity()
                ? null
                : question.ask(
                        FIELDS, "is \"key\" the key, although some operations lack it?", evidence, yes, "--single-key");
    }

    /** Returns a doubt if a violated history passes with an unused field as the result of its queries. */
    static @Nullable Doubt otherResult(Question question) {
        for (FieldWords field : FieldWords.ofResponses(question.history)) {
            String name = '"' + Phrases.shortened(field.name()) + '"';
            Layout layout = new Layout(
                    false,
                    "the check does not use " + name,
                    "is " + name + " the result?",
                    List.of("output=" + field.name()));
            Doubt doubt = mayHoldResults(question, field) ? tried(question, layout, layout.rules()) : null;
            if (doubt != null) {
                return doubt;
            }
        }
        return null;
    }

    /** Returns whether a query has a written value in the field, or has anything in it while no query returns data. */
    private static boolean mayHoldResults(Question question, FieldWords field) {
        History history = question.history;
        BitSet queries = question.facts.where(
                op -> question.facts.isAnsweredQuery(op) && !field.at(op).isEmpty());
        if (queries.isEmpty() || IntStream.range(0, history.size()).noneMatch(question.facts::returnsData)) {
            return !queries.isEmpty();
        }
        Set<String> written = question.facts.where(op -> question.facts.role(op) != HistoryFacts.Role.QUERY).stream()
                .mapToObj(op -> FieldRule.text(history.values().get(history.argument(op))))
                .collect(Collectors.toSet());
        return queries.stream().allMatch(op -> written.contains(field.at(op)) || !FieldRule.isSet(field.at(op)))
                && queries.stream().anyMatch(op -> written.contains(field.at(op)));
    }

    private static @Nullable Doubt tried(Question question, Layout layout, List<String> rules) {
        Origin.File file = question.history.origin().file();
        Question other;
        try {
            other = file == null ? question : question.about(file.read(rules));
        } catch (IOException | IllegalArgumentException | OutOfMemoryError unfit) {
            return question.isViolated() || !layout.isStated()
                    ? null
                    : FIELDS.ofPass(
                            layout.evidence() + ", and the file cannot be checked with " + FieldRule.option(rules));
        }
        CheckResult result = question.isViolated() ? other.result : ClientOrders.decide(other);
        if (question.isViolated() ? remainsViolated(other) : result.validity() == Validity.VALID) {
            return null;
        }
        boolean isSettled = rules.equals(layout.rules()) && result.validity() != question.result.validity();
        var yes = new Doubt.Answer(FieldRule.option(layout.rules()), isSettled ? result.validity() : Validity.UNKNOWN);
        Question violated = question.isViolated() ? question : other;
        String cited = violated.facts.cite(violated.result, op -> "");
        return question.ask(FIELDS, layout.question(), layout.evidence() + "; " + cited, yes, FIELDS.option());
    }

    private static boolean remainsViolated(Question other) {
        return Question.isRefuted(other.result) && (!other.isViolated() || Acquittals.find(other) == null);
    }
}
