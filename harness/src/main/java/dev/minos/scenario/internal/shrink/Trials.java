package dev.minos.scenario.internal.shrink;

import java.io.IOException;

/** Runs candidates for {@link Shrinking}. */
interface Trials {
    /** How a run ended, compared with the failure that is sought. */
    enum Outcome {
        SAME_FAILURE,
        OTHER_FAILURE,
        NO_FAILURE
    }

    /** The time is over, or the user has stopped the work. The run that it ended shows nothing. */
    final class Stopped extends Exception {
        private static final long serialVersionUID = 1;
    }

    /** One run on the cluster of the last one, if that passed. */
    Outcome warm(Candidate candidate) throws IOException, InterruptedException, Stopped;

    /** One run on a cluster of its own, as {@code minos run} would make it. */
    Outcome fresh(Candidate candidate) throws IOException, InterruptedException, Stopped;

    /** Whether the rest of the time is needed to confirm a result. */
    boolean isLate();
}
