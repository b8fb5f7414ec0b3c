package dev.minos.scenario.internal.judge.service;

import dev.minos.history.History;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The observations of one run: its history, its faults, and any other problems. Times are in nanoseconds on the run's
 * clock.
 *
 * @param voters the nodes of which a majority is needed
 * @param history empty if the operations were only counted, in {@code tally}
 * @param attempts the faults that were attempted and given up, and other times in which no service is owed
 * @param troubles what the testbed or a workload's client could not do
 * @param isEndedByAnother whether another workload under the same faults ended the run
 * @param begunNanos when clients started; 0 if they never did
 * @param endNanos when clients were told to stop; later operations are final reads
 * @param linkBytes the bytes that the nodes sent each other through the proxies that inject link faults
 * @param machine how busy the machine was meanwhile
 * @param tally the counts of an endless run, which keeps no history in memory; null for other runs
 * @param unexplained the responses that no rule of the system file explains
 */
public record Observed(
        List<String> voters,
        History history,
        List<FaultSpan> faults,
        List<FaultSpan> attempts,
        ClusterFacts cluster,
        List<String> troubles,
        boolean isEndedByAnother,
        OnlineResult online,
        long begunNanos,
        long endNanos,
        long linkBytes,
        MachineLoad machine,
        @Nullable RunningTally tally,
        FinalResults finals,
        List<UnexplainedResponses> unexplained) {
    /**
     * The value of {@code linkBytes} if the bytes were not counted, or if no traffic can bypass the links that faults
     * cut.
     */
    public static final long NOT_COUNTED = -1;

    /** Returns the observations of a run that was stopped before its cluster served. */
    public static Observed nothing(
            List<String> voters, long endNanos, MachineLoad machine, @Nullable RunningTally tally) {
        return new Observed(
                voters,
                History.builder().build(),
                List.of(),
                List.of(),
                ClusterFacts.none(),
                List.of(),
                false,
                OnlineResult.NONE,
                0,
                endNanos,
                NOT_COUNTED,
                machine,
                tally,
                FinalResults.NONE,
                List.of());
    }

    public Availability availability() {
        return tally != null
                ? Availability.NONE
                : Availability.of(
                        history, cluster.nodes(), cluster.outcomes().all(), new Interval(begunNanos, endNanos));
    }
}
