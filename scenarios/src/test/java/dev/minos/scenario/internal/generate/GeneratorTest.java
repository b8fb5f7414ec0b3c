package dev.minos.scenario.internal.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Trigger;
import dev.minos.scenario.Catalogue;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.ScenarioYaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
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
        FaultFamily.allTemplates().forEach(fault -> generator.sawAfter(fault, List.of("lost the lease")));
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

    @Test
    void aLongSearchReachesEveryFaultEventAndWorkload() {
        Generator generator = new Generator(Repertoire.complete(Catalogue::scenario), 1);
        FaultFamily.allTemplates().forEach(fault -> generator.sawAfter(fault, List.of("lost the lease")));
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
                FaultFamily.allTemplates().stream().map(FaultTemplate::verb).collect(Collectors.toSet()), verbs);
        assertEquals(EnumSet.allOf(Trigger.Event.class), events);
        assertEquals(WorkloadSource.builtIn(Catalogue::scenario).keySet(), Set.copyOf(workloads.subList(0, 30)));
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
