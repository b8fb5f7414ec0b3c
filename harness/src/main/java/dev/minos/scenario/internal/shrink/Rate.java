package dev.minos.scenario.internal.shrink;

import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * How often replays of a scenario on fresh clusters failed.
 *
 * @param failed those that showed the sought failure
 * @param otherwise those that failed with another kind
 */
public record Rate(int failed, int otherwise, int replays) {
    static final Rate NONE = new Rate(0, 0, 0);

    private static final double RISK = 0.05;
    private static final double PRECISION = 1e-12;

    /**
     * Returns whether a run counts as a replay. A run that was interrupted, or that the testbed could not make, says
     * nothing about a failure.
     */
    public static boolean counts(RunVerdict run) {
        return run.cause() != Cause.INTERRUPTED && run.conclusion() != Conclusion.FAILED;
    }

    /** Describes the rate, such as {@code reproduced in 2 of 3 replays}. */
    public String text() {
        if (replays == 0) {
            return "not replayed";
        }
        return (failed == 0 ? "not reproduced in " : "reproduced in " + failed + " of ")
                + Plural.count(replays, "replay")
                + (otherwise == 0 ? "" : " (" + otherwise + " failed in another way)");
    }

    /**
     * Returns the number of replays that an unchanged store passes by luck in at most 5 % of all attempts, even if it
     * fails as rarely as {@link #lowerBound} allows. At least one replay must have failed.
     */
    public int passesNeeded() {
        return (int) Math.ceil(Math.log(RISK) / Math.log1p(-lowerBound()));
    }

    /**
     * Returns the one-sided 95 % confidence bound of Clopper and Pearson: the chance of a failure at which so many
     * failures, or more, have a probability of 5 %.
     */
    double lowerBound() {
        double low = 0;
        double high = 1;
        while (high - low > PRECISION) {
            double middle = (low + high) / 2;
            if (1 - fewerFailures(middle) < RISK) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns the binomial probability of fewer failures. The terms are logarithms, since the first ones may underflow.
     */
    private double fewerFailures(double chance) {
        double sum = 0;
        double term = replays * Math.log1p(-chance);
        for (int count = 0; count < failed; count++) {
            sum += Math.exp(term);
            term += Math.log((replays - count) / (count + 1.0) * chance / (1 - chance));
        }
        return sum;
    }

    /** Returns how many passes confirm a fix, as a sentence. At least one replay must have failed. */
    public String advice() {
        return String.format(
                Locale.ROOT,
                "A failure rate of %d in %d runs may be as low as %.2g %%, so a fix needs %d passing %s.",
                failed,
                replays,
                100 * lowerBound(),
                passesNeeded(),
                Plural.noun(passesNeeded(), "replay"));
    }

    /** Returns the chance that the next replay fails, which is one half if there was no replay yet. */
    double estimate() {
        return (failed + 0.5) / (replays + 1);
    }

    /** Returns the rate of one recorded replay. It has failed again only if it shows the symptom that it names. */
    public static Rate of(RecordedRun run) throws IOException {
        if (!run.verdict().isStoreFailure()) {
            return NONE.and(Trials.Outcome.NO_FAILURE);
        }
        boolean isSame = FailureKind.isShownBy(run.info().symptom(), run);
        return NONE.and(isSame ? Trials.Outcome.SAME_FAILURE : Trials.Outcome.OTHER_FAILURE);
    }

    public static Rate sum(List<Rate> rates) {
        return rates.stream()
                .reduce(
                        NONE,
                        (one, other) -> new Rate(
                                one.failed + other.failed,
                                one.otherwise + other.otherwise,
                                one.replays + other.replays));
    }

    int missed() {
        return replays - failed;
    }

    Rate and(Trials.Outcome outcome) {
        return new Rate(
                failed + (outcome == Trials.Outcome.SAME_FAILURE ? 1 : 0),
                otherwise + (outcome == Trials.Outcome.OTHER_FAILURE ? 1 : 0),
                replays + 1);
    }
}
