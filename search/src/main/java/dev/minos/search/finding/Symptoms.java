package dev.minos.search.finding;

import dev.minos.scenario.Cause;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.failure.FailureKind.Category;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which symptoms of a workload count as failures of their own. */
final class Symptoms {

    /** A signal to the process group may have hit the nodes too, and it cuts the final checks short. */
    static final Set<Category> EXCUSED_BY_A_SIGNAL = Set.of(
            Category.CRASH_LINE,
            Category.EXIT,
            Category.OTHER,
            Category.DIVERGED,
            Category.NO_RECOVERY,
            Category.STALL);

    private Symptoms() {}

    /** Returns the symptoms that count. An episode with another cause than a failure of its nodes always keeps one. */
    static List<FailureKind> without(Set<Category> excused, Cause cause, List<FailureKind> symptoms) {
        List<FailureKind> kept = symptoms.stream()
                .filter(kind -> !excused.contains(kind.category()))
                .toList();
        return kept.isEmpty() && cause != Cause.SYSTEM_FAILURE ? symptoms : kept;
    }

    /** Leaves out the anomalies that the workload's lost writes can cause. */
    static List<FailureKind> independent(List<FailureKind> symptoms) {
        boolean hasLoss = symptoms.contains(FailureKind.LOST_WRITES);
        return symptoms.stream()
                .filter(kind -> !(hasLoss && kind.mayFollowLoss()))
                .toList();
    }

    /**
     * Returns the symptoms of a workload that are reported with this one. One bug often causes several kinds of wrong
     * data, but a stale read is a finding of its own, and so is each failure that is not wrong data.
     */
    static Stream<FailureKind> accompanying(FailureKind first, List<FailureKind> symptoms) {
        return symptoms.stream()
                .filter(kind -> kind.isWrongData() && first.isWrongData() && kind.isStaleRead() == first.isStaleRead())
                .filter(kind -> kind.isUndecided() || independent(symptoms).contains(kind));
    }
}
