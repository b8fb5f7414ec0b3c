package dev.minos.scenario.internal.generate;

import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.generate.ClusterSettings.ClusterRequirements;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import java.time.Duration;
import java.util.List;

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
    record Draft(TrafficProfile traffic, List<Plan.Step> steps, List<String> workloads) {
        public Draft(TrafficProfile traffic, List<Plan.Step> steps) {
            this(traffic, steps, List.of());
        }

        /** Returns whether it is about contention, or waits for hundreds of writes. */
        public boolean needsFullRate() {
            return traffic.saturates() || waitsForManyWrites();
        }

        public boolean waitsForManyWrites() {
            return steps.stream().map(Plan.Step::until).anyMatch(until -> until != null && until.writes() > 100);
        }
    }

    /** @param draft as it was drawn; the store's promises may have ruled out some of its faults */
    record Outcome(
            Draft draft, Scenario scenario, RunEvents events, CrashRecord crashes, Duration took, boolean hasPassed) {}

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

    /** Returns whether its faults are about local recovery, so that a single node, which no replica repairs, is worth a start. */
    default boolean suitsOneNode() {
        return false;
    }

    default boolean injectsFaults() {
        return true;
    }

    /** Returns whether its faults only serve a measurement. */
    default boolean isProbe() {
        return false;
    }

    default boolean goesFirst() {
        return this instanceof First;
    }

    Draft draw(DrawContext context);

    /** A strategy is told of each of its drafts that did not fit the store, or could not run. */
    default void dropped(Draft own) {}

    /** A strategy is told of every episode of the search, whichever strategy drew it. */
    default void learn(Outcome any) {}

    /** The author is told last, and returns whether the episode reached the situation for which it was drawn. */
    default boolean ended(Outcome own) {
        return true;
    }
}
