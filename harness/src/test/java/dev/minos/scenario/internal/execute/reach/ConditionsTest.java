package dev.minos.scenario.internal.execute.reach;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Evidence;
import dev.minos.fault.FaultLog;
import dev.minos.fault.FaultLog.Phase;
import dev.minos.history.History;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.Condition.Kind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.scenario.internal.record.baseline.Service;
import dev.minos.system.Capability;
import dev.minos.system.NodeStatus;
import dev.minos.system.Reply;
import dev.minos.testing.harness.FakeSystem;
import dev.minos.yaml.FileMistakeException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConditionsTest {
    private static final String FILE = """
            name: held
            description: A fault that lasts until the failover.
            workload: {keys: 1, clients: [{count: 3, mix: {write: 1, consistent-read: 1}}]}
            time: 9s
            schedule:
              - {fault: kill leader, for: 1s, reach: [failover, restart]}
            reach: 2 write
            reach-within: 1ms
            expect: {consistent: linearizable}
            """;

    private long now;
    private Situations situations = new Situations(store(Capability.LEADER), () -> ++now, operation -> true);
    private Scenario scenario = ScenarioFile.parse("f.yaml", FILE);

    private Conditions on(Capability... capabilities) {
        return new Conditions(scenario, store(capabilities), situations, () -> false);
    }

    private static FakeSystem store(Capability... capabilities) {
        return FakeSystem.withoutClients(3).declaring(Set.of(capabilities));
    }

    private void follows(String node, String leader) {
        situations.status(new NodeStatus(node, node.equals(leader) ? "leader" : "follower", leader, 0, 0, 0, true));
    }

    private void acknowledges(String node, long took) {
        situations.completed(new Invocation("write", "k", "v", null), node, Reply.ok(null, -1, node), took);
    }

    private void kill(String node, Phase phase) {
        situations.fault(new FaultLog.Entry(
                now,
                now,
                1,
                phase,
                "kill " + node,
                "",
                List.of(),
                List.of(node),
                new Evidence(true, new TreeMap<>()),
                null,
                null));
    }

    private Conditions.OfStep killing(String node, Conditions conditions) {
        follows("n1", "n1");
        Conditions.OfStep step = conditions.of(scenario.schedule().get(0));
        kill(node, Phase.INSTALLED);
        return step;
    }

    private static String text(Conditions conditions) {
        return conditions
                .reached(RegisterWorkload.KIND, History.builder().build())
                .text();
    }

    @Test
    void onlyAWriteOfTheNewLeaderIsAFailoverAndTheDeposedOneAddsNone() {
        follows("n1", "n1");
        follows("n3", "n1");
        follows("n2", "n2");
        acknowledges("n1", 0);
        acknowledges("n3", 0);
        acknowledges("n2", now);
        assertEquals(0, situations.count(Kind.FAILOVER));

        follows("n3", "n2");
        List.of("n3", "n1", "n2", "n1").forEach(node -> acknowledges(node, 0));
        assertEquals(1, situations.count(Kind.FAILOVER));
    }

    @Test
    void aRunThatReachesEverythingSaysSoAndOwesServiceDuringTheFailover() {
        Conditions conditions = on(Capability.LEADER);
        Conditions.OfStep step = killing("n1", conditions);
        follows("n2", "n2");
        acknowledges("n2", 0);
        assertTrue(step.hold());
        kill("n1", Phase.HEALED);
        acknowledges("n2", 0);
        assertEquals(0, situations.count(Kind.RESTART));
        acknowledges("n1", 0);
        step.healed();
        conditions.awaitRest();

        assertEquals(List.of(), conditions.missed());
        assertEquals("1 failover, 1 restart, 3 acknowledged writes", text(conditions));
        assertEquals(List.of(), conditions.excused());
    }

    @Test
    void aFollowerThatRefusesByDesignDoesNotHideTheFailoverOfAStoreThatReportsNoLeader() {
        situations = new Situations(store(), () -> now += 10_000_000, operation -> true);
        situations.follow(new Baseline(Map.of("write", new Service(Set.of("n1"), Set.of("HTTP 409"))), null));
        acknowledges("n1", 0);
        refuses("n2", "k0");
        refuses("n3", "k0");
        kill("n1", Phase.INSTALLED);
        for (int i = 0; i < 180; i++) {
            refuses(i % 2 == 0 ? "n2" : "n3", "k" + i / 2 % 30);
        }
        assertEquals(0, situations.count(Kind.FAILOVER));

        for (int i = 0; i < 20; i++) {
            situations.completed(new Invocation("write", "k" + i, "v", null), "n2", Reply.ok(null, -1, "n2"), 0);
            refuses("n3", "k29");
        }
        assertEquals(1, situations.count(Kind.FAILOVER));
    }

    private void refuses(String node, String key) {
        situations.completed(new Invocation("write", key, "v", null), node, Reply.fail("HTTP 409", node), 0);
    }

    @Test
    void aMissingFailoverComesWithAdvice() {
        Conditions conditions = on(Capability.LEADER);

        assertFalse(killing("n1", conditions).hold());

        String missed = conditions.missed().get(0);
        assertTrue(missed.contains("0 failovers during 'kill leader'") && missed.contains("'promises'"), missed);
    }

    @Test
    void aNewLeaderThatServesNothingIsNamed() {
        Conditions conditions = on(Capability.LEADER);
        Conditions.OfStep step = killing("n1", conditions);
        follows("n2", "n2");

        assertFalse(step.hold());

        String missed = conditions.missed().get(0);
        assertTrue(missed.contains("n2 reports that it leads") && !missed.contains("'promises'"), missed);
    }

    @Test
    void aLeaderThatKeepsServingIsNoFailover() {
        Conditions conditions = on(Capability.LEADER);
        Conditions.OfStep step = killing("n2", conditions);
        acknowledges("n1", 0);

        assertFalse(step.hold());

        assertTrue(conditions.missed().get(0).contains("writes, which continued"));
    }

    @ParameterizedTest
    @CsvSource({"n1", "n3"})
    void theWriterMayBeAClientOfTheDeadNodeOrOfAFollowerThatNamesNoLeader(String home) {
        killing("n1", on(Capability.LEADER));
        situations.status(new NodeStatus("n3", "follower", null, 0, 0, 0, true));
        acknowledges(home, 0);
        assertEquals(0, situations.count(Kind.FAILOVER));

        follows("n2", "n2");
        acknowledges(home, 0);
        assertEquals(1, situations.count(Kind.FAILOVER));
    }

    @Test
    void aLeaderWithoutTermsCanTakeItsRoleBack() {
        follows("n1", "n1");
        follows("n2", "n2");
        acknowledges("n2", 0);
        follows("n2", "n1");
        acknowledges("n1", 0);

        assertEquals(2, situations.count(Kind.FAILOVER));
    }

    @Test
    void aFaultWaitsUntilItWouldHitTheLeaderThatServes() {
        scenario = ScenarioFile.parse("f.yaml", FILE.replace("1ms", "60s"));
        follows("n1", "n1");
        follows("n2", "n2");
        // The new leader before its first write, then the deposed one, which still claims the role.
        Deque<String> targets = new ArrayDeque<>(List.of("n2", "n1", "n2"));

        on(Capability.LEADER).awaitServingLeader(scenario.schedule().get(0), () -> {
            if (targets.size() == 2) {
                acknowledges("n2", 0);
            }
            return targets.remove();
        });

        assertEquals(List.of(), List.copyOf(targets));
    }

    @Test
    void whatAStoreCannotShowIsNotObserved() {
        for (Conditions conditions :
                List.of(on(Capability.NO_FAILOVER), on(Capability.LEADER, Capability.NO_FAILOVER))) {
            killing("n1", conditions).hold();

            assertEquals(List.of(), conditions.missed());
            assertTrue(text(conditions).contains("failover not observed (the system "), text(conditions));
        }
    }

    @ParameterizedTest
    @CsvSource({"one, n1, 1", "one, n2, 0", "n2, n2, 1"})
    void onlyARandomFaultMaySpareTheLeader(String target, String hit, int misses) {
        scenario = ScenarioFile.parse("f.yaml", FILE.replace("kill leader", "kill " + target));
        Conditions conditions = on(Capability.LEADER);

        killing(hit, conditions).hold();

        assertEquals(misses, conditions.missed().size());
    }

    @Test
    void aChosenLivenessBoundAlsoLimitsTheFailover() {
        scenario = ScenarioFile.parse("f.yaml", FILE + "recover-within: 5s\n");
        Conditions conditions = on(Capability.LEADER);

        killing("n1", conditions);

        assertEquals(List.of(), conditions.excused());
    }

    @Test
    void conditionsAreRecorded() {
        assertEquals(scenario, ScenarioFile.parse("again.yaml", ScenarioYaml.text(scenario)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restart | restrat               | 6 | Did you mean 'restart'
            2 write | 0 write               | 7 | no condition
            2 write | 99999999999 write     | 7 | no condition
            for: 1s | for: 1s, on: election | 6 | excludes
            1ms     | 0s                    | 8 | reach-within
            """)
    void aMistakeNamesItsLine(String from, String to, int line, String words) {
        String message = String.valueOf(assertThrows(
                        FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", FILE.replace(from, to)))
                .getMessage());

        assertTrue(message.startsWith("f.yaml:" + line) && message.contains(words), message);
    }
}
