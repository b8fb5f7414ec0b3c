package dev.minos.search.generate;

import dev.minos.fault.Plan;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One way to draw faults, to which the scheduler gives time. Workloads, data and clusters are chosen independently. A
 * strategy is called by one thread at a time, but several of its episodes may run at once. Only {@link #draw} may make
 * random choices.
 */
public interface Strategy {
    /** A strategy that runs before all others whenever it is due, and is not charged for its time. */
    interface First extends Strategy {
        boolean isDue(DrawContext context);

        @Override
        default double share(DrawContext context) {
            return isDue(context) ? 1 : 0;
        }
    }

    /**
     * The faults of an episode and the traffic that they need. {@link Pairs} chooses the workloads if the draft names
     * none.
     */
    record Draft(TrafficProfile traffic, List<Plan.Step> steps, List<String> workloads, Handling handling) {
        public Draft(TrafficProfile traffic, List<Plan.Step> steps, List<String> workloads) {
            this(traffic, steps, workloads, Handling.USUAL);
        }

        public Draft(TrafficProfile traffic, List<Plan.Step> steps) {
            this(traffic, steps, List.of());
        }

        /** Returns whether the draft tests contention, or waits for hundreds of writes. */
        public boolean needsFullRate() {
            return traffic.saturates() || waitsForManyWrites();
        }

        public boolean waitsForManyWrites() {
            return traffic != TrafficProfile.SPREAD
                    && steps.stream().map(Plan.Step::until).anyMatch(until -> until != null && until.writes() > 100);
        }
    }

    /**
     * @param draft the draft as it was drawn; the store's promises may have ruled out some of its faults
     * @param hasPassed whether the episode has passed, and has tested enough for its kind
     * @param conclusion {@link Conclusion#VIOLATED} only if the episode counts for a finding
     */
    record Outcome(
            Draft draft,
            Scenario scenario,
            RunEvents events,
            CrashRecord crashes,
            Duration took,
            boolean hasPassed,
            Conclusion conclusion) {}

    /** @param episodes how many episodes may run on the cluster before it is replaced */
    record OwnCluster(ClusterSettings settings, int episodes) {}

    /**
     * @param suitsOneNode whether the strategy's faults test local recovery, so that a single node, which no replica
     *     repairs, is worth starting
     */
    record Traits(boolean injectsFaults, boolean suitsOneNode) {
        public static final Traits USUAL = new Traits(true, false);
        public static final Traits LOCAL_RECOVERY = new Traits(true, true);
        public static final Traits WITHOUT_FAULTS = new Traits(false, false);
    }

    /** Returns the name that journals store with each of the strategy's episodes. */
    String name();

    /** Returns the strategy's relative claim to time, or 0 if it cannot run on this cluster. */
    double share(DrawContext context);

    /**
     * Returns what the strategy's faults require of a cluster that is started in its turn.
     *
     * @param usual the store with its default settings, on the number of nodes that is due
     */
    default ClusterRequirements requirements(DrawContext usual) {
        return ClusterRequirements.ANY;
    }

    default Traits traits() {
        return Traits.USUAL;
    }

    /**
     * Returns the cluster that the strategy's next draw needs, if the data of other strategies' episodes would disturb
     * it.
     */
    default Optional<OwnCluster> ownCluster() {
        return Optional.empty();
    }

    /** Returns whether the strategy suits the first episode with random faults. */
    default boolean opens(DrawContext context) {
        return false;
    }

    /** Returns whether the strategy goes before others on a cluster that has run so many episodes. */
    default boolean isUrgent(DrawContext context, int episodesOfCluster) {
        return false;
    }

    /** Returns whether the strategy has nothing left to try. */
    default boolean isExhausted() {
        return false;
    }

    /** Returns a few words for the progress line, if the strategy has an end to work towards. */
    default String progress() {
        return "";
    }

    default boolean goesFirst() {
        return this instanceof First;
    }

    Draft draw(DrawContext context);

    /** Receives each of this strategy's drafts that did not fit the store, or could not run. */
    default void dropped(Draft own) {}

    /** Receives each of this strategy's drafts that was dropped only because it could not run beside other jobs. */
    default void postponed(Draft own) {}

    /** Receives the outcome of every episode of the search, whichever strategy drew it. */
    default void learn(Outcome any) {}

    /**
     * Receives the outcome of this strategy's own episode, after {@link #learn}. Returns whether the episode reached
     * the situation for which it was drawn.
     */
    default boolean ended(Outcome own) {
        return true;
    }
}
