package dev.minos.scenario.internal.execute;

import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Mechanism;
import dev.minos.fault.internal.support.Builds;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.reach.Conditions;
import dev.minos.scenario.internal.judge.service.ClusterFacts;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.log.LogScan;
import dev.minos.scenario.internal.record.timeline.FaultOutcomes;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects what a run has observed beside its history, after the final checks. It belongs to the thread of the run. */
record RunObservations(
        RunFacts run,
        SystemUnderTest system,
        RunState state,
        Conditions conditions,
        RunProcesses processes,
        NodeFailures failures,
        FaultOutcomes outcomes) {
    ClusterFacts collect() throws IOException, InterruptedException {
        Scenario scenario = run.scenario();
        // The signal that ends an endless run may also end a node while it starts.
        boolean isStopped = run.policy().endsBySignal() && state.interrupted();
        List<String> lost =
                isStopped ? List.of() : List.copyOf(processes.supervisor().lost());
        lost.forEach(outcomes::loses);
        List<String> missed = conditions.missed();
        Builds builds = scenario.nodeOptions().containsKey(SystemFactory.UPGRADE_OPTION)
                ? system.cluster().builds()
                : null;
        system.fetchLogs();
        List<String> missing = new ArrayList<>();
        for (String words : scenario.evidence()) {
            if (!LogScan.tells(run.directory().nodes(), system.nodes(), words)) {
                missing.add(words);
            }
        }
        return new ClusterFacts(
                system.nodes(),
                outcomes,
                crashes(),
                lost,
                missed,
                builds != null && builds.neverRan(),
                missing,
                processes.supervisor().deadline().isMissed(),
                hadDiskFault());
    }

    /**
     * Returns whether a fault acted on a simulated disk. An endless run forgets old faults, so its scenario is asked
     * instead.
     */
    private boolean hadDiskFault() {
        return (run.policy().endless()
                        ? run.scenario().faults().stream().map(FaultKind::of)
                        : outcomes.spans().stream().flatMap(fault -> Stream.ofNullable(fault.kind())))
                .anyMatch(kind -> kind.mechanism() == Mechanism.FUSE);
    }

    private ClusterFacts.Crashes crashes() throws IOException, InterruptedException {
        List<NodeProcess.Exit> exits = system.crashes();
        List<Note> found = failures.atTheEnd(exits);
        List<Note> doubtful = state.interrupted() ? failures.apartFrom(found, exits) : List.of();
        return new ClusterFacts.Crashes(
                found,
                doubtful,
                exits.stream().map(NodeProcess.Exit::node).toList(),
                failures.excused(processes.excused()),
                failures.processDeaths(),
                !system.isExternal());
    }
}
