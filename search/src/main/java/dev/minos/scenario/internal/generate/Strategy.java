package dev.minos.scenario.internal.generate;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.Timing;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.result.RunEvents;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * One way to look for bugs, to which the {@link Scheduler} gives time. It is called by one thread at a time, but several
 * of its episodes may run at once, and one that it has drawn may never run. Only {@link #draw} may make choices.
 */
public interface Strategy {
    /** A {@link #share} that no other strategy can compete with. */
    double ALL_THE_TIME = Double.POSITIVE_INFINITY;

    /** @param needsFreshStart whether the nodes start anew, without data, for this episode */
    record Draft(String workload, Scenario scenario, boolean needsFreshStart) {
        public Draft timed(Duration warmUp, Duration time) {
            Timing old = scenario.timing();
            Timing timing = new Timing(warmUp, time, old.quiet(), old.recoverWithin(), false);
            return new Draft(workload, ScenarioBuilder.of(scenario, draft -> draft.timing = timing), needsFreshStart);
        }
    }

    /**
     * @param scenario as it was drawn; the store's promises may have ruled out some of its faults
     * @param run its directory, which is deleted soon afterwards
     */
    record Outcome(Scenario scenario, Path run, RunEvents events, Duration took, boolean hasPassed) {}

    /** Its claim to time on this cluster, where {@link Chains} have 10. It is 0 if it cannot run there. */
    double weight(Stage stage);

    /** The part of the whole search that it gets for certain, unless it keeps missing. */
    default double share(Stage stage) {
        return 0;
    }

    /** Whether this cluster allows something that it has never tried, which raises its weight above all others. */
    default boolean hasUntried(Stage stage) {
        return false;
    }

    /** What it asks of a cluster that is started in its turn. */
    default ClusterSettings.Wish wish(Repertoire repertoire) {
        return ClusterSettings.Wish.ANY;
    }

    Draft draw(Stage stage);

    /** Is told of every episode of the search, whoever drew it. */
    default void learn(Outcome any) throws IOException {}

    /** Is then told of each of its own. Returns whether the episode reached the situation for which it was drawn. */
    default boolean ended(Outcome own) {
        return true;
    }
}
