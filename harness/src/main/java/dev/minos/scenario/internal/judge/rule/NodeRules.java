package dev.minos.scenario.internal.judge.rule;

import dev.minos.scenario.internal.judge.service.ClusterFacts;
import dev.minos.scenario.internal.judge.service.FinalResults;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** The rules on the nodes' processes. */
final class NodeRules {
    private static final int MOST_EXCUSES = 6;

    private NodeRules() {}

    /**
     * Judges the crashes of a run. A signal may end the nodes too, so what they logged is quoted but not judged. An
     * endless run has judged its logs all along.
     */
    static Notes crashes(FinishedRun run) {
        ClusterFacts.Crashes crashes = run.cluster().crashes();
        Notes found = new Notes(crashes.found());
        if (!crashes.areWatched()) {
            return found.asCheck(Checks.CRASHES, "the processes of an external cluster are not watched");
        }
        boolean isUnfinished =
                run.interrupted() && (!run.isStopped() || !crashes.doubtful().isEmpty());
        String doubt = crashes.doubtful().stream()
                .limit(1)
                .map(crash -> "Not judged, because the signal may have caused it: " + crash.sentence() + ".")
                .collect(Collectors.joining());
        return found.asCheck(Checks.CRASHES, isUnfinished ? FinalResults.INTERRUPTED : null)
                .and(Notes.remark(doubt));
    }

    static Notes damaged(FinishedRun run) {
        return Effect.UNTESTED.ofAll(run.cluster().lostNodes().stream()
                .map(node -> "node " + node + " cannot run with its damaged files, so it is unknown whether the other"
                        + " nodes should have been available without it")
                .toList());
    }

    /** Names the exits and lines that were not taken for crashes. */
    static Notes excuses(FinishedRun run) {
        List<String> all = run.cluster().crashes().excused();
        if (all.isEmpty()) {
            return Notes.NONE;
        }
        List<String> different = all.stream().distinct().toList();
        String rest = different.size() > MOST_EXCUSES ? "; and " + (different.size() - MOST_EXCUSES) + " more." : ".";
        return Notes.remark(different.stream()
                .limit(MOST_EXCUSES)
                .map(one -> one + times(Collections.frequency(all, one)))
                .collect(Collectors.joining("; ", "Excused: ", rest)));
    }

    static Notes erlangReports(FinishedRun run) {
        List<String> all = run.cluster().crashes().processDeaths();
        if (all.isEmpty()) {
            return Notes.NONE;
        }
        String rest = all.size() > MOST_EXCUSES ? "; and " + (all.size() - MOST_EXCUSES) + " more)" : ")";
        String died = all.stream()
                .limit(MOST_EXCUSES)
                .collect(Collectors.joining("; ", "an Erlang process died, which may be a bug (", rest));
        return Notes.of(Effect.FACT.of(Clause.Kind.PROCESS_DIED.saying(died)))
                .and(Notes.remark("Not judged: " + died + "."));
    }

    private static String times(int count) {
        return count > 1 ? ", " + count + " times" : "";
    }
}
