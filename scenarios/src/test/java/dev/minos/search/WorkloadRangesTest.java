package dev.minos.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.data.RoundTrip;
import dev.minos.scenario.internal.data.ValueLimits;
import dev.minos.scenario.internal.file.ScenarioYaml;
import dev.minos.scenario.internal.file.WorkloadReader;
import dev.minos.scenario.internal.workload.WorkloadKinds;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.system.internal.spi.Range;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testing.TakesLong;
import dev.minos.testing.Tendency;
import dev.minos.yaml.YamlMap;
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

/** A simulated search must apply both ends of every key that the parser of workloads accepts. */
final class WorkloadRangesTest {
    /** These keys and operations have no range, or an end that is not applied, for the given reasons. */
    private static final Map<String, String> EXEMPT = Map.of(
            "kind", "Every workload is searched.",
            "clients", "The keys of a group are listed one by one.",
            "mix", "The operations are listed one by one.",
            "write|add|hold|send", "The main write gets the share that the other operations leave.",
            "watch", "The workload would check nothing without watchers.",
            "exclusion|max-silence", "It demands more than a store promises.",
            "timeout most", "It follows the failover time, since a client that waits longer looks like a stall.");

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
        for (var source : WorkloadSource.builtIn(Catalogue::scenario).entrySet()) {
            WorkloadKind kind = WorkloadKinds.load().require(source.getKey());
            for (Store store : STORES) {
                Set<String> missing = new TreeSet<>();
                Stream.of(WorkloadKinds.COMMON_KEYS, WorkloadReader.GROUP_KEYS, kind.settingKeys(), kind.operations())
                        .forEach(keys -> keys.forEach(key -> missing.addAll(List.of(key + " least", key + " most"))));
                missing.removeIf(end -> EXEMPT.keySet().stream().anyMatch(keys -> end.matches("(" + keys + ")( .*)?")));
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

    private static Set<String> ends(Scenario episode) {
        Set<String> ends = new TreeSet<>();
        for (Range range : WorkloadReader.ranges(episode.workload().kind()).values()) {
            long value = value(episode.workload(), range.key());
            // A cluster keeps a client at each node, because some nodes may not serve.
            if (value == Math.max(range.least(), range.key().equals("count") ? episode.nodes() : 0)) {
                ends.add(range.key() + " least");
            }
            // Later operations take a part of the shares of earlier ones.
            boolean isShare = episode.workload().kind().operations().contains(range.key());
            // Frequent snapshots bound the size of values, so any size beyond the usual one counts.
            if (range.key().equals(ValueSize.KEY)
                    ? value > range.usual()
                    : value >= range.most() * (isShare ? 0.75 : 1)) {
                ends.add(range.key() + " most");
            }
        }
        return ends;
    }

    private static long value(Workload workload, String key) {
        ClientGroup first = workload.groups().get(0);
        if (workload.kind().operations().contains(key)) {
            return workload.groups().stream()
                    .mapToLong(group -> 100L
                            * group.mix().getOrDefault(OperationKind.of(key), 0)
                            / group.mix().values().stream()
                                    .mapToInt(weight -> weight)
                                    .sum())
                    .max()
                    .orElseThrow();
        }
        String text = workload.kind().settings().getOrDefault(key, "-1");
        return switch (key) {
            case "keys" -> workload.keys();
            case "timeout" -> workload.timeout().toMillis();
            case "count" ->
                workload.groups().stream().mapToInt(ClientGroup::clients).max().orElseThrow();
            case "rate" -> first.rate() == 0 ? WorkloadReader.CLOSED_LOOP : first.rate();
            case ValueSize.KEY -> workload.kind().valueSize().most();
            default ->
                text.endsWith("s")
                        ? YamlMap.parse("setting", "time: " + text)
                                .duration("time")
                                .toMillis()
                        : Long.parseLong(text);
        };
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
        search(store, Repertoire.complete(Catalogue::scenario).workloads(), seed, all -> all.size() == 60)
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
