package dev.minos.search.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.search.BuiltIn;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.replication.Walk;
import dev.minos.search.strategy.Chains;
import dev.minos.search.strategy.ShortChain;
import dev.minos.search.strategy.SingleFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
                new Generator(Repertoire.complete(BuiltIn::scenario).forCluster(nodes, hasLeader), seed);
        Walk walk = new Walk();
        for (int number = 1; number <= 10; number++) {
            ClusterSettings cluster = generator.cluster(number);
            Scenario scenario = generator
                    .draw(number, cluster, profile(failover, 1_000), walk::draw)
                    .scenario();
            String text = ScenarioYaml.text(scenario);

            assertEquals(scenario, ScenarioFile.parse("episode.yaml", text));
            assertNull(scenario.misfit(), text);
            assertTrue(cluster.needs().containsAll(scenario.needs()), text);
            assertTrue(scenario.breaks(), text);
            assertTrue(hasLeader || !String.join(" ", scenario.plan().lines()).contains("first-leader"), text);
        }
    }

    private static StoreProfile profile(long election, long restart) {
        return StoreProfile.assumed(election, restart, MARGIN.toMillis());
    }

    @Property(tries = 20)
    void aChainIsAScenarioFileThatStopsAtAViolationAndWaitsOnlyForWhatTheStoreShows(
            @ForAll long seed,
            @ForAll @IntRange(min = 3, max = 7) int nodes,
            @ForAll boolean hasLeader,
            @ForAll @IntRange(min = 100, max = 20_000) int election) {
        Generator generator =
                new Generator(Repertoire.complete(BuiltIn::scenario).forCluster(nodes, hasLeader), seed);
        for (int number = 1; number <= 4; number++) {
            ClusterSettings cluster = generator.cluster(number, 0, profile(election, 1_000), ClusterRequirements.ANY);
            Scenario scenario = generator
                    .draw(number, cluster, profile(election, 1_000), new Chains()::draw)
                    .scenario();
            String text = ScenarioYaml.text(scenario);

            assertEquals(scenario, ScenarioFile.parse("episode.yaml", text));
            assertNull(scenario.misfit(), text);
            assertTrue(cluster.needs().containsAll(scenario.needs()), text);
            assertEquals(
                    scenario.workload().kind().isOfRegisters() ? Set.of("consistent") : Set.of(), scenario.stopAt());
            assertTrue(
                    hasLeader || scenario.triggers().stream().allMatch(on -> on.event() == Trigger.Event.LEADER), text);
        }
    }

    @Test
    void everyShortChainIsAPlanOfTheFaultsThatItIsGiven() {
        Set<FaultKind> kinds = Set.of(
                FaultKind.ISOLATE, FaultKind.CUT, FaultKind.PAUSE, FaultKind.KILL, FaultKind.SLOW, FaultKind.CLOCK);
        ShortChain.Times times = new ShortChain.Times(120, 20, 200);
        for (ShortChain chain : EnumSet.complementOf(EnumSet.of(ShortChain.NONE))) {
            for (Plan.Step step : chain.steps(kinds, times, new Choices())) {
                assertTrue(kinds.contains(FaultKind.of(step.fault())), step::line);
            }
            assertTrue(chain.weight(Set.of(), kinds, times) > 0, chain::name);
            assertEquals(0, chain.weight(Set.of(), Set.of(FaultKind.PAUSE), times), chain::name);
        }
    }

    @Test
    void faultsHitServicesAndOutlastALongFailover() {
        Generator generator =
                new Generator(Repertoire.complete(BuiltIn::scenario).forCluster(3, true), 1);
        Walk walk = new Walk();
        generator.facts().started(List.of("service.a", "service.b"));
        ClusterSettings plain = ClusterSettings.plain(generator.repertoire());
        Duration failover = Duration.ofSeconds(40);
        Set<String> atServices = new HashSet<>();
        for (int number = 1; number <= 80; number++) {
            Scenario scenario = generator
                    .draw(number, plain, profile(40_000, 1_000), walk::draw)
                    .scenario();
            assertEquals(scenario, ScenarioFile.parse("episode.yaml", ScenarioYaml.text(scenario)));
            for (Plan.Step step : scenario.plan().steps()) {
                String line = step.fault().line();
                if (line.contains("service.")) {
                    atServices.add(line.split(" ", 2)[0]);
                }
                assertTrue(step.until() == null || step.until().within().compareTo(failover) > 0, line);
            }
        }
        assertTrue(atServices.containsAll(Set.of("isolate", "kill", "pause", "cut")), atServices::toString);
    }

    @Test
    void chainsUseOnlyTheFamiliesThatAreAllowed() {
        Generator generator =
                new Generator(Repertoire.complete(BuiltIn::scenario).withFaults(FaultFamily.PAUSE.templates()), 1);
        ClusterSettings plain = ClusterSettings.plain(generator.repertoire());
        for (int number = 1; number <= 20; number++) {
            assertEquals(
                    Set.of("pause"),
                    Set.copyOf(verbs(generator.draw(number, plain, profile(200, 500), new Chains()::draw))));
        }
    }

    @Test
    void ourNodesGetNoSnapshotIntervalThatTheyRefuseHoweverFastTheyAre() {
        Generator generator = new Generator(Repertoire.complete(BuiltIn::scenario), 1);
        int shortest = Integer.MAX_VALUE;
        for (int number = 1; number <= 100; number++) {
            ClusterSettings cluster = generator.cluster(number, 75, profile(100, 100), ClusterRequirements.ANY);
            shortest = Math.min(shortest, Integer.parseInt(cluster.options().getOrDefault("snapshot-every", "10000")));
        }

        assertEquals(10, shortest);
    }

    @Test
    void filesAreDamagedOnlyOnRequestAndAtOneNodeOfACluster() {
        Repertoire usual = Repertoire.complete(BuiltIn::scenario);
        assertTrue(Collections.disjoint(usual.faults(), FaultFamily.DAMAGE.templates()));
        Generator generator = new Generator(usual.withFaults(FaultFamily.allTemplates()), 1);
        Set<String> losing = Set.of("flip-bit", "truncate", "tear", "lose-file", "wipe");
        Set<Long> counts = new HashSet<>();
        for (int number = 1; number <= 200; number++) {
            Generator.Episode episode = generator.episode(
                    number, ClusterSettings.plain(usual), Generator.USUAL_FAILOVER, MARGIN, Walk.of(3));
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
    void aLongSearchReachesEveryFaultAndWorkload() {
        Generator generator = new Generator(Repertoire.complete(BuiltIn::scenario), 1);
        Walk walk = new Walk();
        Set<String> verbs = new HashSet<>();
        Set<Trigger.Event> events = EnumSet.noneOf(Trigger.Event.class);
        List<String> workloads = new ArrayList<>();
        ClusterSettings cluster = generator.cluster(1);
        for (int number = 1; number <= 600; number++) {
            cluster = number % 6 == 0 ? generator.cluster(number) : cluster;
            Generator.Episode episode = generator.draw(number, cluster, profile(1_200, 1_000), walk::draw);
            episode.parts().forEach(part -> workloads.add(part.workload()));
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

        // A walk draws the rarest faults only with some seeds, so a search also has single faults.
        SingleFaults singles = new SingleFaults();
        ClusterSettings equipped = new ClusterSettings(5, Map.of("failpoints", "true"), EnumSet.allOf(Need.class));
        for (int number = 1; number <= 30; number++) {
            verbs.addAll(verbs(generator.draw(number, equipped, profile(1_200, 1_000), singles::draw)));
        }

        assertEquals(
                generator.repertoire().faults().stream()
                        .map(FaultTemplate::verb)
                        .collect(Collectors.toSet()),
                verbs);
        assertEquals(
                EnumSet.of(
                        Trigger.Event.WRITE,
                        Trigger.Event.NEW_LEADER,
                        Trigger.Event.RESTART,
                        Trigger.Event.CATCH_UP,
                        Trigger.Event.SNAPSHOT),
                events);
        Set<String> ofMinosNodes =
                new HashSet<>(WorkloadSource.builtIn(BuiltIn::scenario).keySet());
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
        Generator generator = new Generator(Repertoire.complete(BuiltIn::scenario), 1);
        generator.discourage(List.of("workload registers"), 100);
        ClusterSettings plain = ClusterSettings.plain(Repertoire.complete(BuiltIn::scenario));

        for (int number = 1; number <= 40; number++) {
            String workload = generator
                    .episode(number, plain, Generator.USUAL_FAILOVER, MARGIN, Walk.of(3))
                    .workload();
            assertFalse(workload.equals("registers"));
        }
    }
}
