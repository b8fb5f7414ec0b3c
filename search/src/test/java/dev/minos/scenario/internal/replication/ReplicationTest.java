package dev.minos.scenario.internal.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Plan;
import dev.minos.fault.Trigger;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.internal.failure.Hazards;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.DrawContext;
import dev.minos.scenario.internal.generate.FaultFamily;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Repertoire;
import dev.minos.scenario.internal.generate.StoreProfile;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.scenario.internal.strategy.CrashPointsTest;
import dev.minos.system.internal.spi.Promises;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReplicationTest {
    private static final StoreProfile SLOW = StoreProfile.assumed(1_000, 3_000, 250);
    private final Generator generator = CrashPointsTest.generator(Promises.DEFAULT);

    private static ClusterSettings cluster(int nodes) {
        return new ClusterSettings(nodes, Map.of("snapshot-every", "20"), Set.of());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 7})
    void everyEpisodeIsAValidScenarioWithinThePromises(int nodes) {
        Replication strategy = new Replication();
        for (int number = 1; number <= 12; number++) {
            Scenario drawn =
                    generator.draw(number, cluster(nodes), SLOW, strategy::draw).scenario();
            assertEquals(drawn, ScenarioFile.parse("episode.yaml", ScenarioYaml.text(drawn)));
            assertNull(drawn.misfit());
            assertEquals(Set.of(), new Hazards(Promises.DEFAULT, nodes).of(drawn));
        }
    }

    @Test
    void aScriptBeginsAtAWriteAndEndsWithWritesUnlessTheStoreNeedNotServe() {
        Set<Situation> unserved = Set.of(Situation.LEADER_DEAF, Situation.PARTIAL_PARTITION, Situation.NO_MAJORITY);
        for (Situation situation : Situation.values()) {
            List<Plan.Step> steps =
                    Scripts.draw(situation, generator.context(cluster(5), SLOW), Scripts.Removals.WITHOUT_KILLS);
            assertEquals(
                    Trigger.Event.WRITE,
                    Objects.requireNonNull(steps.get(0).trigger()).event(),
                    situation.text());
            assertEquals(
                    unserved.contains(situation), steps.get(steps.size() - 1).until() == null, situation.text());
        }
    }

    @Test
    void aFaultUnderWhichTheStoreMustServeCanOutlastTheTimeThatItHasForThat() {
        Replication strategy = new Replication();
        for (int number = 1; number <= 6; number++) {
            Scenario drawn =
                    generator.draw(number, cluster(5), SLOW, strategy::draw).scenario();
            for (Plan.Step step : drawn.plan().steps()) {
                Plan.Until until = step.until();
                assertTrue(
                        until == null || until.within().compareTo(drawn.timing().recoverWithin()) > 0, step::toString);
            }
        }
    }

    @Test
    void theClientsOfAHeavyStoreNeitherOutwaitAFailoverNorAbandonRequestsAtOnce() {
        StoreProfile heavy = StoreProfile.assumed(2_000, 0, 250).after(new StoreProfile.Start(4_000, 4_000));
        Replication strategy = new Replication();
        for (int number = 1; number <= 9; number++) {
            Scenario drawn =
                    generator.draw(number, cluster(3), heavy, strategy::draw).scenario();
            long timeout = drawn.workload().timeout().toMillis();
            assertTrue(1_000 <= timeout && timeout <= 2_000, timeout + " ms");
        }
    }

    @Test
    void aStoreThatStartsSlowlyGetsNoRestartInItsFirstEpisode() {
        Scenario first =
                generator.draw(1, cluster(3), SLOW, new Replication()::draw).scenario();
        assertTrue(
                first.faults().stream()
                        .noneMatch(fault -> FaultKind.of(fault).impact().restartsNodes()),
                first.plan().lines()::toString);
    }

    @Test
    void aLeaderIsRemovedInOtherWaysOnceCuttingItOffHasOnlyFailed() {
        long usual = cutsOfTheLeader(Conclusion.EXPECTED);
        long afterFailure = cutsOfTheLeader(Conclusion.VIOLATED);
        assertTrue(2 * afterFailure < usual, afterFailure + " of " + usual);
    }

    private static long cutsOfTheLeader(Conclusion first) {
        Generator own = CrashPointsTest.generator(Promises.DEFAULT);
        Replication strategy = new Replication();
        Generator.Episode ended = own.draw(1, cluster(3), SLOW, strategy::draw);
        strategy.learn(new Strategy.Outcome(
                ended.draft(),
                ended.scenario(),
                new RunEvents(List.of(), List.of(), Set.of()),
                new CrashRecord(List.of(), List.of(), List.of(), List.of()),
                Duration.ZERO,
                first == Conclusion.EXPECTED,
                first,
                List.of("leader-cut-off")));
        return IntStream.range(2, 20)
                .mapToObj(number -> own.draw(number, cluster(3), SLOW, strategy::draw))
                .flatMap(episode -> episode.scenario().faults().stream())
                .filter(fault -> fault.line().equals("isolate it"))
                .count();
    }

    @Test
    void itAsksForFiveNodesFirstAndForThreeOnceThoseHaveHadTheirTurn() {
        Replication strategy = new Replication();
        DrawContext usual = generator.context(cluster(3), SLOW);
        assertEquals(5, strategy.requirements(usual).nodes());
        strategy.draw(generator.context(new ClusterSettings(5, Map.of(), Set.of()), SLOW));
        assertEquals(3, strategy.requirements(usual).nodes());
    }

    @Test
    void aSearchAimsOnlyAtWhatItsNodesAndFaultsAllow() {
        Repertoire all = generator.repertoire();
        assertEquals(Situation.values().length, Replication.reachable(all).size());
        assertFalse(Replication.reachable(all.forCluster(3, true)).contains("leader-in-minority"));
        assertEquals(List.of(), Replication.reachable(all.forCluster(0, false)));
        List<String> ofPauses = Replication.reachable(all.withFaults(FaultFamily.PAUSE.templates()));
        assertTrue(ofPauses.containsAll(List.of("leader-paused", "successor-lost")), ofPauses::toString);
        assertFalse(ofPauses.contains("leader-cut-off") || ofPauses.contains("leader-crashed"), ofPauses::toString);
    }
}
