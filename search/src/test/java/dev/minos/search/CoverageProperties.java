package dev.minos.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.PowerFault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.execute.WarmCluster;
import dev.minos.search.finding.Coverage;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.strategy.Lag;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.search.sweep.Sweep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Runs the real scheduler and generator, in one job, on simulated stores. These claims hold for every seed. */
final class CoverageProperties {
    static final String CRASH_POINT = "crash point";
    private static final int MOST_SHARED = 30;

    /** The properties draw the same seeds by default, so they examine prefixes of one search for each store and seed. */
    private static final Map<List<Object>, SimulatedSearch> SHARED = new HashMap<>();

    record Ran(PlannedEpisode episode, long millis) {
        List<Scenario> scenarios() {
            return episode.parts();
        }

        boolean isSingle() {
            return episode.fitted().nodes() == 1;
        }

        /** Of a workload and a family of faults, on a full cluster. */
        Stream<List<String>> pairs() {
            return scenarios().stream()
                    .filter(any -> !isSingle())
                    .flatMap(one -> one.plan().steps().stream()
                            .flatMap(CoverageProperties::families)
                            .map(family -> List.of(one.workload().kind().word(), family)));
        }
    }

    private static Stream<String> families(Plan.Step step) {
        Trigger on = step.trigger();
        FaultKind kind = FaultKind.of(step.fault());
        String family = FaultFamily.allTemplates().stream()
                .filter(template -> template.kind() == kind)
                .map(FaultFamily::of)
                .findFirst()
                .orElse(FaultFamily.ADMIN)
                .text();
        boolean isHeld = on != null && on.delay().isZero() && on.argument().contains(" following ");
        return isHeld ? Stream.of(family, CRASH_POINT) : Stream.of(family);
    }

    static Scope scope(SearchedSystem store) {
        return new Scope(
                store,
                new Scope.Wish(
                        Repertoire.complete(BuiltIn::scenario).workloads(),
                        Map.of(FaultFamily.DAMAGE, "", FaultFamily.STRICT_DISK, ""),
                        false,
                        Set.of()));
    }

    static List<Ran> search(SimulatedStore store, long seed, Predicate<List<Ran>> isOver) throws IOException {
        List<Object> key = List.of(store, seed);
        // A search that throws is not put back.
        SimulatedSearch search = SHARED.remove(key);
        if (search == null) {
            search = new SimulatedSearch(store, new Episodes(store, scope(store), seed, new SearchRecord()));
        }
        List<Ran> all = search.until(isOver);
        if (SHARED.size() < MOST_SHARED) {
            SHARED.put(key, search);
        }
        return all;
    }

    static List<Ran> search(SimulatedStore store, Episodes episodes, Predicate<List<Ran>> isOver) throws IOException {
        return new SimulatedSearch(store, episodes).until(isOver);
    }

    static List<Ran> minutes(int minutes, SimulatedStore store, long seed) throws IOException {
        return search(store, seed, all -> millis(all, any -> true) >= minutes * 60_000L);
    }

    static double millis(List<Ran> all, Predicate<Ran> test) {
        return (double) all.stream().filter(test).mapToLong(Ran::millis).sum();
    }

    @Property(tries = 2)
    void randomFaultsFollowOneProbeOnTheFirstCluster(@ForAll long seed) throws IOException {
        for (SimulatedStore store : SimulatedStore.values()) {
            List<Ran> all = search(store, seed, ran -> ran.size() == 20);
            PlannedEpisode random =
                    all.get(all.get(0).episode().isProbe() ? 1 : 0).episode();
            assertTrue(random.fitted().breaks() && !random.isProbe(), store.name());
            assertEquals(all.get(0).episode().expected(), random.expected());
            assertEquals(Map.of(), random.fitted().nodeOptions());
        }
    }

    @Property(tries = 2)
    void theFirstClusterOfAReplicatedStoreLosesPowerBeforeItIsReplaced(@ForAll long seed) throws IOException {
        for (SimulatedStore store : List.of(SimulatedStore.LIGHT_RAFT, SimulatedStore.HEAVY_RAFT)) {
            List<PlannedEpisode> first = search(store, seed, all -> all.size() == 6).stream()
                    .map(Ran::episode)
                    .filter(one -> one.fitted().nodes() == 3
                            && one.fitted().nodeOptions().isEmpty())
                    .filter(one -> one.fitted().faults().contains(Fault.parse("unsync-drop all")))
                    .toList();
            assertFalse(first.isEmpty(), store.name());
        }
    }

    @Property(tries = 2)
    void aHeavyStoreGetsWalksInPlaceOfChains(@ForAll long seed) throws IOException {
        List<Ran> all = minutes(10, SimulatedStore.HEAVY_RAFT, seed);
        assertEquals(0, millis(all, ran -> ran.episode().strategy().equals("chains")));
        assertTrue(millis(all, ran -> ran.episode().strategy().equals("walk")) > millis(all, any -> true) / 2);
    }

    @Property(tries = 2)
    void aStrategyThatIsLeftOutGetsNoEpisode(@ForAll long seed) throws IOException {
        SimulatedStore store = SimulatedStore.LIGHT_RAFT;
        Scope.Wish wish = new Scope.Wish(
                scope(store).repertoire().workloads(), Map.of(), false, Set.copyOf(Scope.OPTIONAL_STRATEGIES));
        Episodes episodes = new Episodes(store, new Scope(store, wish), seed, new SearchRecord());
        assertEquals(
                Set.of("failover-probe", "bursts", "walk"),
                search(store, episodes, all -> all.size() == 10).stream()
                        .map(ran -> ran.episode().strategy())
                        .collect(Collectors.toSet()));
    }

    @Property(tries = 2)
    void noTimeGoesToASingleShardOrToAFailoverThatIsNotPromised(@ForAll long seed) throws IOException {
        for (SimulatedStore store : SimulatedStore.values()) {
            List<Ran> all = minutes(5, store, seed);

            assertFalse(store == SimulatedStore.SHARDS && all.stream().anyMatch(Ran::isSingle));
            assertEquals(
                    store != SimulatedStore.SHARDS && store != SimulatedStore.PRIMARY,
                    all.stream().anyMatch(ran -> ran.episode().isProbe()),
                    store.name());
        }
    }

    @Property(tries = 2)
    void aHeavyStoreGetsNoMoreRequestsThanItBearsAndOneCrashPointAtATime(@ForAll long seed) throws IOException {
        SimulatedStore store = SimulatedStore.HEAVY_RAFT;
        List<Ran> all = minutes(3, store, seed);
        for (Ran ran : all) {
            // Each client's rate is rounded up.
            long rate = ran.scenarios().stream()
                    .flatMap(part -> part.workload().groups().stream())
                    .mapToLong(group -> group.clients() * (Math.round(group.rate()) - 1L))
                    .sum();
            assertTrue(
                    rate <= 200L * Runtime.getRuntime().availableProcessors()
                            || ran.episode().drawn().draft().needsFullRate(),
                    "rate " + rate);
            Plan plan = ran.episode().fitted().plan();
            assertTrue(
                    ran.isSingle()
                            || plan.steps().stream()
                                            .flatMap(CoverageProperties::families)
                                            .filter(CRASH_POINT::equals)
                                            .count()
                                    <= 1,
                    plan.lines()::toString);
        }
    }

    @Property(tries = 2)
    void aHeavyStoreGetsALagAsSoonAsItsSettingsAreVaried(@ForAll long seed) throws IOException {
        Ran first = minutes(5, SimulatedStore.HEAVY_RAFT, seed).stream()
                .filter(ran -> !ran.isSingle())
                .filter(ran -> !ran.episode().fitted().nodeOptions().isEmpty())
                .findFirst()
                .orElseThrow();

        assertTrue(first.episode().author() instanceof Lag, first::toString);
    }

    @Property(tries = 2)
    void aFaultThatWaitsForManyWritesGetsThemFromRegistersOrFromACrowdWithWatches(@ForAll long seed)
            throws IOException {
        List<Generator.Episode> waiting = minutes(20, SimulatedStore.LIGHT_RAFT, seed).stream()
                .map(ran -> ran.episode().drawn())
                .filter(one -> one.draft().waitsForManyWrites())
                .toList();
        assertFalse(waiting.isEmpty());
        assertEquals(
                Set.of("registers", "watch"),
                waiting.stream().map(Generator.Episode::workload).collect(Collectors.toSet()));
        waiting.stream()
                .filter(one -> one.workload().equals("watch"))
                .forEach(one -> assertTrue(one.scenario().workload().clients() >= 24, one::toString));
    }

    @Property(tries = 2)
    void aRestartFollowsEveryFaultWhoseHarmOnlyARecoveryShows(@ForAll long seed) throws IOException {
        Set<FaultKind> latent = Set.of(FaultKind.DISK_ERROR, FaultKind.DISK_FULL, FaultKind.STOP, FaultKind.ADMIN);
        for (SimulatedStore store : SimulatedStore.values()) {
            for (Ran ran : minutes(3, store, seed)) {
                boolean isOwed = false;
                for (Fault fault : ran.episode().fitted().faults()) {
                    FaultKind kind = FaultKind.of(fault);
                    isOwed = latent.contains(kind) || (isOwed && !kind.impact().restartsNodes());
                }
                assertFalse(isOwed, ran.episode().fitted().plan().lines()::toString);
            }
        }
    }

    @Property(tries = 2)
    void onlyAFailureWithAPowerLossTurnsWritebackOn(@ForAll long seed) throws IOException {
        SimulatedStore store = SimulatedStore.SHARDS;
        Episodes episodes = new Episodes(store, scope(store), seed, new SearchRecord());
        List<Ran> first = search(store, episodes, all -> all.size() == 25);
        for (boolean losesPower : List.of(false, true)) {
            PlannedEpisode failed = first.stream()
                    .map(Ran::episode)
                    .filter(one -> one.fitted().faults().stream().anyMatch(PowerFault.class::isInstance) == losesPower)
                    .findFirst()
                    .orElseThrow();
            episodes.failed(new ClusterUse(), failed, false);
            search(store, episodes, all -> all.size() == 5).stream()
                    .filter(ran -> !(ran.episode().author() instanceof Sweep))
                    .flatMap(ran -> ran.scenarios().stream())
                    .forEach(part -> assertEquals(losesPower, part.timing().writeback()));
        }
    }

    @Property(tries = 8, shrinking = ShrinkingMode.OFF)
    void upgradesMeetOtherFaultsAndAreFinishedOrRolledBack(@ForAll SimulatedStore store, @ForAll long seed)
            throws IOException {
        int nodes = 1 + new Random(seed).nextInt(5);
        Set<Integer> ends = upgradedNodes(store, nodes, seed);
        assertTrue(!ends.isEmpty() && Set.of(0, nodes).containsAll(ends), ends::toString);
    }

    /** How many nodes run the second build at the ends of the episodes with an upgrade. */
    static Set<Integer> upgradedNodes(SimulatedStore store, int nodes, long seed) throws IOException {
        SearchedSystem system = store.with(Map.of("secondBuild", "v2", "sizes", List.of(nodes)));
        Scope scope = scope(system);
        Set<Integer> ends = new HashSet<>();
        for (Ran ran : search(store, new Episodes(system, scope, seed, new SearchRecord()), all -> all.size() == 50)) {
            Scenario episode = ran.episode().fitted();
            String plan = episode.plan().lines().toString();
            Set<Object> upgraded = new HashSet<>();
            boolean meets = false;
            for (Fault fault : episode.faults()) {
                switch (FaultKind.of(fault)) {
                    case UPGRADE -> assertTrue(upgraded.add(fault.targets()), plan);
                    case DOWNGRADE -> assertTrue(upgraded.remove(fault.targets()), plan);
                    default -> meets |= !upgraded.isEmpty() && upgraded.size() < Math.max(2, nodes);
                }
            }
            assertEquals(plan.contains("upgrade"), meets, plan);
            if (meets) {
                ends.add(upgraded.size());
            }
        }
        assertTrue(new Coverage(List.of(scope.entry())).families().contains("upgrade"));
        assertFalse(scope(store).entry().toString().contains("upgrade"));
        return ends;
    }

    @Property(tries = 20, shrinking = ShrinkingMode.OFF)
    void aNarrowSearchKeepsToItsNodesFaultsAndWorkloads(
            @ForAll SimulatedStore store, @ForAll FaultFamily family, @ForAll long seed) throws IOException {
        Random random = new Random(seed);
        SearchedSystem sized = store.on(1 + random.nextInt(5));
        Map<String, WorkloadSource> workloads =
                new LinkedHashMap<>(scope(store).repertoire().workloads());
        List<String> names = new ArrayList<>(workloads.keySet());
        Collections.shuffle(names, random);
        workloads.keySet().retainAll(names.subList(0, 1 + random.nextInt(3)));
        Map<FaultFamily, String> excluded = new EnumMap<>(FaultFamily.class);
        boolean isOnly = random.nextBoolean();
        Stream.of(FaultFamily.values())
                .filter(other -> (other == family) != isOnly)
                .forEach(other -> excluded.put(other, ""));
        Scope scope = new Scope(sized, new Scope.Wish(workloads, excluded, false, Set.of()));

        for (Ran ran : search(store, new Episodes(sized, scope, seed, new SearchRecord()), all -> all.size() == 20)) {
            for (Scenario part : ran.scenarios()) {
                String what = part.nodes() + " nodes: " + part.plan().lines();
                assertEquals(sized.sizes(), List.of(part.nodes()));
                assertTrue(workloads.containsKey(part.workload().kind().word()), what);
                assertTrue(
                        part.faults().stream()
                                .map(fault -> FaultKind.nameOf(fault.line()))
                                .allMatch(scope.entry().faults()::contains),
                        what);
                assertTrue(ran.scenarios().size() == 1 || WarmCluster.canAccompany(part), what);
            }
        }
    }
}
