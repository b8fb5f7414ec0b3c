package dev.minos.checker.internal.doubt;

import static dev.minos.checker.Doubt.Kind.FIELDS;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.column.Origin.Layout;
import dev.minos.history.internal.format.FieldRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
        boolean reverses = question.isViolated()
                ? !Question.isRefuted(result) || (other.isViolated() && Acquittals.find(other) != null)
                : result.validity() != Validity.VALID;
        if (!reverses) {
            return null;
        }
        boolean isSettled = rules.equals(layout.rules()) && result.validity() != question.result.validity();
        var yes = new Doubt.Answer(FieldRule.option(layout.rules()), isSettled ? result.validity() : Validity.UNKNOWN);
        Question violated = question.isViolated() ? question : other;
        String cited = violated.evidence().cite(violated.result, op -> "");
        return question.ask(FIELDS, layout.question(), layout.evidence() + "; " + cited, yes, FIELDS.option());
    }
}
