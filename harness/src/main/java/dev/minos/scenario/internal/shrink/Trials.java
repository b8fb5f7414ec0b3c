package dev.minos.scenario.internal.shrink;

import java.io.IOException;
import java.time.Duration;

/** Runs candidates for {@link Repeating} and {@link Shrinking}. */
interface Trials {
    /** How a run ended, compared with the failure that is sought. */
    enum Outcome {
        SAME_FAILURE,
        OTHER_FAILURE,
        NO_FAILURE
    }

    /**
     * @param rounds how many began
     * @param time from the first fault until the clients stopped
     */
    record Trial(Outcome outcome, int rounds, Duration time) {
        boolean fails() {
            return outcome == Outcome.SAME_FAILURE;
        }
    }

    /** The time is over, or the user has stopped the work. The run that it ended shows nothing. */
    final class Stopped extends Exception {
        private static final long serialVersionUID = 1;
    }

    /** One run on the cluster of the last one, if that passed. */
    Trial warm(Candidate candidate) throws IOException, InterruptedException, Stopped;

    /** One run on a cluster of its own, as {@code minos run} would make it. */
    Trial fresh(Candidate candidate) throws IOException, InterruptedException, Stopped;

    /** Whether the rest of the time is needed to confirm a result. */
    boolean isLate();

    /** A possible result has failed in a replay, so the work needs no overtime. */
    default void confirmed() {}
}
