package dev.minos.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.FaultLog;
import dev.minos.fault.PowerFault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Recovery;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.FinishedEpisode;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.strategy.Bursts;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.search.strategy.SingleFaults;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.testing.harness.FaultSpans;
import dev.minos.testing.harness.RunResultBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EpisodesTest {
    private static final SearchedSystem THREE = store(List.of(3), Set.of(Capability.LEADER), List.of());

    /** Supports every fault, and has no options or operations. */
    private static SearchedSystem store(List<Integer> sizes, Set<Capability> capabilities, List<String> services) {
        StoreTraits traits = TraitNames.parse(ReadMode.STANDARD, capabilities);
        Map<String, Object> results = new HashMap<>(Map.of(
                "sizes",
                sizes,
                "services",
                services,
                "traits",
                traits,
                "options",
                Set.of(),
                "operations",
                List.of(),
                "electionTimeout",
                Optional.empty()));
        results.put("obstacle", null);
        return SimulatedStore.LIGHT_RAFT.with(results);
    }

    private static Scope scope(SearchedSystem store, FaultFamily... without) {
        WorkloadSource registers = Objects.requireNonNull(
                WorkloadSource.builtIn(name -> Optional.empty()).get(WorkloadSource.REGISTERS));
        return new Scope(
                store,
                new Scope.Wish(
                        Map.of(WorkloadSource.REGISTERS, registers),
                        Arrays.stream(without).collect(Collectors.toMap(family -> family, family -> "excluded")),
                        false,
                        Set.of()));
    }

    @Test
    void aSearchOfCrashPointsListsOnlyTheirFaults() {
        Scope.Wish wish = new Scope.Wish(scope(THREE).repertoire().workloads(), Map.of(), true, Set.of());
        assertEquals(
                Set.of("kill", "unsync-drop", "torn-write", "disk-error", "strict-disk"),
                Set.copyOf(new Scope(THREE, wish).entry().faults()));
    }

    @Test
    void theStrictDiskIsNamedIfItWasAskedForAndNeverRan() {
        SearchRecord search = new SearchRecord();
        search.add(Entry.of(scope(THREE).entry()), Path.of(""));
        assertTrue(
                search.neverRan().get(0).contains("strict-disk"),
                search.neverRan().toString());
        assertFalse(scope(THREE, FaultFamily.STRICT_DISK).entry().faults().contains("strict-disk"));
    }

    @Test
    void aSlowStoreSeesEveryFamilyInItsFirstEpisodesAndNoMoreThanThreeInOne() {
        SearchRecord earlier = new SearchRecord();
        List<String> none = List.of();
        earlier.add(
                Entry.of(new Entry.Episode(
                        1, "", 3, none, none, "", "", 0, 0, 30_000, none, none, "", 0, true, true, none, none, none,
                        null, null, null, "", none)),
                Path.of(""));
        Scope scope = scope(THREE, FaultFamily.DELAY, FaultFamily.FAILPOINT, FaultFamily.DAMAGE);
        Episodes episodes = new Episodes(THREE, scope, 1, earlier);
        ClusterUse use = new ClusterUse();
        assertTrue(episodes.next(2, use).isProbe());
        assertEquals("walk", episodes.next(3, use).strategy());
        assertTrue(episodes.next(4, use).author() instanceof Bursts);
        use = new ClusterUse();
        List<List<String>> single = new ArrayList<>();
        for (int number = 5; number < 64 && single.size() < 4; number++) {
            PlannedEpisode next = episodes.next(number, use);
            if (next.author() instanceof SingleFaults) {
                single.add(families(next));
            }
        }
        assertEquals(
                List.of(
                        List.of("partition", "kill", "pause"),
                        List.of("loss", "reorder", "duplicate"),
                        List.of("power", "disk", "clock"),
                        List.of("raft", "membership")),
                single);
    }

    @Test
    void otherJobsGetFaultsDuringTheProbeWhichHasTheUsualLivenessBound() {
        Episodes episodes = new Episodes(THREE, scope(THREE), 1, new SearchRecord());
        PlannedEpisode probe = episodes.next(1, new ClusterUse());
        assertTrue(probe.isProbe() && probe.expected().stream().anyMatch(PowerFault.class::isInstance));
        assertEquals(Timing.RECOVER_WITHIN, probe.fitted().timing().recoverWithin());
        assertEquals("walk", episodes.next(2, new ClusterUse()).strategy());
        assertTrue(episodes.next(3, new ClusterUse()).author() instanceof Bursts);

        for (int number = 4; number < 10; number++) {
            PlannedEpisode next = episodes.next(number, new ClusterUse());
            assertTrue(!next.isProbe() && next.fitted().breaks());
            assertEquals(Timing.RECOVER_WITHIN, next.fitted().timing().recoverWithin());
        }
    }

    @Test
    void aWalkDoesNotWaitForTheProbeAndItsElectionSetsTheDeadlines(@TempDir Path run) throws IOException {
        Episodes episodes = new Episodes(THREE, scope(THREE), 1, new SearchRecord());
        assertTrue(episodes.next(1, new ClusterUse()).isProbe());
        ClusterUse use = new ClusterUse();
        PlannedEpisode walk = episodes.next(2, use);
        assertEquals("walk", walk.strategy());

        Files.writeString(run.resolve(RunEvents.FILE), "{\"event\": \"new-leader\", \"time\": 2000000000}\n");
        Window away = new Window(
                1,
                "isolate n1",
                false,
                0,
                3_000_000_000L,
                Map.of(),
                Window.Left.A_MAJORITY,
                new Recovery(0, Map.of()),
                Set.of());
        pass(episodes, use, walk, List.of(away), run);

        assertEquals(
                List.of(2_000L, 3_000L),
                List.of(episodes.profile().election(), episodes.profile().failover()));
        PlannedEpisode next = episodes.next(3, use);
        assertEquals(Duration.ofSeconds(15), next.fitted().timing().recoverWithin());
        assertFalse(next.hasStalled(Duration.ofSeconds(20)));
        assertTrue(next.hasStalled(Duration.ofSeconds(33)));
    }

    private static void pass(Episodes episodes, ClusterUse use, PlannedEpisode episode, List<Window> faults, Path run)
            throws IOException {
        RunResult result =
                new RunResultBuilder(episode.fitted(), run).windows(faults).build();
        assertNull(episodes.ended(
                use,
                new FinishedEpisode(
                        episode,
                        result,
                        result.conclusion(),
                        new RecordedRun(run).timeline().events(),
                        CrashRecord.read(new RecordedRun(run)),
                        List.of(),
                        0)));
    }

    @Test
    void aProbeABurstAndAnEarlierFindingThatCouldNotRunBesideOthersRunLater() {
        Episodes episodes = new Episodes(THREE, scope(THREE), 1, new SearchRecord());
        episodes.postpone(episodes.next(1, new ClusterUse()));
        episodes.postpone(episodes.next(2, new ClusterUse()));
        PlannedEpisode probe = episodes.next(3, new ClusterUse());
        assertTrue(probe.isProbe());

        episodes.postpone(episodes.next(4, new ClusterUse()));
        assertTrue(episodes.next(5, new ClusterUse()).author() instanceof Bursts);

        episodes.postpone(PlannedEpisode.repeating(6, probe.fitted()));
        assertEquals(probe.fitted(), episodes.next(7, new ClusterUse()).fitted());
    }

    @Test
    void aProbeThatSawNoFailoverIsRepeatedUntilANewLeaderComes(@TempDir Path run) throws IOException {
        Episodes episodes = new Episodes(THREE, scope(THREE), 1, new SearchRecord());
        ClusterUse use = new ClusterUse();
        pass(episodes, use, episodes.next(1, use), List.of(), run);
        assertEquals("walk", episodes.next(2, use).strategy());
        Scenario second = episodes.next(3, use).fitted();
        assertEquals(second, ScenarioFile.parse("episode.yaml", ScenarioYaml.text(second)));
        assertEquals(Trigger.Event.NEW_LEADER, second.triggers().get(0).event());
        assertEquals(Timing.RECOVER_WITHIN, second.timing().recoverWithin());
    }

    private static List<String> families(PlannedEpisode episode) {
        return episode.drawn().draft().steps().stream()
                .map(step -> FaultKind.of(step.fault()))
                .map(kind -> FaultFamily.allTemplates().stream()
                        .filter(template -> FaultKind.of(template.sample("n1", "n2")) == kind)
                        .findFirst()
                        .orElseThrow())
                .map(template -> FaultFamily.of(template).text())
                .toList();
    }

    @Test
    void aFailoverIsDemandedOnlyWhereOneCanBeCausedAndSeen() {
        Set<Capability> leader = THREE.capabilities();
        assertTrue(scope(THREE).needsFailover());
        assertTrue(scope(store(List.of(2), leader, List.of("service.etcd"))).needsFailover());

        assertFalse(scope(store(List.of(2), leader, List.of())).needsFailover());
        assertFalse(scope(store(List.of(3), Set.of(), List.of())).needsFailover());
        assertFalse(scope(store(List.of(3), Set.of(Capability.LEADER, Capability.NO_FAILOVER), List.of()))
                .needsFailover());
        assertFalse(scope(THREE, FaultFamily.PARTITION, FaultFamily.KILL, FaultFamily.PAUSE)
                .needsFailover());
    }

    @Test
    void aFaultThatNeverTakesEffectIsGivenUpAndNamed() {
        Scope scope = scope(THREE);
        scope.learn(List.of(logged("kill n1", FaultLog.Phase.INSTALLED)));
        for (int episode = 0; episode < 3; episode++) {
            assertTrue(scope.entry().faults().contains("clock"));
            scope.learn(
                    List.of(logged("clock n1 +1s", FaultLog.Phase.FAILED), logged("kill n1", FaultLog.Phase.FAILED)));
        }
        assertFalse(scope.entry().faults().contains("clock"));
        assertTrue(scope.entry().omitted().contains("clock: no effect"), scope.entry()::toString);
        assertTrue(scope.entry().faults().contains("kill"));
    }

    private static FaultSpan logged(String fault, FaultLog.Phase phase) {
        return FaultSpans.logged(
                FaultSpans.active(1, fault, 0, 1, List.of(), List.of()), phase, Map.of(), "no effect", null);
    }
}
