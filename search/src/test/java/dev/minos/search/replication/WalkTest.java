package dev.minos.search.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.Hazards;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.strategy.CrashPointsTest;
import dev.minos.system.internal.spi.Promises;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class WalkTest {
    private static final StoreProfile SLOW = StoreProfile.assumed(1_000, 3_000, 250);
    private static final StoreProfile HEAVY =
            StoreProfile.assumed(2_000, 0, 250).after(new StoreProfile.Start(4_000, 4_000));

    private final Generator generator = CrashPointsTest.generator(Promises.DEFAULT);

    private static ClusterSettings cluster(int nodes) {
        return new ClusterSettings(nodes, Map.of("snapshot-every", "20"), Set.of());
    }

    private static List<Scenario> walks(Generator generator, int nodes, StoreProfile profile, int count) {
        Walk walk = new Walk();
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> generator
                        .draw(number, cluster(nodes), profile, walk::draw)
                        .scenario())
                .toList();
    }

    private Stream<String> plans(int nodes) {
        return walks(CrashPointsTest.generator(Promises.DEFAULT), nodes, SLOW, 40).stream()
                .map(walk -> String.join("\n", walk.plan().lines()) + "\n");
    }

    private Generator only(FaultFamily... families) {
        List<FaultTemplate> faults =
                Stream.of(families).flatMap(one -> one.templates().stream()).toList();
        return new Generator(generator.repertoire().withFaults(faults), 1);
    }

    /** Returns the steps that take a minority away. */
    private static List<Plan.Step> removals(Scenario walk) {
        return walk.plan().steps().stream()
                .filter(step -> step.start() != Plan.Start.WITH)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 7})
    void everyWalkIsAValidScenarioWithinThePromises(int nodes) {
        for (Scenario drawn : walks(generator, nodes, SLOW, 30)) {
            assertEquals(drawn, ScenarioFile.parse("episode.yaml", ScenarioYaml.text(drawn)));
            assertNull(drawn.misfit());
            assertTrue(drawn.breaks());
            assertEquals(Set.of(), new Hazards(Promises.DEFAULT, nodes).of(drawn));
        }
    }

    @Test
    void eachStepReplacesThePreviousOneAndHalfOfThemTakeTheLeader() {
        List<Plan.Step> later = walks(only(FaultFamily.PAUSE), 3, SLOW, 40).stream()
                .flatMap(walk -> removals(walk).stream().skip(1))
                .toList();
        assertEquals(
                Set.of(Plan.Start.INSTEAD), later.stream().map(Plan.Step::start).collect(Collectors.toSet()));
        double atLeader = (double) later.stream()
                .filter(step -> Alias.in(step.fault().line()).contains(Alias.IT))
                .count();
        assertEquals(0.5, atLeader / later.size(), 0.1);
        assertEquals(
                Set.of("", "write", "new-leader", "catch-up", "snapshot"),
                later.stream()
                        .map(step -> step.trigger() == null
                                ? ""
                                : step.trigger().event().text())
                        .collect(Collectors.toSet()));
    }

    @Test
    void aWalkUsesAboutHalfOfItsOptions() {
        List<Scenario> all = walks(generator, 3, SLOW, 60);
        Map.of(
                        "slow links", "slow all>all .*",
                        "narrow link", "throttle .*",
                        "held link", "cut (first-leader|follower-\\d)>(first-leader|follower-\\d)",
                        "members", "(remove|replace|wipe) .*")
                .forEach((option, line) -> assertEquals(
                        30,
                        (double) all.stream()
                                .filter(walk -> walk.faults().stream()
                                        .anyMatch(fault -> fault.line().matches(line)))
                                .count(),
                        // A link that is among a walk's options is not always drawn.
                        option.endsWith(" link") ? 9 : 5,
                        option));
    }

    @Test
    void aHeldLinkOutlastsTheNextSteps() {
        Pattern held = Pattern.compile(
                "with [^\n]* (cut f\\S+>f\\S+)\n(?:(?:with .*\n)*instead .*\n(?:with .*\n)*?with .* \\1\n){2}");
        assertTrue(plans(3).anyMatch(plan -> held.matcher(plan).find()));
    }

    @Test
    void theStepsAfterAChangeOfTheMembersWaitForItsRestartAndLetTheJoinGoOn() {
        Pattern change = Pattern.compile("(?s)([^\\n]*)\\n[^\\n]* (?:remove|replace|wipe) (\\S+)\\n(.*)");
        List<MatchResult> changes =
                plans(3).flatMap(plan -> change.matcher(plan).results()).toList();
        for (MatchResult one : changes) {
            // A removal may take seconds, as in etcd.
            assertTrue(
                    one.group(3).matches("(?s)with 0s \\S+ on restart [^\\n]*within \\d\\ds .*\\nthen .*"),
                    one.group());
            assertFalse(one.group(3).contains("instead"), one.group());
        }
        List<String> joins = changes.stream()
                .map(one -> one.group(3).replace(one.group(2), "MEMBER"))
                .toList();
        assertTrue(joins.stream().anyMatch(join -> join.matches("(?s).* on catch-up [^\\n]*: kill it\\n.*")));
        assertTrue(joins.stream().anyMatch(join -> join.contains("throttle MEMBER")));
    }

    @Test
    void aWalkOfThreeStepsHasNoneBeforeAChangeOfTheMembersSinceTheJoinTakesTwo() {
        List<String> plans = IntStream.rangeClosed(1, 40)
                .mapToObj(number -> generator.draw(number, cluster(3), SLOW, Walk.of(3)))
                .map(walk -> String.join("\n", walk.scenario().plan().lines()))
                .filter(plan -> plan.matches("(?s).* (remove|replace|wipe) .*"))
                .toList();
        assertFalse(plans.isEmpty());
        plans.forEach(plan -> assertFalse(plan.contains("instead"), plan));
    }

    @Test
    void oneNodeTooManyLeavesNoMajorityOfFive() {
        assertTrue(plans(5).anyMatch(plan -> plan.matches("(?s).* isolate [^,\\n]+,[^,\\n]+,.*")));
        assertTrue(plans(5).noneMatch(plan -> plan.matches("(?s).* partition [^,\\n]+,[^,\\n]+,.*")));
    }

    @Test
    void fiveNodesAreWorthTheirCostSinceALeaderIsCutOffTogetherWithAFollower() {
        long withFollower =
                plans(5).filter(plan -> plan.contains("partition it,other-")).count();
        assertTrue(withFollower >= 20, withFollower + " of 40");
    }

    @Test
    void aHeavyStoreWalksOnFiveNodesAndWithDisksHoweverManyWalksAClusterHas() {
        for (int walksOfACluster = 1; walksOfACluster <= 6; walksOfACluster++) {
            Walk walk = new Walk();
            List<ClusterSettings> clusters = new ArrayList<>();
            for (int number = 1; number <= 6; number++) {
                ClusterSettings next =
                        generator.cluster(number, 0, HEAVY, walk.requirements(generator.context(cluster(3), HEAVY)));
                clusters.add(next);
                IntStream.range(0, walksOfACluster).forEach(i -> generator.draw(i, next, HEAVY, walk::draw));
            }
            assertEquals(2, clusters.stream().filter(one -> one.nodes() == 5).count());
            assertTrue(clusters.stream()
                    .anyMatch(one -> one.snapshotsOften() && one.needs().contains(Need.DISK)));
            assertTrue(clusters.stream()
                    .anyMatch(one -> !one.snapshotsOften() && one.needs().isEmpty()));
        }
    }

    @Test
    void onlyAStoreThatOwesServiceIsWaitedForAndThenUntilThatIsAStall() {
        for (Scenario walk : walks(generator, 3, SLOW, 40)) {
            List<Plan.Step> steps = walk.plan().steps();
            for (int i = 1; i < steps.size(); i++) {
                Trigger on = steps.get(i).trigger();
                if (steps.get(i).start() == Plan.Start.INSTEAD && on != null && !on.strikesAnyway()) {
                    String before = steps.get(i - 1).fault().line();
                    assertTrue(before.matches("(isolate|pause|kill) [^,]*|cut [^,]*>all|slow all>all .*"), before);
                    assertTrue(Objects.requireNonNull(on.limit())
                                    .compareTo(walk.timing().recoverWithin())
                            > 0);
                }
            }
        }
    }

    @Test
    void untilAnElectionHasBeenTimedAWalkTakesTheLeaderAndWaitsForOne() {
        for (Scenario walk : walks(generator, 3, StoreProfile.UNKNOWN, 10)) {
            List<String> lines = walk.plan().lines();
            assertTrue(lines.get(0).matches(".*: (isolate|pause|kill) it"), lines::toString);
            Trigger next = Objects.requireNonNull(walk.plan().steps().get(1).trigger());
            assertEquals(Trigger.Event.NEW_LEADER, next.event());
            assertTrue(Objects.requireNonNull(next.limit()).toSeconds() >= 15, lines::toString);
        }
    }

    @Test
    void aClusterThatCanSpareNoNodeHealsBetweenTheSteps() {
        for (Scenario walk : walks(generator, 1, SLOW, 10)) {
            assertTrue(removals(walk).stream().noneMatch(step -> step.start() == Plan.Start.INSTEAD));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DELAY", "RAFT", "MEMBERSHIP", "DAMAGE"})
    void aWalkThatMayTakeNoNodeAwayStillHasFaults(FaultFamily family) {
        walks(only(family), 3, SLOW, 10).forEach(walk -> assertTrue(walk.breaks()));
    }

    @Test
    void theClientsOfAHeavyStoreNeitherOutwaitAFailoverNorAbandonRequestsAtOnce() {
        for (Scenario drawn : walks(generator, 3, HEAVY, 9)) {
            long timeout = drawn.workload().timeout().toMillis();
            assertTrue(1_000 <= timeout && timeout <= 2_000, timeout + " ms");
        }
    }

    @Test
    void aSearchOwesOnlyTheSituationsThatItsNodesAndFaultsAllow() {
        Repertoire all = generator.repertoire();
        assertEquals(Situation.values().length, Situation.reachable(all).size());
        assertFalse(Situation.reachable(all.forCluster(3, true)).contains("leader-in-minority"));
        assertEquals(List.of(), Situation.reachable(all.forCluster(0, false)));
        List<String> ofPauses = Situation.reachable(all.withFaults(FaultFamily.PAUSE.templates()));
        assertTrue(ofPauses.containsAll(List.of("leader-paused", "successor-lost")), ofPauses::toString);
        assertFalse(ofPauses.contains("leader-cut-off") || ofPauses.contains("leader-crashed"), ofPauses::toString);
    }
}
