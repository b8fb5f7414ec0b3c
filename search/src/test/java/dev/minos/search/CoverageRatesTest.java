package dev.minos.search;

import static dev.minos.search.CoverageProperties.CRASH_POINT;
import static dev.minos.search.CoverageProperties.millis;
import static dev.minos.search.CoverageProperties.minutes;
import static dev.minos.search.CoverageProperties.scope;
import static dev.minos.search.CoverageProperties.search;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.search.CoverageProperties.Ran;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.strategy.Lag;
import dev.minos.testing.TakesLong;
import dev.minos.testing.Tendency;
import java.io.IOException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a simulated search covers with most seeds. {@link CoverageProperties} has what holds for every seed. */
final class CoverageRatesTest {
    private static final Set<String> TRANSACTIONS = Set.of("list-append", "rw-register", "bank");

    @Test
    @TakesLong
    void mostSearchesCoverWhatTheyShould() throws Exception {
        Tendency.assertForMostSeeds(
                new Tendency(
                        "main faults", CoverageRatesTest::registersAndTransactionsMeetTheMainFaultsWithin25Episodes),
                new Tendency("every pair", CoverageRatesTest::aLightStoreGetsEveryPairInTenMinutes),
                new Tendency("every fault", CoverageRatesTest::everyFaultRunsEarlyAndElectionsKeepMuchOfTheTime),
                new Tendency("staleness bound", CoverageRatesTest::aNodeIsSoonAwayForLongerThanAClaimedStalenessBound),
                new Tendency("large values", CoverageRatesTest::largeValuesAndLongTransactionsMeetRestarts),
                new Tendency(
                        "dense transactions",
                        CoverageRatesTest::aLongSearchWithoutElectionsHasAMinuteOfDenseTransactions),
                new Tendency("single nodes", CoverageRatesTest::littleTimeGoesToSingleNodes),
                new Tendency("early lag", CoverageRatesTest::aHeavyStoreGetsALagWithinAMinute),
                new Tendency("upgrades", CoverageRatesTest::someUpgradesAreFinishedAndSomeRolledBack));
    }

    private static void registersAndTransactionsMeetTheMainFaultsWithin25Episodes(long seed) throws IOException {
        for (SimulatedStore store : SimulatedStore.values()) {
            // The opening with walks comes before these.
            Predicate<Ran> isOther = ran -> !ran.episode().strategy().equals("walk");
            Predicate<List<Ran>> isOver = all -> all.stream().filter(isOther).count() == 25;
            List<List<String>> met =
                    search(store, seed, isOver).stream().flatMap(Ran::pairs).toList();
            for (Set<String> kind : List.of(Set.of("registers"), TRANSACTIONS)) {
                for (String family : List.of("kill", "power", "partition", CRASH_POINT)) {
                    assertTrue(
                            kind.stream().anyMatch(one -> met.contains(List.of(one, family))),
                            store + ": " + kind + " never met " + family);
                }
            }
        }
    }

    private static void aLightStoreGetsEveryPairInTenMinutes(long seed) throws IOException {
        for (SimulatedStore store : Stream.of(SimulatedStore.values())
                .filter(SimulatedStore::isLight)
                .toList()) {
            Repertoire offered = scope(store).repertoire();
            Set<List<String>> missing = new HashSet<>();
            Stream.concat(
                            offered.faults().stream()
                                    .map(fault -> FaultFamily.of(fault).text()),
                            Stream.of("admin", CRASH_POINT))
                    .forEach(family -> offered.workloads().keySet().forEach(one -> missing.add(List.of(one, family))));
            minutes(10, store, seed).stream().flatMap(Ran::pairs).forEach(missing::remove);

            assertEquals(Set.of(), missing, store.name());
        }
    }

    private static void everyFaultRunsEarlyAndElectionsKeepMuchOfTheTime(long seed) throws IOException {
        SimulatedStore store = SimulatedStore.LIGHT_RAFT;
        List<Ran> all = minutes(10, store, seed);
        List<List<String>> early = minutes(4, store, seed).stream()
                .map(ran -> ran.episode().fitted().faults().stream()
                        .map(fault -> FaultKind.of(fault).verb())
                        .toList())
                .toList();
        for (FaultTemplate fault : scope(store).repertoire().faults()) {
            assertTrue(early.stream().anyMatch(verbs -> verbs.contains(fault.verb())), fault.verb());
        }
        assertTrue(early.stream()
                .anyMatch(verbs -> Collections.indexOfSubList(verbs, List.of("admin", "unsync-drop")) == 0));
        assertTrue(millis(all, ran -> ran.episode().drawn().draft().traffic() == TrafficProfile.SPREAD)
                > 0.33 * millis(all, any -> true));
        assertTrue(
                millis(all, ran -> ran.episode().author() instanceof Lag) < 0.1 * millis(all, any -> true),
                "no node receives a snapshot");
    }

    private static void aNodeIsSoonAwayForLongerThanAClaimedStalenessBound(long seed) throws IOException {
        assertTrue(search(SimulatedStore.HEAVY_RAFT, seed, all -> all.size() == 6).stream()
                .filter(ran -> ran.episode().isProbe())
                .flatMap(ran -> ran.episode().fitted().plan().steps().stream())
                .anyMatch(step -> step.fault().line().equals("isolate first-leader")
                        && step.hold().compareTo(SimulatedStore.BOUND) > 0));
    }

    private static void largeValuesAndLongTransactionsMeetRestarts(long seed) throws IOException {
        List<Generator.Part> parts = minutes(3, SimulatedStore.SHARDS, seed).stream()
                .filter(ran -> ran.pairs().anyMatch(pair -> pair.contains("kill") || pair.contains("power")))
                .flatMap(ran -> ran.episode().drawn().parts().stream())
                .toList();
        for (Set<String> kind : List.of(Set.of("registers"), TRANSACTIONS)) {
            IntSummaryStatistics sizes = parts.stream()
                    .filter(part -> kind.contains(part.workload()))
                    .mapToInt(Generator.Part::valueBytes)
                    .summaryStatistics();
            assertTrue(sizes.getMin() == 0 && sizes.getMax() > 1 << 16, kind + ": " + sizes);
        }
        assertTrue(parts.stream()
                .map(part -> part.scenario().workload().kind().settings().getOrDefault("max-steps", "0"))
                .anyMatch(steps -> Integer.parseInt(steps) > 10));
    }

    private static void aLongSearchWithoutElectionsHasAMinuteOfDenseTransactions(long seed) throws IOException {
        for (SimulatedStore store : List.of(SimulatedStore.SHARDS, SimulatedStore.PRIMARY)) {
            double dense = millis(
                    minutes(10, store, seed),
                    ran -> ran.episode().drawn().draft().traffic() == TrafficProfile.DENSE
                            && TRANSACTIONS.contains(ran.episode().drawn().workload()));
            assertTrue(dense > 60_000 && dense < 240_000, store + ": " + dense);
        }
    }

    private static void littleTimeGoesToSingleNodes(long seed) throws IOException {
        for (SimulatedStore store : EnumSet.complementOf(EnumSet.of(SimulatedStore.SHARDS))) {
            List<Ran> all = minutes(5, store, seed);
            double single = millis(all, Ran::isSingle) / millis(all, any -> true);
            assertTrue(single > 0 && single < 0.2, store + ": " + single);
        }
    }

    private static void aHeavyStoreGetsALagWithinAMinute(long seed) throws IOException {
        assertTrue(minutes(1, SimulatedStore.HEAVY_RAFT, seed).stream()
                .anyMatch(ran -> ran.episode().author() instanceof Lag));
    }

    private static void someUpgradesAreFinishedAndSomeRolledBack(long seed) throws IOException {
        Random random = new Random(seed);
        int nodes = 1 + random.nextInt(5);
        SimulatedStore store = SimulatedStore.values()[random.nextInt(SimulatedStore.values().length)];
        assertEquals(Set.of(0, nodes), CoverageProperties.upgradedNodes(store, nodes, seed), store.name());
    }
}
