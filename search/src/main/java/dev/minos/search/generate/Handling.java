package dev.minos.search.generate;

import dev.minos.scenario.internal.judge.failure.FailureKind;
import java.util.Set;

/**
 * How the engine treats an episode, whichever strategy drew it.
 *
 * @param hasWriteback whether the files of a first start are durable before its faults
 * @param hasFixedValues whether all its padded values have one size
 * @param excused the symptoms that are no finding in it
 */
public record Handling(
        Measures measures, boolean hasWriteback, boolean hasFixedValues, Set<FailureKind.Category> excused) {
    public static final Handling USUAL = new Handling(Measures.NOTHING, false, false, Set.of());

    /** What an episode is drawn to measure. Every episode also shows the times of restarts and of its final checks. */
    public enum Measures {
        NOTHING,
        /**
         * The episode's faults aim at elections, so it has tested too little unless the leader changes and writes
         * succeed.
         */
        ELECTIONS,
        /** The episode has the same faults in every search, so such episodes alone do not let a search pass. */
        FAILOVER,
        /** The episode shows whether the store keeps its leader with the cluster's election timeout. */
        TIMEOUT
    }

    public Handling measuring(Measures what) {
        return new Handling(what, hasWriteback, hasFixedValues, excused);
    }

    /** Returns a copy with which the store makes the same disk calls in every episode. */
    public Handling withRecurringCalls() {
        return new Handling(measures, true, true, excused);
    }

    public Handling excusing(Set<FailureKind.Category> symptoms) {
        return new Handling(measures, hasWriteback, hasFixedValues, symptoms);
    }
}
