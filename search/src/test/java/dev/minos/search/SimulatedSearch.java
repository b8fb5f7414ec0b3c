package dev.minos.search;

import dev.minos.fault.Need;
import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.search.CoverageProperties.Ran;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.EpisodeResult;
import dev.minos.search.finding.FinishedEpisode;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.system.internal.spi.UnbreakableCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A search of a simulated store, in one job, that runs only as far as its callers ask. It belongs to one thread. */
final class SimulatedSearch {
    private final SimulatedStore store;
    private final Episodes episodes;
    private final ClusterUse use = new ClusterUse();
    private final List<Ran> ran = new ArrayList<>();

    SimulatedSearch(SimulatedStore store, Episodes episodes) {
        this.store = store;
        this.episodes = episodes;
        episodes.started(use, new UnbreakableCluster(List.of("n1"), "it is simulated"), store.start());
    }

    /** Returns the shortest prefix of the search's episodes that meets the condition. */
    List<Ran> until(Predicate<List<Ran>> isOver) throws IOException {
        Path directory = Files.createTempDirectory("minos-coverage");
        List<Ran> prefix = new ArrayList<>();
        try {
            while (!isOver.test(prefix)) {
                if (prefix.size() == ran.size()) {
                    ran.add(runNext(directory));
                }
                prefix.add(ran.get(prefix.size()));
            }
        } finally {
            Trees.remove(directory);
        }
        return prefix;
    }

    private Ran runNext(Path directory) throws IOException {
        PlannedEpisode next = episodes.next(ran.size() + 1L, use);
        List<RunResult> results = run(store, next, use, directory);
        record(episodes, use, next, results);
        return new Ran(next, results.get(0).took().toMillis());
    }

    static List<RunResult> run(SimulatedStore store, PlannedEpisode next, ClusterUse use, Path directory)
            throws IOException {
        boolean hasDisks = use.settings != null && use.settings.needs().contains(Need.DISK);
        List<RunResult> results = new ArrayList<>();
        for (Scenario part : next.parts()) {
            results.add(store.run(part, hasDisks, use.episodes == 0, directory));
        }
        return results;
    }

    /** Reports an episode as {@link Search} does, and returns what that adds to the journal. */
    static List<Entry> record(Episodes episodes, ClusterUse use, PlannedEpisode next, List<RunResult> results)
            throws IOException {
        EpisodeResult judged = EpisodeResult.of(next, results, any -> true);
        FinishedEpisode finished = FinishedEpisode.read(judged, 1_000);
        String gap = episodes.ended(use, finished);
        Entry.Time time = new Entry.Time(0, Map.of(), 0);
        return episodes.recorded(judged.entry(episodes.profile(), finished, gap, List.of(), List.of(), time));
    }
}
