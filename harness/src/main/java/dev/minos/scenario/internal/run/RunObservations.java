package dev.minos.scenario.internal.run;

import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.support.Builds;
import dev.minos.scenario.Clause;
import dev.minos.scenario.Observations;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.client.RunState;
import dev.minos.scenario.internal.output.RunFacts;
import dev.minos.scenario.internal.reach.Conditions;
import dev.minos.scenario.internal.status.LogScan;
import dev.minos.scenario.internal.verdict.Checks;
import dev.minos.scenario.internal.verdict.ClusterFacts;
import dev.minos.scenario.internal.verdict.FaultTimeline;
import dev.minos.scenario.internal.verdict.FormerRules;
import dev.minos.scenario.internal.verdict.Note;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** Collects what a run has observed beside its history, after the final checks. Belongs to the thread of the run. */
record RunObservations(
        RunFacts run,
        SystemUnderTest system,
        RunState state,
        Conditions conditions,
        RunProcesses processes,
        NodeFailures failures,
        FaultTimeline timeline) {
    ClusterFacts collect() throws IOException, InterruptedException {
        Scenario scenario = run.scenario();
        // The signal that ends an endless run may also end a node while it starts.
        boolean isStopped = run.policy().endsBySignal() && state.interrupted();
        List<String> lost =
                isStopped ? List.of() : List.copyOf(processes.supervisor().lost());
        lost.forEach(timeline::loses);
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
                timeline,
                crashes(),
                lost,
                missed,
                builds != null && builds.neverRan(),
                missing,
                processes.supervisor().deadline().isMissed());
    }

    private ClusterFacts.Crashes crashes() throws IOException, InterruptedException {
        List<NodeProcess.Exit> exits = system.crashes();
        return new ClusterFacts.Crashes(
                failures.atTheEnd(exits),
                exits.stream().map(NodeProcess.Exit::node).toList(),
                failures.excused(processes.excused()),
                !system.isExternal());
    }

    Observations former(List<String> ofTestbed, Observations last) throws IOException, InterruptedException {
        Scenario scenario = run.scenario();
        boolean isEndless = scenario.timing().endless();
        List<String> troubles = new ArrayList<>(ofTestbed);
        // What could not be shown when a signal ended a run without end is nobody's fault: to be stopped is its natural
        // end.
        boolean isStopped = isEndless && state.interrupted();
        // An episode is judged by the faults that took effect, and its search counts no other as tested.
        boolean dropsFaults = run.setup().drawn()
                && run.scenario().generated()
                && !timeline.spans().isEmpty();
        List<String> unverified = new ArrayList<>(isStopped || dropsFaults ? List.of() : timeline.unshown());
        if (!run.setup().drawn() && !isEndless) {
            timeline.skipped().stream().distinct().forEach(unverified::add);
        } else if (timeline.metNothing()) {
            unverified.add("none of the faults took effect");
        }
        List<String> untested = new ArrayList<>();
        for (String node :
                isStopped ? List.<String>of() : processes.supervisor().lost()) {
            untested.add("node " + node + " cannot run with its damaged files, so it is unknown whether the other nodes"
                    + " should have been available without it");
        }
        untested.addAll(conditions.missed());
        Builds builds = scenario.nodeOptions().containsKey(SystemFactory.UPGRADE_OPTION)
                ? system.cluster().builds()
                : null;
        if (builds != null && !isStopped && builds.neverRan()) {
            untested.add("no node was seen to run the second build");
        }
        system.fetchLogs();
        for (String words : scenario.evidence()) {
            if (!LogScan.tells(run.directory().nodes(), system.nodes(), words)) {
                untested.add("no node's log contains '" + words + "'");
            }
        }
        List<NodeProcess.Exit> exits = system.crashes();
        List<Note> crashes = failures.atTheEnd(exits);
        boolean isOverdue = processes.supervisor().deadline().isMissed();
        if (isOverdue
                && !isStopped
                && last.storeFailures().isEmpty()
                && last.untested().isEmpty()) {
            untested.add("the cluster took too long to recover from a fault, so the run ended early");
        }
        troubles.addAll(timeline.unhealedApartFrom(
                isOverdue
                        ? system.nodes()
                        : crashes.isEmpty()
                                ? List.of()
                                : exits.stream().map(NodeProcess.Exit::node).toList()));
        Observations all = FormerRules.listed(
                        Checks.CRASHES,
                        Observations.of(crashes.stream().map(Note::clause).toList(), List.of()),
                        system.isExternal() ? "the processes of an external cluster are not watched" : null)
                .and(Observations.of(
                        List.of(),
                        unverified.stream()
                                .map(Clause.Kind.FAULT_NOT_VERIFIED::saying)
                                .toList()))
                .and(new Observations(List.of(), troubles, untested, false, excused()))
                .and(new Observations(
                        List.of(), List.of(), List.of(), false, timeline.forcedStopsApartFrom(unverified)))
                .and(last);
        return all;
    }

    /** A sentence that names the exits and lines which were not taken for crashes; empty if there were none. */
    private String excused() throws IOException {
        List<String> all = failures.excused(processes.excused());
        List<String> different = all.stream().distinct().toList();
        String rest = different.size() > 6 ? "; and " + (different.size() - 6) + " more." : ".";
        return all.isEmpty()
                ? ""
                : different.stream()
                        .limit(6)
                        .map(one -> one
                                + (Collections.frequency(all, one) > 1
                                        ? ", " + Collections.frequency(all, one) + " times"
                                        : ""))
                        .collect(Collectors.joining("; ", "Excused: ", rest));
    }
}
