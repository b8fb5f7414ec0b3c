package dev.minos.search.internal;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.scenario.internal.strategy.PlannedEpisode;
import dev.minos.search.internal.finding.EpisodeResult;
import java.io.IOException;

/**
 * An episode that has run, with what its files say.
 *
 * @param result that of the workload which speaks for it
 * @param conclusion {@link Conclusion#VIOLATED} only if the episode counts for a finding
 * @param checkMillis its time outside the start of its cluster and its faults
 */
record FinishedEpisode(
        PlannedEpisode episode,
        RunResult result,
        Conclusion conclusion,
        RunEvents events,
        CrashRecord crashes,
        long checkMillis) {
    static FinishedEpisode read(EpisodeResult judged, long checkMillis) throws IOException {
        RunResult result = judged.result();
        boolean isExcused = !judged.hasFailed() && result.conclusion() == Conclusion.VIOLATED;
        return new FinishedEpisode(
                judged.episode(),
                result,
                isExcused ? Conclusion.UNKNOWN : result.conclusion(),
                RunEvents.read(result.directory()),
                CrashRecord.read(result.directory()),
                checkMillis);
    }
}
