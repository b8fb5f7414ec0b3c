package dev.minos.scenario.internal.shrink;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import java.time.Duration;

/**
 * Repeats, in a warm-up, the writes that a cluster had taken before its episode. Rounds cannot make up for them if the
 * clients are slow or the faults leave little time for writes.
 */
final class EarlierWrites {
    /**
     * The factor by which the warm-up exceeds the acknowledged writes. Only those are counted, but rejected ones may
     * fill a store's log too.
     */
    private static final int MARGIN = 3;

    private static final double USUAL_SECONDS = 5;
    /** An older cluster is not matched, or a few replays would use up any budget. */
    private static final double MOST_SECONDS = 20;
    /** Clients are not made faster than so many writes a second in all, since an overloaded run has no verdict. */
    private static final double MOST_WRITES = 200;
    /** The assumed operations a second of a client that never pauses. */
    private static final int CLOSED_LOOP = 50;

    private EarlierWrites() {}

    /**
     * Raises the scenario's rate of writes and its warm-up to make up for the earlier writes. The writers keep their
     * higher rate for the whole run.
     */
    static void restore(ScenarioBuilder draft, long acknowledged) {
        long writes = MARGIN * acknowledged;
        Workload old = draft.workload;
        double rate = old.groups().stream()
                .mapToDouble(group -> writeRate(old, group))
                .sum();
        if (rate == 0) {
            return;
        }
        int factor = (int) Math.max(1, Math.min(Math.ceil(writes / (USUAL_SECONDS * rate)), MOST_WRITES / rate));
        draft.workload = old.withGroups(old.groups().stream()
                .map(group -> writeRate(old, group) == 0
                        ? group
                        : new ClientGroup(group.clients(), factor * group.rate(), group.mix()))
                .toList());
        double seconds = Math.min(MOST_SECONDS, writes / (factor * rate));
        Duration longer = Candidate.rounded(Duration.ofMillis(Math.round(1000 * seconds)));
        draft.setPhases(draft.timing.warmUp().plus(longer), draft.timing.time());
    }

    private static double writeRate(Workload workload, ClientGroup group) {
        double all = group.mix().values().stream().mapToInt(Integer::intValue).sum();
        double writing = group.mix().entrySet().stream()
                .filter(entry -> workload.kind().writes(entry.getKey().name()))
                .mapToInt(entry -> entry.getValue())
                .sum();
        return writing / all * group.clients() * (group.rate() == 0 ? CLOSED_LOOP : group.rate());
    }
}
