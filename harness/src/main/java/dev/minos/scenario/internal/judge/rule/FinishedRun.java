package dev.minos.scenario.internal.judge.rule;

import dev.minos.fault.internal.language.Impact;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.RunPolicy;
import dev.minos.scenario.internal.judge.service.ClusterFacts;
import dev.minos.scenario.internal.judge.service.Liveness;
import dev.minos.scenario.internal.judge.service.Observed;
import dev.minos.scenario.internal.judge.service.RunningTally;
import dev.minos.scenario.internal.judge.service.Traffic;
import dev.minos.scenario.internal.judge.service.TrafficCount;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunConditions;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.scenario.internal.record.baseline.LoadFit;
import dev.minos.system.internal.spi.Promises;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that the rules may look at. It is complete before any of them runs, so none of them reads a file or asks a node.
 *
 * @param diskDoubt why the run's disk faults may have missed the store's data; null if nothing suggests that
 * @param stallDoubt why the run's stalls behind proxies need not be the store's; null if nothing suggests that
 */
public record FinishedRun(
        Scenario scenario,
        RunPolicy policy,
        Observed observed,
        Circumstances circumstances,
        List<ModeResult> modes,
        Traffic traffic,
        boolean interrupted,
        @Nullable String diskDoubt,
        @Nullable String stallDoubt) {
    /**
     * What is known of the system and the machine.
     *
     * @param declared the store's own promises, without those to which the scenario holds it
     * @param latencyWarning a sentence on why the latencies are those of the machine; null if they are not
     * @param silentLinks a sentence on the links that carried nothing after they were healed; may be empty
     * @param diskLimits a sentence for each disk that did not act as a real one
     */
    public record Circumstances(
            Liveness.Rule liveness,
            Promises declared,
            RunConditions conditions,
            List<Liveness.KeyOutage> outages,
            @Nullable String latencyWarning,
            String silentLinks,
            List<String> diskLimits,
            LoadFit load) {}

    public static Traffic traffic(Workload workload, Observed observed) {
        RunningTally tally = observed.tally();
        Traffic traffic = tally == null
                ? TrafficCount.of(
                        observed.history(), observed.voters(), observed.faults(), workload, observed.endNanos())
                : tally.traffic();
        return traffic.until(observed.online().stop());
    }

    public FinishedRun withDiskDoubt(@Nullable String doubt) {
        return new FinishedRun(
                scenario, policy, observed, circumstances, modes, traffic, interrupted, doubt, stallDoubt);
    }

    public FinishedRun withStallDoubt(@Nullable String doubt) {
        return new FinishedRun(
                scenario, policy, observed, circumstances, modes, traffic, interrupted, diskDoubt, doubt);
    }

    /** Returns whether a note is a stall in which a fault had taken a node away from peers that reach it by proxies. */
    public boolean isStallBehindProxies(Note note) {
        boolean isStall = note.effect() == Note.Effect.STORE_FAILED && note.kind() == Clause.Kind.STALL;
        if (!isStall || observed.linkBytes() == Observed.NOT_COUNTED) {
            return false;
        }
        return observed.faults().stream()
                .filter(fault -> fault.impact() == Impact.CUTS_LINKS || fault.impact() == Impact.ENDS)
                .anyMatch(fault -> fault.possible()
                                .overlap(
                                        note.details().fromNanos(),
                                        note.details().toNanos())
                        > 0);
    }

    ClusterFacts cluster() {
        return observed.cluster();
    }

    boolean hasHistory() {
        return observed.tally() == null;
    }

    /** Returns whether a signal has ended a run that has no other end. */
    boolean isStopped() {
        return interrupted && policy.endsBySignal();
    }

    /** Returns what {@code verdict.json} keeps of the run. */
    public RunRecord record(Notes notes) {
        return new RunRecord(
                notes,
                observed.finals().lost(),
                observed.online(),
                traffic.whole().values().stream()
                        .mapToLong(Window.Counts::invocations)
                        .sum(),
                traffic.windows(),
                observed.unexplained(),
                circumstances.conditions());
    }
}
