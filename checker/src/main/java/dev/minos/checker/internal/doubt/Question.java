package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Engine;
import dev.minos.checker.Model;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.history.History;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A history with its verdict as read, and the means to check it again in another reading. Instances are for one thread.
 */
final class Question {
    /**
     * The least time for the trials of a violation, which get a multiple of its check's time if that is longer. The
     * trials of a pass get the whole timeout.
     */
    private static final Duration LEAST = Duration.ofSeconds(5);

    private static final int FACTOR = 3;

    /** The time to minimize what refutes a pass. A question cites that, so it must not depend on where the clock stops. */
    private static final Duration MINIMIZING = Duration.ofSeconds(1);

    private static final CheckResult UNFIT = CheckResult.unknown("the reading does not fit the model");

    final History history;
    final CheckOptions options;
    final Doubts.Guarantee guarantee;
    final CheckResult result;

    private final Doubts.Check check;
    private final Duration checking;
    private final long startNanos = System.nanoTime();
    private @Nullable HistoryFacts evidence;

    Question(
            History history,
            CheckOptions options,
            Doubts.Guarantee guarantee,
            Doubts.Check check,
            CheckResult result,
            Duration checking) {
        this.history = history;
        this.options = options;
        this.guarantee = guarantee;
        this.check = check;
        this.result = result;
        this.checking = checking;
    }

    boolean isViolated() {
        return result.validity() == Validity.INVALID;
    }

    boolean ignores(Doubt.Kind kind) {
        return options.ignoredDoubts().contains(kind);
    }

    HistoryFacts evidence() {
        evidence = evidence == null ? new HistoryFacts(history, model()) : evidence;
        return evidence;
    }

    /** Returns the model of the check, or null for a check of transactions. */
    @Nullable
    ConfiguredModel<?> model() {
        boolean hasModel = guarantee != Doubts.Guarantee.ISOLATION && guarantee != Doubts.Guarantee.BANK;
        return hasModel ? ConfiguredModel.of(options.model()) : null;
    }

    boolean hasOwnModel() {
        ConfiguredModel<?> model = model();
        return model != null && !model.isBuiltIn();
    }

    /** Returns the options for one trial, which raises no doubts of its own. */
    CheckOptions brief() {
        Duration left = options.timeout().minusNanos(System.nanoTime() - startNanos);
        Duration wanted = isViolated() ? Collections.max(List.of(LEAST, checking.multipliedBy(FACTOR))) : left;
        Duration limit = Collections.max(List.of(Collections.min(List.of(left, wanted)), Duration.ofMillis(1)));
        // What an invariant only tolerates speaks against a pass in another reading too.
        CheckOptions quiet = isViolated()
                ? options.ignoringDoubts()
                : options.ignoring(Doubt.Kind.ofReading()).ignoring(Doubt.Kind.NOTHING_OBSERVED);
        return quiet.withEngine(Engine.AUTO)
                .withGracePeriod(isViolated() ? Duration.ZERO : MINIMIZING)
                .withTimeout(limit);
    }

    /**
     * Checks another reading of the history. A reading that does not fit the model is unknown, because the user's file
     * is not to blame for it.
     */
    CheckResult check(History other) {
        try {
            return withStatedResults(check.apply(other, brief()), other, brief());
        } catch (IllegalArgumentException unfit) {
            return UNFIT;
        } catch (OutOfMemoryError e) {
            return CheckResult.unknown(e.toString());
        }
    }

    /** Returns whether a trial leaves the violation standing. A trial that reached a limit does not. */
    static boolean isRefuted(CheckResult trial) {
        return trial.validity() == Validity.INVALID || trial.equals(UNFIT);
    }

    /** Checks a pass again if the fast engines have left out results whose meaning the user has stated. */
    CheckResult withStatedResults(CheckResult plain, History read, CheckOptions limits) {
        Model<?> exact = plain.validity() == Validity.VALID ? UnusedResults.withStatedResults(this) : null;
        CheckResult checked = exact == null
                ? plain
                : check.apply(read, limits.withEngine(Engine.AUTO).withModel(exact));
        return checked.validity() == Validity.VALID ? plain : checked;
    }

    /** Returns this question for another reading of the history. */
    Question about(History other) {
        return new Question(other, options, guarantee, check, check(other), checking);
    }

    CheckResult withClientOrders(boolean isBrief) {
        return check.withClientOrders(history, brief(), Objects.requireNonNull(result.verdict()), isBrief);
    }

    /** Checks another reading with the user's own limits, for a result that is shown. */
    CheckResult explain(History other) {
        return withStatedResults(check.apply(other, options), other, options);
    }

    CheckResult check(History other, Model<?> model) {
        return check.apply(other, brief().withModel(model));
    }

    /** Returns a doubt about the verdict as read. The other verdict follows if the answer is yes. */
    Doubt ask(Doubt.Kind kind, String question, String evidence, Doubt.Answer yes, String no) {
        Validity asRead = result.validity();
        boolean isVacuous = !isViolated() && Vacuity.noRead(this) != null;
        return new Doubt(
                kind,
                asRead,
                evidence,
                question,
                List.of(yes, new Doubt.Answer(no, isVacuous ? Validity.UNKNOWN : asRead)));
    }
}
