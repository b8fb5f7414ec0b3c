package dev.minos.scenario.internal.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.Timing;
import java.time.Duration;
import java.util.List;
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
        Originals originals = Originals.of(
                episode("5s +1s pause follower-2", "then 20ms " + KILL, AGAIN, "then 0s +1s isolate others"), 1);
        Reduction reduction = new Reduction(originals.forms().get(0), candidate -> {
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

    @ParameterizedTest
    @CsvSource({"1s +1s unsync-drop n1, 3", "1s +1s pause n1, 1", "1s +1s on file fsync: unsync-drop it, 1"})
    void onlyAPowerFailureAtAFixedTimeIsRepeated(String step, int steps) {
        assertEquals(
                steps,
                new Candidate(Plan.parse(List.of(step)), Duration.ZERO)
                        .repeatedIfLucky()
                        .size());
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
        Roles roles = new Roles(List.of("n1", "n2", "n3"), List.of(leads("n2", 0), leads("n3", 3)), 0);
        Plan plan =
                Plan.parse(List.of("1s +1s isolate n2", "2s +1s cut n3>n2", "4s +1s kill n3", "5s +1s pause n1,n2"));
        assertEquals(
                List.of(
                        "1s +1s isolate leader",
                        "2s +1s cut follower-2>first-leader",
                        "4s +1s kill leader",
                        "5s +1s pause follower-1,first-leader"),
                roles.in(plan, List.of()).lines());
        assertEquals(plan, new Roles(roles.nodes(), List.of(), 0).in(plan, List.of()));
    }

    @Test
    void aStepOfAChainTargetsTheLeaderIfItsNodeLedAndNoOtherStepDependsOnIt() {
        Roles roles = new Roles(List.of("n1", "n2", "n3"), List.of(leads("n2", 0), leads("n3", 3)), 0);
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
        Roles roles = new Roles(List.of("n1", "n2", "n3"), List.of(leads("n2", 0)), 0);
        Plan plan = Plan.parse(List.of("1s +1s truncate n2 **/leader-epoch-checkpoint"));
        assertEquals(
                List.of("1s +1s truncate leader **/leader-epoch-checkpoint"),
                roles.in(plan, List.of()).lines());
    }

    private static JsonNode leads(String node, int second) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("time", Duration.ofSeconds(second).toNanos())
                .put("node", node)
                .put("role", "leader")
                .put("term", second);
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
