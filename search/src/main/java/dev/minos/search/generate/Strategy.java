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
 * One way to draw faults, to which the scheduler gives time. Workloads, data and clusters are chosen apart from it. It is
 * called by one thread at a time, but several of its episodes may run at once. Only {@link #draw} may make choices.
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

    /** A draft has faults and the traffic that they need. {@link Pairs} chooses the workloads if it names none. */
    record Draft(TrafficProfile traffic, List<Plan.Step> steps, List<String> workloads, Handling handling) {
        public Draft(TrafficProfile traffic, List<Plan.Step> steps, List<String> workloads) {
            this(traffic, steps, workloads, Handling.USUAL);
        }

        public Draft(TrafficProfile traffic, List<Plan.Step> steps) {
            this(traffic, steps, List.of());
        }

        /** Returns whether it is about contention, or waits for hundreds of writes. */
        public boolean needsFullRate() {
            return traffic.saturates() || waitsForManyWrites();
        }

        public boolean waitsForManyWrites() {
            return traffic != TrafficProfile.SPREAD
                    && steps.stream().map(Plan.Step::until).anyMatch(until -> until != null && until.writes() > 100);
        }
    }

    /**
     * @param draft as it was drawn; the store's promises may have ruled out some of its faults
     * @param hasPassed whether it has passed, and has tested enough for its kind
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

    /** @param episodes how many may run on it before it is replaced */
    record OwnCluster(ClusterSettings settings, int episodes) {}

    /** @param suitsOneNode its faults are about local recovery, so a single node, which no replica repairs, is worth a start */
    record Traits(boolean injectsFaults, boolean suitsOneNode) {
        public static final Traits USUAL = new Traits(true, false);
        public static final Traits LOCAL_RECOVERY = new Traits(true, true);
        public static final Traits WITHOUT_FAULTS = new Traits(false, false);
    }

    /** Journals store this name with each of the strategy's episodes. */
    String name();

    /** Returns the strategy's relative claim to time, or 0 if it cannot run on this cluster. */
    double share(DrawContext context);

    /**
     * What its faults need of a cluster that is started in its turn.
     *
     * @param usual the store as it comes, on the number of nodes that is due
     */
    default ClusterRequirements requirements(DrawContext usual) {
        return ClusterRequirements.ANY;
    }

    default Traits traits() {
        return Traits.USUAL;
    }

    /** Returns the cluster that its next draw needs, if the data of other strategies' episodes would disturb it. */
    default Optional<OwnCluster> ownCluster() {
        return Optional.empty();
    }

    /** Returns whether it suits the first episode with random faults. */
    default boolean opens(DrawContext context) {
        return false;
    }

    /** Returns whether it goes before others on a cluster that has run so many episodes. */
    default boolean isUrgent(DrawContext context, int episodesOfCluster) {
        return false;
    }

    /** Returns whether it has nothing left to try. */
    default boolean isExhausted() {
        return false;
    }

    /** Returns a few words for the progress line, if it has an end to work towards. */
    default String progress() {
        return "";
    }

    default boolean goesFirst() {
        return this instanceof First;
    }

    Draft draw(DrawContext context);

    /** A strategy is told of each of its drafts that did not fit the store, or could not run. */
    default void dropped(Draft own) {}

    /** A strategy is told of each of its drafts that was dropped only because it could not run beside other jobs. */
    default void postponed(Draft own) {}

    /** A strategy is told of every episode of the search, whichever strategy drew it. */
    default void learn(Outcome any) {}

    /** The author is told last, and returns whether the episode reached the situation for which it was drawn. */
    default boolean ended(Outcome own) {
        return true;
    }
}
