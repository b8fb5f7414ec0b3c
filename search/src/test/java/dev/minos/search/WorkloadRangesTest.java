package dev.minos.search;

import static dev.minos.testing.harness.RangeEnds.ends;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.scenario.internal.execute.data.RoundTrip;
import dev.minos.scenario.internal.execute.data.ValueLimits;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.testing.TakesLong;
import dev.minos.testing.Tendency;
import dev.minos.testing.harness.RangeEnds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A simulated search must apply both ends of every key that the parser of workloads accepts. {@code LogRangesTest} has the
 * workload that is not on this class path.
 */
final class WorkloadRangesTest {
    private record Store(SimulatedStore kind, int nodes) {}

    private static final List<Store> STORES = List.of(
            new Store(SimulatedStore.PRIMARY, 1),
            new Store(SimulatedStore.LIGHT_RAFT, 3),
            new Store(SimulatedStore.LEADERLESS, 3));

    private static List<PlannedEpisode> search(
            Store store, Map<String, WorkloadSource> workloads, long seed, Predicate<List<PlannedEpisode>> isOver)
            throws IOException {
        SearchedSystem system = store.kind.on(store.nodes);
        Scope.Wish wish =
                new Scope.Wish(workloads, Map.of(FaultFamily.DAMAGE, "", FaultFamily.STRICT_DISK, ""), false, Set.of());
        Episodes episodes = new Episodes(system, new Scope(system, wish), seed, new SearchRecord());
        episodes.padWithin(new ValueLimits(
                Set.of(),
                Stream.of(RoundTrip.Way.values()).collect(Collectors.toMap(way -> way, way -> Integer.MAX_VALUE)),
                Map.of()));
        return planned(
                CoverageProperties.search(store.kind, episodes, all -> !all.isEmpty() && isOver.test(planned(all))));
    }

    private static List<PlannedEpisode> planned(List<CoverageProperties.Ran> all) {
        return all.stream().map(CoverageProperties.Ran::episode).toList();
    }

    @Test
    void bothEndsOfEveryKeyAreApplied() throws IOException {
        List<String> never = new ArrayList<>();
        for (var source : Repertoire.complete(BuiltIn::scenario).workloads().entrySet()) {
            WorkloadKind kind = WorkloadKinds.load().require(source.getKey());
            for (Store store : STORES) {
                Set<String> missing = RangeEnds.all(kind);
                search(store, Map.ofEntries(source), 1, all -> {
                    Scenario last = all.get(all.size() - 1).fitted();
                    if (missing.removeAll(ends(last))) {
                        Scenario parsed = ScenarioFile.parse("drawn.yaml", ScenarioYaml.text(last));
                        assertEquals(last.workload(), parsed.workload());
                    }
                    return missing.isEmpty() || all.size() == 2_000;
                });
                missing.forEach(end -> never.add(store.kind + " " + kind.word() + ": " + end));
            }
        }
        assertEquals(List.of(), never);
    }

    @Test
    @TakesLong
    void theExtremesUsuallyComeWithinSixtyEpisodes() throws Exception {
        Tendency.assertForMostSeeds(STORES.stream()
                .map(store -> new Tendency("extremes on " + store.kind, seed -> assertExtremes(store, seed)))
                .toArray(Tendency[]::new));
    }

    private static void assertExtremes(Store store, long seed) throws IOException {
        Set<String> missing = new TreeSet<>(Set.of(
                "keys least",
                "keys most",
                "max-steps least",
                "max-steps most",
                "rare reads",
                "fixed size",
                "lasting pages"));
        Stream.of("count least", "count most", "rate least", "rate most")
                .forEach(end -> missing.addAll(List.of(end + " with faults", end + " without faults")));
        search(store, Repertoire.complete(BuiltIn::scenario).workloads(), seed, all -> all.size() == 60)
                .forEach(episode -> episode.parts().forEach(part -> missing.removeAll(features(episode, part))));
        assertEquals(Set.of(), missing);
    }

    private static Set<String> features(PlannedEpisode episode, Scenario part) {
        Set<String> found = ends(part);
        if (episode.parts().size() == 1) {
            ends(part).forEach(end -> found.add(end + (part.breaks() ? " with faults" : " without faults")));
        }
        ValueSize size = part.workload().kind().valueSize();
        boolean isLasting = episode.drawn().draft().traffic() == TrafficProfile.LASTING;
        List<ClientGroup> groups = part.workload().groups();
        boolean readsRarely = groups.size() > 1 && groups.stream().skip(1).allMatch(group -> group.rate() == 5);
        found.add(readsRarely && groups.get(0).rate() != 5 ? "rare reads" : "");
        found.add(size.pads() && size.least() == size.most() ? "fixed size" : "");
        found.add(isLasting && size.most() >= 512 && found.contains("writes-per-key least") ? "lasting pages" : "");
        return found;
    }
}
