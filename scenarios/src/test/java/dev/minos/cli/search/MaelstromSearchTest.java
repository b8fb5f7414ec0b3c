package dev.minos.cli.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.replication.Walk;
import dev.minos.system.internal.spi.Promises;
import dev.minos.testbed.Place;
import dev.minos.testbed.Places;
import dev.minos.testbed.SearchedPlace;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testbed.fit.Fitting;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MaelstromSearchTest {
    private static Repertoire repertoire(List<FaultTemplate> faults, String... options) {
        return new Repertoire(
                Map.of("clients", new MaelstromSearch(List.of(options)).clients()),
                faults,
                Set.of(),
                List.of(3),
                Set.of(),
                false,
                true,
                Promises.DEFAULT);
    }

    /** A hundred, with a failover time of one second. */
    private static List<Scenario> episodes(String... options) {
        Repertoire repertoire = repertoire(FaultFamily.PARTITION.templates(), options);
        Generator generator = new Generator(repertoire, 1);
        return IntStream.rangeClosed(1, 100)
                .mapToObj(number -> generator
                        .episode(
                                number,
                                ClusterSettings.plain(repertoire),
                                Duration.ofSeconds(1),
                                Duration.ZERO,
                                Walk.of(3))
                        .scenario())
                .toList();
    }

    private static LongSummaryStatistics timeouts(String... options) {
        return episodes(options).stream()
                .mapToLong(episode -> episode.workload().timeout().toMillis())
                .summaryStatistics();
    }

    private static List<String> faults(String workload) {
        return episodes("--workload=" + workload).stream()
                .flatMap(episode -> episode.plan().steps().stream())
                .map(step -> step.fault().line())
                .toList();
    }

    @Test
    void someClientsGiveUpWithinAFailoverAndOthersOutlastIt() {
        for (String workload : List.of("lin-kv", "txn-list-append")) {
            LongSummaryStatistics timeouts = timeouts("--workload=" + workload);
            assertTrue(timeouts.getMin() <= 500 && timeouts.getMax() >= 2_000, timeouts::toString);
        }
        assertTrue(episodes().stream()
                        .filter(one -> one.workload().timeout().toMillis() >= 1_000)
                        .count()
                > 50);
    }

    @Test
    void theTimeoutRespectsLatencyAndAvailability() {
        assertEquals(1_500, timeouts("--latency=150").getMin());
        LongSummaryStatistics fixed = timeouts("--workload=txn-rw-register", "--availability=total");
        assertEquals(List.of(5_000L, 5_000L), List.of(fixed.getMin(), fixed.getMax()));
    }

    @Test
    void faultsOfAStoreTargetTheBusiestNodeButNeverBesideANameThatMayBeItsOwn() {
        List<String> faults = faults("lin-kv");

        assertTrue(faults.containsAll(List.of("isolate busiest", "isolate n0", "isolate n2")), faults::toString);
        assertFalse(faults.stream().anyMatch(line -> line.contains("busiest") && line.matches(".*n\\d.*")));
        assertFalse(faults("broadcast").toString().contains("busiest"));
    }

    @Test
    void everyClusterCanLoseAndReorderMessages() {
        Generator generator = new Generator(repertoire(FaultFamily.allTemplates()), 1);
        for (int number = 1; number <= 10; number++) {
            assertEquals(Set.of(Need.PACKETS), generator.cluster(number).needs());
        }
    }

    @Test
    void faultsOfConnectionsAreLeftOut() {
        Place place = (Place) Proxy.newProxyInstance(
                Place.class.getClassLoader(),
                new Class<?>[] {Place.class},
                (proxy, method, arguments) -> method.getName().equals("fitting")
                        ? new Fitting(List.of(), Set.of(), Set.of())
                        : !method.getName().equals("needsNamespaces"));
        SearchedPlace searched = new SearchedPlace(
                place,
                (scenario, run) -> {
                    throw new IOException("no cluster");
                },
                List.of(3),
                Set.of(),
                "");
        assertEquals(
                List.of("corrupt", "reset", "slow-close", "stall", "throttle"),
                FaultFamily.allTemplates().stream()
                        .filter(one -> String.valueOf(searched.obstacle(one.sample("n0", "n1")))
                                .contains("connections"))
                        .map(FaultTemplate::verb)
                        .sorted()
                        .toList());
    }

    @Test
    void otherSystemsLeaveOutAFaultOfTheBusiestNode() throws IOException {
        Place own = Places.of(Places.MINOS);
        Scenario scenario = Catalogue.scenario("isolated-leader")
                .orElseThrow()
                .following("mine", Plan.parse(List.of("0s +1s isolate busiest", "2s +1s isolate n1")));

        List<String> told = new ArrayList<>();

        assertEquals(1, own.fitted(scenario, told::add).plan().steps().size());
        assertEquals(List.of("'isolate busiest'"), told);
    }
}
