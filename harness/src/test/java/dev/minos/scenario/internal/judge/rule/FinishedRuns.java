package dev.minos.scenario.internal.judge.rule;

import dev.minos.fault.Evidence;
import dev.minos.fault.FaultLog;
import dev.minos.history.History;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.RunPolicy;
import dev.minos.scenario.internal.judge.service.ClusterFacts;
import dev.minos.scenario.internal.judge.service.FinalResults;
import dev.minos.scenario.internal.judge.service.Liveness;
import dev.minos.scenario.internal.judge.service.MachineLoad;
import dev.minos.scenario.internal.judge.service.Observed;
import dev.minos.scenario.internal.judge.service.Traffic;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunConditions;
import dev.minos.scenario.internal.record.baseline.LoadFit;
import dev.minos.scenario.internal.record.timeline.FaultOutcomes;
import dev.minos.system.internal.spi.Promises;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Builds a finished run in which nothing is wrong but what a test sets. */
public final class FinishedRuns {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final Scenario scenario;
    private final Traffic traffic;

    private final FaultOutcomes outcomes = new FaultOutcomes(false);
    boolean interrupted;
    List<Note> doubtful = List.of();
    List<String> processDeaths = List.of();

    private FinishedRuns(Scenario scenario, Traffic traffic) {
        this.scenario = scenario;
        this.traffic = traffic;
    }

    public static FinishedRuns of(Scenario scenario, Traffic traffic) {
        return new FinishedRuns(scenario, traffic);
    }

    public FinishedRuns stoppedAfterHealing(String fault) {
        interrupted = true;
        outcomes.add(new FaultLog.Entry(
                1,
                1,
                1,
                FaultLog.Phase.HEALED,
                fault,
                fault,
                List.of(),
                List.of("n1"),
                new Evidence(true, new TreeMap<>()),
                FaultOutcomes.BY_HAND,
                null));
        return this;
    }

    /** The notes of all rules. */
    public Notes judged() {
        ClusterFacts cluster = new ClusterFacts(
                NODES,
                outcomes,
                new ClusterFacts.Crashes(List.of(), doubtful, List.of(), List.of(), processDeaths, true),
                List.of(),
                List.of(),
                false,
                List.of(),
                false,
                false);
        FinalResults last = new FinalResults(
                Notes.NONE,
                LostWrites.NONE,
                List.of(Checks.CONVERGENCE),
                "it was left out",
                0,
                1,
                Duration.ofSeconds(30));
        Observed observed = new Observed(
                NODES,
                History.builder().build(),
                List.of(),
                List.of(),
                cluster,
                List.of(),
                false,
                OnlineResult.NONE,
                1,
                2,
                Observed.NOT_COUNTED,
                new MachineLoad(() -> 0),
                null,
                last,
                List.of());
        Liveness.Rule liveness =
                new Liveness.Rule(Set.of(Workload.WRITE), Duration.ofSeconds(10), true, Promises.DEFAULT);
        FinishedRun.Circumstances around = new FinishedRun.Circumstances(
                liveness,
                Promises.DEFAULT,
                RunConditions.NONE,
                List.of(),
                null,
                "",
                List.of(),
                new LoadFit(scenario.workload(), "", ""));
        return RunRules.judge(new FinishedRun(
                scenario, RunPolicy.of(scenario), observed, around, List.of(), traffic, interrupted, null, null));
    }
}
