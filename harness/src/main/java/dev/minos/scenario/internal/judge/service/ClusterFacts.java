package dev.minos.scenario.internal.judge.service;

import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.timeline.FaultOutcomes;
import java.util.List;

/**
 * The facts that the processes, logs and faults of a run showed by its end. The rules decide what they mean.
 *
 * @param lostNodes the nodes that cannot run with their damaged files
 * @param missedConditions a clause for each condition of the scenario that did not arise
 * @param missingEvidence the texts that the scenario requires in the logs, and that no log contains
 * @param missedRecovery whether the cluster missed its deadline after a fault, which ends the faults
 * @param hadDiskFault whether a fault acted on a simulated disk
 */
public record ClusterFacts(
        List<String> nodes,
        FaultOutcomes outcomes,
        Crashes crashes,
        List<String> lostNodes,
        List<String> missedConditions,
        boolean missedSecondBuild,
        List<String> missingEvidence,
        boolean missedRecovery,
        boolean hadDiskFault) {
    /**
     * @param doubtful crashes that were first seen after a signal, which may have caused them
     * @param exited the nodes that have exited by themselves
     * @param excused a clause for each exit, and for each node's log lines, that did not count as a crash
     * @param processDeaths a clause for each reason for which an Erlang process has died
     * @param areWatched false for an external cluster
     */
    public record Crashes(
            List<Note> found,
            List<Note> doubtful,
            List<String> exited,
            List<String> excused,
            List<String> processDeaths,
            boolean areWatched) {}

    /** Returns the facts of a cluster that never served. */
    static ClusterFacts none() {
        Crashes crashes = new Crashes(List.of(), List.of(), List.of(), List.of(), List.of(), true);
        return new ClusterFacts(
                List.of(), new FaultOutcomes(false), crashes, List.of(), List.of(), false, List.of(), false, false);
    }
}
