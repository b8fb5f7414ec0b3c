package dev.minos.scenario.internal.rule;

import dev.minos.scenario.internal.verdict.Checks;
import dev.minos.scenario.internal.verdict.ClusterFacts;
import dev.minos.scenario.internal.verdict.Note.Effect;
import dev.minos.scenario.internal.verdict.Notes;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** The rules on the nodes' processes. */
final class NodeRules {
    private static final int MOST_EXCUSES = 6;

    private NodeRules() {}

    static Notes crashes(FinishedRun run) {
        ClusterFacts.Crashes crashes = run.cluster().crashes();
        String obstacle = crashes.areWatched() ? null : "the processes of an external cluster are not watched";
        return new Notes(crashes.found()).asCheck(Checks.CRASHES, obstacle);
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
        if (all.isEmpty() || !run.hasHistory()) {
            return Notes.NONE;
        }
        List<String> different = all.stream().distinct().toList();
        String rest = different.size() > MOST_EXCUSES ? "; and " + (different.size() - MOST_EXCUSES) + " more." : ".";
        return Notes.remark(different.stream()
                .limit(MOST_EXCUSES)
                .map(one -> one + times(Collections.frequency(all, one)))
                .collect(Collectors.joining("; ", "Excused: ", rest)));
    }

    private static String times(int count) {
        return count > 1 ? ", " + count + " times" : "";
    }
}
