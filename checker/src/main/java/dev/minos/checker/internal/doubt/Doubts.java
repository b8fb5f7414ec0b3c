package dev.minos.checker.internal.doubt;

import static dev.minos.checker.Doubt.Kind.FAILED_OPERATIONS;
import static dev.minos.checker.Doubt.Kind.FIELDS;
import static dev.minos.checker.Doubt.Kind.NOTHING_OBSERVED;
import static dev.minos.checker.Doubt.Kind.OBJECT_IDENTITIES;
import static dev.minos.checker.Doubt.Kind.TOLERATED_ANOMALIES;
import static dev.minos.checker.Doubt.Kind.TORN_LINE;
import static dev.minos.checker.Doubt.Kind.UNUSED_RESULTS;
import static dev.minos.checker.Validity.INVALID;
import static dev.minos.checker.Validity.VALID;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Every check ends here: if there is evidence for another reading that reverses the verdict, the verdict is unknown.
 * The first doubt counts, so those that an option settles come first. What only a checker's own pass over the history
 * finds, it raises itself with {@link #raise}.
 */
public final class Doubts {
    /** The kind of guarantee that is checked. */
    public enum Guarantee {
        LINEARIZABILITY,
        /** The guarantee is a model's invariant, or a staleness bound. */
        WEAKER,
        ISOLATION,
        BANK
    }

    /** Decides another history, or the same history with other options. */
    public interface Check {
        CheckResult apply(History history, CheckOptions options);

        /** Decides a pass of linearizability again with the order of every client, in a bounded number of steps if it is brief. */
        default CheckResult withClientOrders(History history, CheckOptions options, Verdict pass, boolean isBrief) {
            throw new UnsupportedOperationException();
        }
    }

    /**
     * A rule that looks for one kind of doubt about one verdict.
     *
     * @param finder returns null if there is no doubt
     */
    private record Rule(Doubt.Kind kind, Validity about, Function<Question, @Nullable Doubt> finder) {
        /**
         * Returns a rule for a doubt that only {@code --ignore-doubt} settles. The finder returns the doubt's evidence.
         */
        static Rule of(Doubt.Kind kind, Validity about, Function<Question, @Nullable String> finder) {
            return new Rule(kind, about, finder.andThen(text -> text == null ? null : new Doubt(kind, about, text)));
        }
    }

    private static final List<Rule> RULES = List.of(
            Rule.of(TORN_LINE, INVALID, TornLines::explain),
            Rule.of(OBJECT_IDENTITIES, INVALID, UnusedEvidence::identities),
            new Rule(FIELDS, INVALID, FileReadings::reverse),
            new Rule(FIELDS, INVALID, FileReadings::otherResult),
            Rule.of(FIELDS, INVALID, FileReadings::mergedNames),
            Rule.of(FIELDS, INVALID, Vacuity::noValue),
            new Rule(FIELDS, INVALID, FileReadings::partialKeys),
            new Rule(UNUSED_RESULTS, INVALID, ModelReadings::initialValue),
            new Rule(FIELDS, INVALID, Acquittals::find),
            new Rule(UNUSED_RESULTS, INVALID, Acquittals::ofResultsAlone),
            new Rule(FIELDS, INVALID, ModelReadings::stack),
            new Rule(FIELDS, VALID, FileReadings::reverse),
            new Rule(FIELDS, VALID, FileReadings::partialKeys),
            Rule.of(FIELDS, VALID, FileReadings::unexplained),
            new Rule(FAILED_OPERATIONS, VALID, UnheardResponses::ofErrors),
            Rule.of(FAILED_OPERATIONS, VALID, UnusedEvidence::withheldMismatch),
            new Rule(FIELDS, VALID, UnheardResponses::ofFields),
            new Rule(UNUSED_RESULTS, VALID, UnheardResponses::ofResults),
            Rule.of(UNUSED_RESULTS, VALID, UnusedResults::valueInCompletion),
            new Rule(UNUSED_RESULTS, VALID, UnusedResults::previousValues),
            Rule.of(UNUSED_RESULTS, VALID, UnusedEvidence::foreignRelease),
            Rule.of(UNUSED_RESULTS, VALID, UnusedEvidence::fallingNumbers),
            Rule.of(TOLERATED_ANOMALIES, VALID, UnusedEvidence::duplicates),
            Rule.of(NOTHING_OBSERVED, VALID, Vacuity::noRead),
            Rule.of(NOTHING_OBSERVED, VALID, Vacuity::noWrite),
            Rule.of(NOTHING_OBSERVED, VALID, Vacuity::noValue));

    private Doubts() {}

    /**
     * Applies the rules to the result of a history as it was read.
     *
     * @param checking how long that result took
     */
    public static CheckResult applied(
            CheckResult asRead,
            Duration checking,
            History history,
            CheckOptions options,
            Guarantee guarantee,
            Check check) {
        Function<CheckResult, Question> about =
                result -> new Question(history, options, guarantee, check, result, checking);
        CheckResult stated = about.apply(asRead).withStatedResults(asRead, history, options);
        Question question = about.apply(ClientOrders.decide(about.apply(stated)));
        for (Rule rule : RULES) {
            Doubt doubt = rule.about() == question.result.validity() && !question.ignores(rule.kind())
                    ? rule.finder().apply(question)
                    : null;
            if (doubt != null) {
                return question.result.withDoubt(doubt);
            }
        }
        return question.isViolated() ? Acquittals.bestProof(question) : question.result;
    }

    /**
     * Returns the result with a doubt. A doubt that is ignored, or is about another verdict, becomes only a warning.
     */
    public static CheckResult raise(Doubt doubt, CheckResult result, CheckOptions options) {
        return doubt.about() == result.validity() && !options.ignoredDoubts().contains(doubt.kind())
                ? result.withDoubt(doubt)
                : result.withWarning(doubt.text());
    }
}
