package dev.minos.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.execute.data.ValueLimits;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.system.internal.spi.UnbreakableCluster;
import dev.minos.testing.TakesLong;
import dev.minos.testing.harness.RunResultBuilder;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints every episode of many simulated searches to {@code target/printed-episodes.txt}. A change that is not meant to
 * alter the search must leave that file as it was.
 */
final class PrintedEpisodesTest {
    private static final int EPISODES = 60;

    @TempDir
    Path directory = Path.of("");

    @Test
    @TakesLong
    void theSameSeedAndResultsGiveTheSameEpisodes() throws IOException {
        StringBuilder all = new StringBuilder();
        for (SimulatedStore store : SimulatedStore.values()) {
            for (Variant variant : Variant.values()) {
                String printed = new PrintedSearch(store, variant).print();
                assertEquals(printed, new PrintedSearch(store, variant).print(), store + " " + variant);
                all.append("# ")
                        .append(store)
                        .append(' ')
                        .append(variant)
                        .append('\n')
                        .append(printed);
            }
        }
        Files.writeString(Files.createDirectories(Path.of("target")).resolve("printed-episodes.txt"), all);
    }

    private enum Variant {
        PASSING,
        /** Some episodes do not fit, cannot run, fail, have no verdict, or are repeated. */
        TROUBLED,
        /** The same in two jobs, on a store whose election timeout can be set. */
        TWO_JOBS,
        ONE_NODE,
        CRASH_POINTS
    }

    private final class PrintedSearch {
        private final SimulatedStore store;
        private final Variant variant;
        private final Episodes episodes;
        private final StringBuilder text = new StringBuilder();

        PrintedSearch(SimulatedStore store, Variant variant) {
            this.store = store;
            this.variant = variant;
            SearchedSystem system = switch (variant) {
                case PASSING -> store;
                case TROUBLED, CRASH_POINTS -> choosy(store);
                case TWO_JOBS ->
                    choosy(store.with(Map.of("options", Repertoire.SETTINGS, "takesElectionTimeout", true)));
                case ONE_NODE -> store.on(1);
            };
            Scope.Wish wish = new Scope.Wish(
                    Repertoire.complete(BuiltIn::scenario).workloads(),
                    Map.of(FaultFamily.DAMAGE, ""),
                    variant == Variant.CRASH_POINTS,
                    Set.of());
            episodes = new Episodes(system, new Scope(system, wish), variant.ordinal(), new SearchRecord());
        }

        /** Refuses every tenth drawn scenario. */
        private static SearchedSystem choosy(SearchedSystem system) {
            AtomicInteger drawn = new AtomicInteger();
            return (SearchedSystem) Proxy.newProxyInstance(
                    SearchedSystem.class.getClassLoader(),
                    new Class<?>[] {SearchedSystem.class},
                    (proxy, method, arguments) -> {
                        if (method.getName().equals("fitted")
                                && ((Scenario) arguments[0]).name().startsWith("episode-")
                                && drawn.incrementAndGet() % 10 == 0) {
                            throw new SearchedSystem.UnfitException("it is simulated");
                        }
                        return method.invoke(system, arguments);
                    });
        }

        String print() throws IOException {
            List<ClusterUse> jobs = Stream.generate(ClusterUse::new)
                    .limit(variant == Variant.TWO_JOBS ? 2 : 1)
                    .toList();
            for (long number = 1; number <= EPISODES && !episodes.areExhausted(); ) {
                List<PlannedEpisode> running = new ArrayList<>();
                for (ClusterUse job : jobs) {
                    running.add(episodes.next(number++, job));
                }
                for (int job = 0; job < jobs.size(); job++) {
                    run(running.get(job), jobs.get(job));
                }
            }
            return text.toString();
        }

        private void run(PlannedEpisode next, ClusterUse use) throws IOException {
            text.append("## ")
                    .append(List.of(
                            next.number(), next.strategy(), next.expected().size()))
                    .append('\n');
            next.parts().forEach(part -> text.append(ScenarioYaml.text(part)));
            if (isDue(next, 13)) {
                episodes.couldNotRun(use, next);
                return;
            } else if (isDue(next, 17)) {
                episodes.postpone(next);
                return;
            }

            if (next.number() == 1) {
                // With the settings of a job, this cluster would rule out the faults that it cannot take.
                episodes.started(
                        new ClusterUse(), new UnbreakableCluster(List.of("n1"), "it is simulated"), store.start());
            }
            record(next, use);
            if (isDue(next, 11)) {
                episodes.failed(use, next, next.number() % 2 == 0);
            } else if (isDue(next, 19)) {
                PlannedEpisode again = PlannedEpisode.repeating(next.number(), next.fitted());
                record(again, use);
                episodes.postpone(again);
            } else if (next.number() == 3) {
                episodes.awaitValues();
                episodes.padWithin(ValueLimits.NONE);
            }
        }

        private void record(PlannedEpisode next, ClusterUse use) throws IOException {
            List<RunResult> results = SimulatedSearch.run(store, next, use, directory).stream()
                    .map(result -> isDue(next, 7) ? withoutVerdict(result) : result)
                    .toList();
            if (!next.fitted().breaks()) {
                // No leader changes without a fault.
                Files.delete(directory.resolve(RunEvents.FILE));
            }
            for (Entry entry : SimulatedSearch.record(episodes, use, next, results)) {
                Stream.of(entry.tour(), entry.attempt())
                        .filter(Objects::nonNull)
                        .forEach(line -> text.append(line).append('\n'));
            }
            text.append(episodes.profile()).append('\n');
        }

        private boolean isDue(PlannedEpisode episode, int period) {
            return variant != Variant.PASSING && episode.number() % period == 0;
        }
    }

    private static RunResult withoutVerdict(RunResult run) {
        return new RunResultBuilder(run.scenario(), run.directory())
                .ended(Conclusion.UNKNOWN, Cause.INCONCLUSIVE, "")
                .windows(run.windows())
                .took(run.took())
                .earlierScenarios(run.verdict().conditions().earlierScenarios())
                .build();
    }
}
