package dev.minos.scenario.internal.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.Trigger;
import dev.minos.scenario.Catalogue;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.internal.result.RunEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class GeneratorTest {
    private static final Duration MARGIN = Duration.ofMillis(250);

    @Property(tries = 40)
    void everyEpisodeIsAScenarioFileThatFitsItsCluster(
            @ForAll long seed,
            @ForAll @IntRange(max = 7) int nodes,
            @ForAll boolean hasLeader,
            @ForAll @IntRange(min = 400, max = 20_000) int failover) {
        Generator generator =
                new Generator(Repertoire.complete(Catalogue::scenario).forCluster(nodes, hasLeader), seed);
        FaultFamily.allTemplates()
                .forEach(fault -> generator.sawAfter(fault, List.of("lost the lease of the group <n>")));
        for (int number = 1; number <= 10; number++) {
            ClusterSettings cluster = generator.cluster(number);
            Scenario scenario = generator
                    .episode(number, cluster, Duration.ofMillis(failover), MARGIN, 1)
                    .scenario();
            String text = ScenarioYaml.text(scenario);

            assertEquals(scenario, ScenarioFile.parse("episode.yaml", text));
            assertNull(scenario.misfit(), text);
            assertTrue(cluster.needs().containsAll(scenario.needs()), text);
            assertTrue(scenario.breaks() && scenario.plan().steps().size() <= 4, text);
            assertTrue(hasLeader || !String.join(" ", scenario.plan().lines()).contains("first-leader"), text);
        }
    }

    private static Generator.Speed speed(long election, long restart) {
        Duration time = Duration.ofMillis(election);
        return new Generator.Speed(time, time, Duration.ofMillis(restart), MARGIN);
    }

    @Property(tries = 20)
    void aDenseEpisodeIsAScenarioFileThatStopsAtAViolationAndWaitsOnlyForWhatTheStoreShows(
            @ForAll long seed,
            @ForAll @IntRange(min = 3, max = 7) int nodes,
            @ForAll boolean hasLeader,
            @ForAll @IntRange(min = 100, max = 20_000) int election) {
        Generator generator =
                new Generator(Repertoire.complete(Catalogue::scenario).forCluster(nodes, hasLeader), seed);
        for (int number = 1; number <= 4; number++) {
            ClusterSettings cluster = generator.cluster(number, 0, speed(election, 1_000));
            Scenario scenario =
                    generator.dense(number, cluster, speed(election, 1_000)).scenario();
            String text = ScenarioYaml.text(scenario);

            assertEquals(scenario, ScenarioFile.parse("episode.yaml", text));
            assertNull(scenario.misfit(), text);
            assertTrue(cluster.needs().containsAll(scenario.needs()), text);
            assertEquals(Set.of("consistent"), scenario.stopAt());
            assertTrue(
                    hasLeader || scenario.triggers().stream().allMatch(on -> on.event() == Trigger.Event.LEADER), text);
        }
    }

    @Test
    void everyShortChainIsAPlanOfTheFaultsThatItIsGiven() {
        Set<String> verbs = Set.of("isolate", "cut", "pause", "kill", "slow", "clock");
        ShortChain.Times times = new ShortChain.Times(120, 20, 200);
        for (ShortChain chain : EnumSet.complementOf(EnumSet.of(ShortChain.NONE))) {
            List<String> lines = new ArrayList<>(chain.lines(verbs, times, new Choices()));
            lines.set(0, "0s " + lines.get(0));

            for (Plan.Step step : Plan.parse(lines).steps()) {
                assertTrue(verbs.contains(step.fault().line().split(" ", 2)[0]), lines::toString);
            }
            assertTrue(chain.weight(Set.of(), verbs, times) > 0, chain::name);
            assertEquals(0, chain.weight(Set.of(), Set.of("pause"), times), chain::name);
        }
    }

    @Test
    void faultsHitServicesAndOutlastALongFailover() {
        Generator generator =
                new Generator(Repertoire.complete(Catalogue::scenario).forCluster(3, true), 1);
        generator.alsoAimAt(List.of("service.a", "service.b"));
        ClusterSettings plain = ClusterSettings.plain(generator.repertoire());
        Duration failover = Duration.ofSeconds(40);
        Set<String> atServices = new HashSet<>();
        for (int number = 1; number <= 80; number++) {
            Scenario scenario =
                    generator.episode(number, plain, failover, MARGIN, 1).scenario();
            assertEquals(scenario, ScenarioFile.parse("episode.yaml", ScenarioYaml.text(scenario)));
            for (Plan.Step step : scenario.plan().steps()) {
                String line = step.fault().line();
                if (line.contains("service.")) {
                    atServices.add(line.split(" ", 2)[0]);
                }
                assertTrue(step.until() == null || step.hold().compareTo(failover) > 0, line);
            }
        }
        assertTrue(atServices.containsAll(Set.of("isolate", "kill", "pause", "cut")), atServices::toString);
    }

    @Test
    void aMeasurementCanWaitForANewLeaderAndOwesNoServiceMeanwhile() {
        Generator generator = new Generator(Repertoire.complete(Catalogue::scenario), 1);
        ClusterSettings plain = ClusterSettings.plain(generator.repertoire());
        Generator.Wait wait = new Generator.Wait(Generator.LONGEST_FAILOVER, true);

        Scenario scenario =
                Objects.requireNonNull(generator.measuring(1, plain, 0, wait)).scenario();

        assertEquals(scenario, ScenarioFile.parse("episode.yaml", ScenarioYaml.text(scenario)));
        assertEquals(Trigger.Event.NEW_LEADER, scenario.triggers().get(0).event());
        assertEquals(Duration.ofSeconds(90), scenario.timing().recoverWithin());
    }

    @Test
    void chainsUseOnlyTheFamiliesThatAreAllowed() {
        Generator generator =
                new Generator(Repertoire.complete(Catalogue::scenario).withFaults(FaultFamily.PAUSE.templates()), 1);
        ClusterSettings plain = ClusterSettings.plain(generator.repertoire());
        for (int number = 1; number <= 20; number++) {
            assertEquals(Set.of("pause"), Set.copyOf(verbs(generator.dense(number, plain, speed(200, 500)))));
        }
    }

    @Test
    void theFirstClusterOfASlowStoreCanHaveEveryFamilyInOneEpisode() {
        Generator generator =
                new Generator(Repertoire.complete(Catalogue::scenario).forCluster(3, true), 1);
        Generator.Speed slow = speed(8_000, 20_000);
        List<FaultFamily> families =
                List.of(FaultFamily.KILL, FaultFamily.POWER, FaultFamily.CLOCK, FaultFamily.REORDER);

        List<String> verbs = verbs(generator.tour(1, generator.cluster(1, 0, slow), families, slow));

        assertEquals(List.of("unsync-drop", "clock", "reorder"), verbs.subList(1, verbs.size()));
    }

    @Test
    void theFirstClusterOfAHeavyStoreLosesPowerAfterSlowFsyncsAndThenNeedsASnapshot() {
        Duration second = Duration.ofSeconds(1);
        Generator.Speed heavy = new Generator.Speed(second, second, Duration.ofSeconds(4), MARGIN);
        for (int seed = 1; seed <= 20; seed++) {
            Generator generator = new Generator(Repertoire.complete(Catalogue::scenario), seed);
            ClusterSettings cluster = generator.cluster(1, 0, heavy);

            Generator.Episode outage = Objects.requireNonNull(generator.due(1, cluster, heavy));

            assertEquals(generator.mainWorkload(), outage.workload());
            assertEquals(outages(cluster.nodes() == 1 ? 3 : 1), verbs(outage));
            assertEquals(
                    cluster.nodes() == 1 ? "unsync-drop n1" : "unsync-drop all",
                    outage.scenario().plan().steps().get(1).fault().line());
            if (cluster.nodes() > 1) {
                Scenario laggard =
                        Objects.requireNonNull(generator.due(2, cluster, heavy)).scenario();
                assertEquals(
                        "isolate follower-1",
                        laggard.plan().steps().get(0).fault().line());
                assertEquals("30", laggard.nodeOptions().get("snapshot-every"));
            }
            assertNull(generator.due(3, cluster, heavy));
        }
    }

    @Test
    void aSingleNodeLosesPowerSeveralTimesAmidWritesToManyKeys() {
        Duration quick = Duration.ofMillis(300);
        Generator generator = new Generator(Repertoire.complete(Catalogue::scenario), 1);
        ClusterSettings single = new ClusterSettings(1, Map.of(), Set.of(Need.DISK));

        Generator.Episode outage =
                Objects.requireNonNull(generator.due(1, single, new Generator.Speed(quick, quick, quick, MARGIN)));

        assertEquals(outages(3), verbs(outage));
        assertEquals(200, outage.scenario().workload().keys());
    }

    private static List<String> outages(int count) {
        return Collections.nCopies(count, List.of("slow-fsync", "unsync-drop")).stream()
                .flatMap(List::stream)
                .toList();
    }

    @Test
    void ourNodesGetNoSnapshotIntervalThatTheyRefuseHoweverFastTheyAre() {
        Duration quick = Duration.ofMillis(100);
        Generator generator = new Generator(Repertoire.complete(Catalogue::scenario), 1);
        int shortest = Integer.MAX_VALUE;
        for (int number = 1; number <= 100; number++) {
            ClusterSettings cluster = generator.cluster(number, 75, new Generator.Speed(quick, quick, quick, MARGIN));
            shortest = Math.min(shortest, Integer.parseInt(cluster.options().getOrDefault("snapshot-every", "10000")));
        }

        assertEquals(10, shortest);
    }

    @Test
    void onlyAHeavyStoreLosesPowerAgainWithNewSettings() {
        Duration second = Duration.ofSeconds(1);
        ClusterSettings first = new ClusterSettings(3, Map.of("snapshot-every", "30"), Set.of(Need.DISK));
        ClusterSettings other = new ClusterSettings(3, Map.of("snapshot-every", "10"), Set.of(Need.DISK));
        for (Duration restart : List.of(Duration.ofSeconds(4), Duration.ofMillis(300))) {
            Generator.Speed speed = new Generator.Speed(second, second, restart, MARGIN);
            Generator generator = new Generator(Repertoire.complete(Catalogue::scenario), 1);
            List<Scenario> due = new ArrayList<>();
            for (ClusterSettings cluster : List.of(first, other, first)) {
                for (int turn = 0; turn < 3; turn++) {
                    Generator.Episode episode = generator.due(due.size() + 1, cluster, speed);
                    if (episode != null) {
                        due.add(episode.scenario());
                        generator.ended(episode, new RunEvents(List.of(), List.of(), Set.of()));
                    }
                }
            }

            assertEquals(speed.isHeavy() ? 3 : 2, due.size());
            assertEquals(
                    speed.isHeavy(), due.stream().allMatch(one -> one.workload().keys() > 100));
            assertEquals(speed.isHeavy(), due.get(1).plan().lines().get(0).contains("until 1200 writes"));
        }
    }

    @Test
    void filesAreDamagedOnlyOnRequestAndAtOneNodeOfACluster() {
        Repertoire usual = Repertoire.complete(Catalogue::scenario);
        assertTrue(Collections.disjoint(usual.faults(), FaultFamily.DAMAGE.templates()));
        Generator generator = new Generator(usual.withFaults(FaultFamily.allTemplates()), 1);
        Set<String> losing = Set.of("flip-bit", "truncate", "tear", "lose-file", "wipe");
        Set<Long> counts = new HashSet<>();
        for (int number = 1; number <= 200; number++) {
            Generator.Episode episode =
                    generator.episode(number, ClusterSettings.plain(usual), Generator.USUAL_FAILOVER, MARGIN, 1);
            counts.add(verbs(episode).stream().filter(losing::contains).count());
        }
        assertEquals(Set.of(0L, 1L), counts);
    }

    private static List<String> verbs(Generator.Episode episode) {
        return episode.scenario().plan().steps().stream()
                .map(step -> step.fault().line().split(" ", 2)[0])
                .toList();
    }

    @Test
    void aLongSearchReachesEveryFaultEventAndWorkload() {
        Generator generator = new Generator(Repertoire.complete(Catalogue::scenario), 1);
        FaultFamily.allTemplates()
                .forEach(fault -> generator.sawAfter(fault, List.of("lost the lease of the group <n>")));
        Set<String> verbs = new HashSet<>();
        Set<Trigger.Event> events = EnumSet.noneOf(Trigger.Event.class);
        List<String> workloads = new ArrayList<>();
        ClusterSettings cluster = generator.cluster(1);
        for (int number = 1; number <= 600; number++) {
            cluster = number % 6 == 0 ? generator.cluster(number) : cluster;
            Generator.Episode episode = generator.episode(number, cluster, Generator.USUAL_FAILOVER, MARGIN, 1);
            workloads.add(episode.workload());
            episode.scenario().triggers().forEach(trigger -> events.add(trigger.event()));
            List<String> drawn = episode.scenario().plan().steps().stream()
                    .map(step -> step.fault().line().split(" ", 2)[0])
                    .toList();
            verbs.addAll(drawn);
            long losses = drawn.stream()
                    .filter(Set.of("wipe", "remove", "replace")::contains)
                    .count();
            assertTrue(!drawn.contains("wipe") || losses == 1, drawn::toString);
        }

        assertEquals(
                generator.repertoire().faults().stream()
                        .map(FaultTemplate::verb)
                        .collect(Collectors.toSet()),
                verbs);
        assertEquals(
                EnumSet.complementOf(EnumSet.of(Trigger.Event.LEADER, Trigger.Event.WRITE, Trigger.Event.COMMIT)),
                events);
        Set<String> ofMinosNodes =
                new HashSet<>(WorkloadSource.builtIn(Catalogue::scenario).keySet());
        ofMinosNodes.remove(WorkloadSource.LOG);
        assertEquals(ofMinosNodes, Set.copyOf(workloads.subList(0, 30)));
    }

    @Property(tries = 30)
    void choicesFollowTheirWeightsWithinTwoDraws(@ForAll long seed) {
        Choices choices = new Choices();
        choices.reseed(seed);
        List<String> drawn = new ArrayList<>();
        for (int i = 0; i < 70; i++) {
            drawn.add(choices.leastTried("letter", List.of("a", "b", "c"), 0.5));
        }

        assertEquals(40, Collections.frequency(drawn, "a"), 2);
        assertEquals(10, Collections.frequency(drawn, "c"), 2);
    }

    @Test
    void whatAnEarlierSearchTriedComesLast() {
        Generator generator = new Generator(Repertoire.complete(Catalogue::scenario), 1);
        generator.discourage(List.of("workload registers"), 100);
        ClusterSettings plain = ClusterSettings.plain(Repertoire.complete(Catalogue::scenario));

        for (int number = 1; number <= 40; number++) {
            String workload = generator
                    .episode(number, plain, Generator.USUAL_FAILOVER, MARGIN, 1)
                    .workload();
            assertFalse(workload.equals("registers"));
        }
    }
}
