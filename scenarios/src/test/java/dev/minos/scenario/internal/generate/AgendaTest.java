package dev.minos.scenario.internal.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.scenario.Catalogue;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.internal.result.RunEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AgendaTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Generator.Speed LIGHT = new Generator.Speed(SECOND, SECOND, Duration.ofMillis(300), SECOND);
    private static final Generator.Speed HEAVY = new Generator.Speed(SECOND, SECOND, Duration.ofSeconds(4), SECOND);
    private static final String TAKEN = "taking a snapshot";
    private static final String RECEIVED = "received: installing a snapshot";

    private final Generator generator = generator(1);
    private RunEvents.Strike removal = new RunEvents.Strike(1, "isolate n2", Set.of());
    private int number;

    /** Without power failures, which would be due first. */
    private static Generator generator(long seed) {
        Repertoire all = Repertoire.complete(Catalogue::scenario);
        return new Generator(
                all.withFaults(all.faults().stream()
                        .filter(fault -> FaultFamily.of(fault) != FaultFamily.POWER)
                        .toList()),
                seed);
    }

    private static ClusterSettings snapshotting(int every, Need... needs) {
        return new ClusterSettings(3, Map.of("snapshot-every", String.valueOf(every)), Set.of(needs));
    }

    /** Runs what is due, as if n2 logged these snapshots each time. */
    private List<Scenario> due(ClusterSettings cluster, Generator.Speed speed, String... snapshots) {
        List<RunEvents.Event> events = Stream.of(snapshots)
                .map(detail -> new RunEvents.Event("snapshot", "n2", detail, 0, 1))
                .toList();
        List<Scenario> due = new ArrayList<>();
        for (int turn = 0; turn < 10; turn++) {
            Generator.Episode episode = generator.due(++number, cluster, speed);
            if (episode != null) {
                Scenario scenario = episode.scenario();
                assertEquals(scenario, ScenarioFile.parse("episode.yaml", ScenarioYaml.text(scenario)));
                assertNull(scenario.misfit());
                due.add(scenario);
                generator.ended(episode, new RunEvents(events, List.of(removal), Set.of()));
            }
        }
        return due;
    }

    private static List<String> lags(List<Scenario> due) {
        return due.stream()
                .map(one -> one.plan().lines().get(0).replaceAll(".* until (\\d+) writes .*", "$1"))
                .toList();
    }

    private static List<String> faults(Scenario scenario) {
        return scenario.plan().steps().stream().map(step -> step.fault().line()).toList();
    }

    @Test
    void theLagGrowsToALimitWhileNoNodeReceivesASnapshot() {
        assertEquals(List.of("300", "1500", "7500"), lags(due(snapshotting(20, Need.DISK), LIGHT, TAKEN)));
    }

    @Test
    void theReceiptOfAnotherNodeSaysNothingAboutTheLag() {
        removal = new RunEvents.Strike(1, "isolate n3", Set.of());

        assertEquals(List.of("1200", "6000"), lags(due(snapshotting(20, Need.DISK), HEAVY, RECEIVED)));
    }

    @Test
    void aLaggardThatCouldNotRunIsRepeatedWithOtherSettings() {
        Objects.requireNonNull(generator.due(++number, snapshotting(20), LIGHT));

        assertEquals(List.of(), due(snapshotting(20), LIGHT));
        assertEquals(List.of("300"), lags(due(snapshotting(10), LIGHT)));
    }

    @Test
    void theReceiptOfAParallelLaggardCounts() {
        Generator.Episode slower = Objects.requireNonNull(generator.due(++number, snapshotting(20), LIGHT));
        assertEquals(List.of("300"), lags(due(snapshotting(10), LIGHT)));

        RunEvents.Event receipt = new RunEvents.Event("snapshot", "n2", RECEIVED, 0, 1);
        generator.ended(slower, new RunEvents(List.of(receipt), List.of(removal), Set.of()));

        assertTrue(faults(due(snapshotting(10, Need.DISK), LIGHT).get(0)).contains("kill it"));
    }

    @Test
    void aBystanderIsRepeatedOnlyIfItCouldNotRun() {
        Objects.requireNonNull(generator.due(++number, new ClusterSettings(5, Map.of(), Set.of()), HEAVY));

        assertEquals(
                1,
                due(new ClusterSettings(5, Map.of(), Set.of(Need.CLOCK)), HEAVY).size());
        assertEquals(List.of(), due(new ClusterSettings(5, Map.of(), Set.of(Need.DISK)), HEAVY));
    }

    @Test
    void theLagStaysIfTheLogsShowNoSnapshotAtAll() {
        assertEquals(List.of("300"), lags(due(snapshotting(20, Need.DISK), LIGHT)));
    }

    @Test
    void afterAReceiptThreeClustersWithDisksCrashTheReceiver() {
        assertEquals(List.of("1200"), lags(due(snapshotting(20), HEAVY, TAKEN, RECEIVED)));

        List<Scenario> later = Stream.of(10, 10, 20, 30, 40)
                .flatMap(every -> due(snapshotting(every, Need.DISK), HEAVY).stream())
                .toList();

        assertEquals(List.of("1200", "1200", "1200"), lags(later));
        assertEquals(List.of("isolate follower-1", "slow-fsync follower-1 100ms", "kill it"), faults(later.get(0)));
        assertEquals("received", later.get(0).triggers().get(0).argument());
    }

    @Test
    void aBystanderOutlastsThreeLeadersOfFiveNodesThatKeepTheirLogs() {
        assertEquals(List.of(), due(new ClusterSettings(3, Map.of(), Set.of()), HEAVY));
        assertEquals(List.of(), due(new ClusterSettings(5, Map.of(), Set.of(Need.PACKETS)), HEAVY));

        List<Scenario> due = due(new ClusterSettings(5, Map.of(), Set.of()), HEAVY);

        assertEquals(1, due.size());
        assertEquals(List.of("isolate follower-1", "isolate it", "isolate it", "isolate it"), faults(due.get(0)));
        List<Plan.Step> steps = due.get(0).plan().steps();
        assertTrue(steps.get(0).hold().compareTo(steps.get(1).hold().multipliedBy(4)) > 0);
    }

    @Test
    void aHeavyStoreSoonGetsFiveNodesThatKeepTheirLogs() {
        for (int seed = 1; seed <= 20; seed++) {
            Generator own = generator(seed);
            ClusterSettings large = null;
            for (int cluster = 1; cluster <= 10 && large == null; cluster++) {
                ClusterSettings drawn = own.cluster(cluster, 0, HEAVY);
                large = drawn.nodes() == 5 && drawn.needs().isEmpty() ? drawn : null;
            }
            assertFalse(Objects.requireNonNull(large).options().containsKey("snapshot-every"));
        }
    }
}
