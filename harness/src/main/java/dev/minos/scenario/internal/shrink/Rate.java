package dev.minos.scenario.internal.shrink;

import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.result.RunVerdict;

/**
 * How often replays of a scenario on fresh clusters failed.
 *
 * @param failed those that showed the sought failure
 * @param otherwise those that failed with another kind
 */
public record Rate(int failed, int otherwise, int replays) {
    static final Rate NONE = new Rate(0, 0, 0);

    /** A run that was interrupted, or that the testbed could not make, says nothing about a failure. */
    public static boolean counts(RunVerdict run) {
        return run.cause() != Cause.INTERRUPTED && run.conclusion() != Conclusion.FAILED;
    }

    /** Such as {@code reproduced in 2 of 3 replays}. */
    public String text() {
        if (replays == 0) {
            return "not replayed";
        }
        return (failed == 0 ? "not reproduced in " : "reproduced in " + failed + " of ")
                + replays
                + (replays == 1 ? " replay" : " replays")
                + (otherwise == 0 ? "" : " (" + otherwise + " failed in another way)");
    }

    /**
     * So many replays pass by luck in at most 5 % of all attempts. One run gives no rate, so one in three is assumed. If
     * all failed, the next is assumed to pass. Requires a failure.
     */
    public int passesNeeded() {
        double chance = replays == 1 ? 1 / 3.0 : (double) failed / Math.max(replays, failed + 1);
        return (int) Math.ceil(Math.log(0.05) / Math.log(1 - chance));
    }

    /** How many passes confirm a fix, as a sentence. */
    public String advice() {
        return (replays == 1
                        ? "One pass proves little: if the failure recurs in 1 of 3"
                        : "At a failure rate of " + failed + " in " + replays)
                + " runs, a fix needs " + passesNeeded()
                + (passesNeeded() == 1 ? " passing replay." : " passing replays.");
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
