package dev.minos.search.finding;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.replication.Disruptions;
import dev.minos.search.strategy.PlannedEpisode;
import java.io.IOException;
import java.util.List;

/**
 * An episode that has run, with what its files say.
 *
 * @param result that of the workload which speaks for it
 * @param conclusion {@link Conclusion#VIOLATED} only if the episode counts for a finding
 * @param situations the names of the situations of replication that it has reached
 * @param checkMillis its time outside the start of its cluster and its faults
 */
public record FinishedEpisode(
        PlannedEpisode episode,
        RunResult result,
        Conclusion conclusion,
        RunEvents events,
        CrashRecord crashes,
        List<String> situations,
        long checkMillis) {
    public static FinishedEpisode read(EpisodeResult judged, long checkMillis) throws IOException {
        RunResult result = judged.result();
        boolean isExcused = !judged.hasFailed() && result.conclusion() == Conclusion.VIOLATED;
        RecordedRun run = new RecordedRun(result.directory());
        return new FinishedEpisode(
                judged.episode(),
                result,
                isExcused ? Conclusion.UNKNOWN : result.conclusion(),
                run.timeline().events(),
                CrashRecord.read(run),
                Disruptions.of(result, run.timeline()).reached(),
                checkMillis);
    }
}
