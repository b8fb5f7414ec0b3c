package dev.minos.scenario.internal.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.record.timeline.NodeSpan;
import dev.minos.scenario.internal.record.timeline.NodeTrack;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.scenario.internal.record.timeline.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans with triggers and roles. */
final class CandidateTest {
    private static final String KILL = "+500ms until 50 writes within 4s: kill follower-1";
    private static final String AGAIN = "with 0s +500ms on restart after 30ms within 8s: kill it";

    @Test
    void aChainShrinksToTheStepsThatAreNeeded() throws Exception {
        Originals originals = FaultsOnly.of(
                episode("5s +1s pause follower-2", "then 20ms " + KILL, AGAIN, "then 0s +1s isolate others"), 1);
        Candidate whole = originals.forms().whole();
        Reduction reduction = new Reduction(whole, whole.time(), candidate -> {
            assertFalse(candidate.waitsInVain());
            Scenario scenario = originals.with("smaller", candidate);
            assertEquals(scenario, ScenarioFile.parse("s.yaml", ScenarioYaml.text(scenario)));
            return String.join("\n", candidate.plan().lines()).contains(KILL + "\n" + AGAIN);
        });
        reduction.guess(4);
        reduction.remove();
        reduction.shorten(1);
        Scenario smallest = originals.with("smallest", reduction.current());
        assertEquals(List.of("1s " + KILL, AGAIN), smallest.plan().lines());
        assertEquals(Timing.AS_PLANNED, smallest.timing().time());
    }

    @Test
    void theCutKeepsWholeChainsNearTheEvidenceOverAShorterBackground() {
        List<String> lines = new ArrayList<>(List.of("0s +60s slow all>all 10ms"));
        for (int node = 1; node <= 6; node++) {
            lines.add((node == 1 ? "" : "then ") + "100ms +1s on write within 1s: isolate it");
            lines.add("instead 0s +1s on new-leader within 1s: pause n" + node);
            lines.add("with 0s +1s kill n" + node);
        }
        Plan cut = new Candidate(Plan.parse(lines), Duration.ZERO).nearest(14).plan();
        assertEquals(
                List.of(
                        "slow all>all 10ms",
                        "isolate it",
                        "pause n3",
                        "kill n3",
                        "isolate it",
                        "pause n4",
                        "kill n4",
                        "isolate it",
                        "pause n5",
                        "kill n5"),
                cut.steps().stream().map(step -> step.fault().line()).toList());
        assertTrue(cut.length().toSeconds() < 6, cut.lines()::toString);
    }

    @ParameterizedTest
    @CsvSource({"disk-error it once, restart all", "disk-error it fsync, kill all", "pause it, kill all"})
    void onlyAKillAfterASingleErrorBecomesARestart(String first, String second) {
        Plan plan = Plan.parse(List.of("0s +5s on file fsync: " + first, "instead 0s +1ms on write 10: kill all"));
        assertEquals(
                second,
                new Candidate(plan, Duration.ZERO)
                        .restartingAfterErrors()
                        .plan()
                        .steps()
                        .get(1)
                        .fault()
                        .line());
    }

    @Test
    void aCandidateWithoutFaultsHasNoWideningThatNeedsOne() {
        Candidate widened = FaultsOnly.of(episode("1s " + KILL), 1).untried().widened(EnumSet.allOf(Widening.class));
        assertEquals(EnumSet.allOf(Widening.class), widened.widenings());
        assertEquals(
                EnumSet.of(Widening.EARLIER_WRITES, Widening.OTHER_WORKLOADS),
                widened.keeping(position -> false).widenings());
    }

    @Test
    void aWidenedScenarioSurvivesItsFile() {
        Originals originals = FaultsOnly.of(episode("1s " + KILL, AGAIN), 1);
        Scenario widened = originals.with(
                "wide",
                originals.untried().widened(EnumSet.allOf(Widening.class)).inRounds(7));
        assertEquals(widened, ScenarioFile.parse("s.yaml", ScenarioYaml.text(widened)));
        assertEquals(
                List.of("0s +1530ms slow all>all 20ms", "1s " + KILL, AGAIN),
                widened.plan().lines());
        assertEquals(7, widened.rounds());
        assertEquals(500, widened.workload().keys());
        assertTrue(widened.workload().timeout().compareTo(widened.plan().length()) > 0);
    }

    @Test
    void earlierEpisodesHaveTimeForTheirTriggers() {
        Candidate last = new Candidate(Plan.parse(List.of("0s +1s pause leader")), Duration.ZERO);
        assertEquals(
                List.of("0s " + KILL, AGAIN, "14530ms +1s pause leader"),
                Originals.after(List.of(episode("0s " + KILL, AGAIN)), last)
                        .plan()
                        .lines());
    }

    @Test
    void namesBecomeTheRolesThatTheNodesHad() {
        Roles roles = roles(leads("n2", 0), leads("n3", 3));
        Plan plan =
                Plan.parse(List.of("1s +1s isolate n2", "2s +1s cut n3>n2", "4s +1s kill n3", "5s +1s pause n1,n2"));
        assertEquals(
                List.of(
                        "1s +1s isolate leader",
                        "2s +1s cut follower-2>first-leader",
                        "4s +1s kill leader",
                        "5s +1s pause follower-1,first-leader"),
                roles.in(plan, List.of()).lines());
        assertEquals(plan, roles().in(plan, List.of()));
    }

    @Test
    void aStepOfAChainTargetsTheLeaderIfItsNodeLedAndNoOtherStepDependsOnIt() {
        Roles roles = roles(leads("n2", 0), leads("n3", 3));
        Plan plan = Plan.parse(List.of(
                "0s +1s on write: pause it",
                "then 3s +1s disk-full follower-2",
                "then 0s +1s disk-full first-leader",
                "then 0s +1s disk-full follower-2",
                "with 0s +1s kill follower-2"));
        List<Long> starts =
                Stream.of(0, 4, 5, 6, 6).map(second -> second * 1_000_000_000L).toList();
        assertEquals(
                List.of(
                        "pause it",
                        "disk-full leader",
                        "disk-full first-leader",
                        "disk-full follower-2",
                        "kill follower-2"),
                roles.in(plan, starts).steps().stream()
                        .map(step -> step.fault().line())
                        .toList());
    }

    @Test
    void theNameOfAFileIsNoRole() {
        Roles roles = roles(leads("n2", 0));
        Plan plan = Plan.parse(List.of("1s +1s truncate n2 **/leader-epoch-checkpoint"));
        assertEquals(
                List.of("1s +1s truncate leader **/leader-epoch-checkpoint"),
                roles.in(plan, List.of()).lines());
    }

    private static StatusSample leads(String node, int second) {
        return new StatusSample(
                node, Duration.ofSeconds(second).toNanos(), NodeSpan.LEADER, second, node, 0, 0, true, null);
    }

    private static Roles roles(StatusSample... statuses) {
        List<NodeTrack> tracks = NodeTrack.of(List.of("n1", "n2", "n3"), List.of(statuses));
        return new Roles(new Timeline(List.of(), List.of(statuses), tracks, RunEvents.NONE, List.of(), Map.of()), 0);
    }

    private static Scenario episode(String... steps) {
        return ScenarioFile.parse(
                "s.yaml", """
                name: episode
                description: Ends with its plan.
                nodes: 3
                workload:
                  keys: 1
                  clients:
                    - {count: 3, rate: 1, mix: {write: 1, consistent-read: 1}}
                plan: [%s]
                quiet: 0s
                expect: {consistent: linearizable}
                """.formatted(Stream.of(steps).collect(Collectors.joining("', '", "'", "'"))));
    }
}
