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
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A history with its verdict as read, and the means to check it in another reading. Instances are for one thread. */
final class Question {
    /** The time to minimize what refutes a pass. A question cites that, so it must not depend on where the clock stops. */
    private static final Duration MINIMIZING = Duration.ofSeconds(1);

    final History history;
    final CheckOptions options;
    final Doubts.Guarantee guarantee;
    final CheckResult result;
    final Trials trials;
    final HistoryFacts facts;
    private final Doubts.Check check;
    private @Nullable BitSet updatesWithResults;

    /** Asks about a result that took so long. The trials of a pass get the whole timeout. */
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
        facts = new HistoryFacts(history);
        // What an invariant only tolerates speaks against a pass in another reading too.
        CheckOptions ofPass = options.ignoring(Doubt.Kind.ofReading()).ignoring(Doubt.Kind.NOTHING_OBSERVED);
        trials = isViolated()
                ? new Trials(
                        options.ignoringDoubts().withGracePeriod(Duration.ZERO),
                        Trials.allowance(Trials.LEAST, checking))
                : new Trials(ofPass.withGracePeriod(MINIMIZING), options.timeout());
    }

    private Question(Question asRead, History history) {
        this.history = history;
        options = asRead.options;
        guarantee = asRead.guarantee;
        check = asRead.check;
        trials = asRead.trials;
        facts = new HistoryFacts(history);
        result = asRead.check(history);
    }

    /** Returns this question for another reading of the history. */
    Question about(History other) {
        return new Question(this, other);
    }

    boolean isViolated() {
        return result.validity() == Validity.INVALID;
    }

    boolean ignores(Doubt.Kind kind) {
        return options.ignoredDoubts().contains(kind);
    }

    /** Returns the model of the check, or null for a check of transactions. */
    @Nullable
    ConfiguredModel<?> model() {
        boolean hasModel = guarantee != Doubts.Guarantee.ISOLATION && guarantee != Doubts.Guarantee.BANK;
        return hasModel ? ConfiguredModel.of(options.model()) : null;
    }

    /** Returns whether the model, without its settings, is of this class. */
    boolean isOf(Class<?> object) {
        ConfiguredModel<?> model = model();
        return model != null && object.isInstance(model.base());
    }

    /** Returns {@link UnusedResults#findUpdates}, which the caller must not change. */
    BitSet updatesWithResults() {
        updatesWithResults = updatesWithResults == null ? UnusedResults.findUpdates(this) : updatesWithResults;
        return updatesWithResults;
    }

    boolean hasOwnModel() {
        ConfiguredModel<?> model = model();
        return model != null && !model.isBuiltIn();
    }

    /** Checks another reading of the history. */
    CheckResult check(History other) {
        return trials.run(limits -> withStatedResults(check.apply(other, limits), other, limits));
    }

    CheckResult check(History other, Model<?> model) {
        return trials.run(limits -> check.apply(other, limits.withModel(model)));
    }

    /** Returns whether a trial leaves the violation standing. A trial that reached a limit does not. */
    static boolean isRefuted(CheckResult trial) {
        return trial.validity() == Validity.INVALID || trial.equals(Trials.UNFIT);
    }

    /** Checks a pass again if the fast engines have left out results whose meaning the user has stated. */
    CheckResult withStatedResults(CheckResult plain, History read, CheckOptions limits) {
        Model<?> exact = plain.validity() == Validity.VALID ? UnusedResults.withStatedResults(this) : null;
        CheckResult checked = exact == null
                ? plain
                : check.apply(read, limits.withEngine(Engine.AUTO).withModel(exact));
        return checked.validity() == Validity.VALID ? plain : checked;
    }

    CheckResult withClientOrders(boolean isBrief) {
        return check.withClientOrders(history, trials.limits(), Objects.requireNonNull(result.verdict()), isBrief);
    }

    /** Checks another reading with the user's own limits, for a result that is shown. */
    CheckResult explain(History other) {
        return withStatedResults(check.apply(other, options), other, options);
    }

    /** Returns a doubt about the verdict as read. The other verdict follows if the answer is yes. */
    Doubt ask(Doubt.Kind kind, String question, String evidence, Doubt.Answer yes, String no) {
        boolean isVacuous = !isViolated() && Vacuity.noRead(this) != null;
        var denial = new Doubt.Answer(no, isVacuous ? Validity.UNKNOWN : result.validity());
        return new Doubt(kind, result.validity(), evidence, question, List.of(yes, denial));
    }
}
