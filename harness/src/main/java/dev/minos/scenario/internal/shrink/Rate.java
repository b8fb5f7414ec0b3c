package dev.minos.scenario.internal.shrink;

/**
 * How often replays of a scenario on fresh clusters failed.
 *
 * @param failed those that showed the sought failure
 * @param otherwise those that failed with another kind
 */
public record Rate(int failed, int otherwise, int replays) {
    static final Rate NONE = new Rate(0, 0, 0);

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
