package dev.minos.cli.internal.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.cli.internal.run.SystemChoice;
import dev.minos.fault.Plan;
import dev.minos.scenario.Catalogue;
import dev.minos.scenario.Fitting;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.FaultFamily;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Repertoire;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MaelstromSearchTest {
    /** A hundred, with a failover time of one second. */
    private static List<Scenario> episodes(String... options) {
        Repertoire repertoire = new Repertoire(
                Map.of("clients", new MaelstromSearch(List.of(options)).clients()),
                FaultFamily.PARTITION.templates(),
                Set.of(),
                List.of(3),
                Set.of(),
                false,
                0);
        Generator generator = new Generator(repertoire, 1);
        return IntStream.rangeClosed(1, 100)
                .mapToObj(number -> generator
                        .episode(number, ClusterSettings.plain(repertoire), Duration.ofSeconds(1), Duration.ZERO, 1)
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
    void otherSystemsRefuseTheBusiestNode() throws IOException {
        SystemChoice own = SystemChoice.of(SystemChoice.MINOS);
        Scenario scenario = Catalogue.scenario("isolated-leader")
                .orElseThrow()
                .following("mine", Plan.parse(List.of("0s +1s isolate busiest")));

        Exception refusal = assertThrows(Fitting.UnfitException.class, () -> own.fitted(scenario, line -> {}));
        assertTrue(String.valueOf(refusal.getMessage()).contains("only for Maelstrom programs"), refusal::getMessage);
    }
}
