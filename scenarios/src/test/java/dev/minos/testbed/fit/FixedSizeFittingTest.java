package dev.minos.testbed.fit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.strategy.Nightly;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.testbed.builtin.Catalogue;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Scenarios on a system with {@code nodes}. */
final class FixedSizeFittingTest {
    private static final Scenario MIXED = ScenarioFile.parse("mixed.yaml", """
            name: mixed
            description: Faults of all kinds.
            nodes: 5
            workload: {keys: 1, clients: [{count: 5, mix: {write: 1, strongest-read: 1}}]}
            time: 10s
            schedule:
              - {faults: [kill leader, isolate leader], for: 1s}
              - {fault: pause minority, for: 1s}
              - {fault: kill n5, for: 1s}
              - {fault: slow all 50ms, for: 1s}
              - {fault: pause majority, for: 1s}
            expect: {strongest: linearizable}
            """);

    private static Fitting on(int nodes, Capability... capabilities) {
        return new Fitting(
                ReadMode.STANDARD, TraitNames.parse(ReadMode.STANDARD, Set.of(capabilities)), Set.of(), nodes);
    }

    private static List<String> faults(Scenario scenario) {
        return scenario.faults().stream().map(Fault::line).toList();
    }

    @Test
    void oneNodeIsItsOwnLeaderAndHasNoLinks() {
        Fitting.Fitted fitted = on(1).of(MIXED);
        assertEquals(1, fitted.scenario().nodes());
        assertEquals(List.of("kill n1", "pause majority"), faults(fitted.scenario()));
        assertEquals(
                List.of(
                        "its cluster size of 5 (the system has 'nodes: 1')",
                        "'isolate leader'",
                        "'pause minority'",
                        "'kill n5'",
                        "'slow all 50ms'"),
                fitted.leftOut());
        assertTrue(fitted.scenario().isLivenessJudged());
        assertEquals(new Fitting.Fitted(fitted.scenario(), List.of()), on(1).of(fitted.scenario()), "as in a replay");
    }

    @Test
    void threeNodesLoseOnlyTheFaultsOfOtherNodes() {
        assertEquals(
                faults(MIXED).stream().filter(line -> !line.equals("kill n5")).toList(),
                faults(on(3, Capability.LEADER).of(MIXED).scenario()));
    }

    @Test
    void aScenarioWithoutAnyFaultLeftIsSkipped() {
        Scenario isolated = Catalogue.scenario("isolated-leader").orElseThrow();
        assertEquals(
                "no fault of isolated-leader applies to a system of one node",
                assertThrows(Fitting.UnfitException.class, () -> on(1).of(isolated))
                        .getMessage());
    }

    @Test
    void randomScenariosKeepOnlyWhatOneNodeCanSuffer() {
        Fitting fitting = on(1, Capability.CAS, Capability.DELETE, Capability.MEMBERSHIP);
        Set<String> verbs = new HashSet<>();
        Repertoire all = Repertoire.complete(Catalogue::scenario);
        // Few walks have a stop, and fewer still one of the leader, so a second suite has no other faults to draw.
        Repertoire stops = all.withFaults(all.faults().stream()
                .filter(fault -> fault.kind() == FaultKind.STOP)
                .toList());
        List<Scenario> scenarios = Stream.of(all, stops)
                .flatMap(repertoire -> Nightly.suite(repertoire, 7, Duration.ofHours(1)).scenarios().stream())
                .toList();
        for (Scenario random : scenarios) {
            try {
                Scenario fitted = fitting.of(random).scenario();
                assertTrue(fitted.breaks());
                assertNull(fitted.misfit());
                faults(fitted).forEach(line -> verbs.add(line.split(" ", 2)[0]));
            } catch (Fitting.UnfitException skipped) {
                // Nothing is left of it.
            }
        }
        assertTrue(verbs.containsAll(Set.of("kill", "pause", "stop")), verbs::toString);
        verbs.removeAll(Set.of("kill", "pause", "stop", "restart", "roll", "strobe", "cpu", "clock"));
        verbs.removeAll(Set.of("unsync-drop", "torn-write", "slow-fsync", "disk-full", "disk-error"));
        assertEquals(Set.of(), verbs);
    }

    @Test
    void aBuiltInWorkloadRunsWithoutTheFaultsThatTheSystemLacks() {
        Set<Capability> capabilities = new HashSet<>(Capability.STANDARD);
        capabilities.removeAll(Set.of(Capability.RAFT_CONTROL, Capability.MINOS_NODE));
        Fitting.Fitted fitted = new Fitting(ReadMode.STANDARD, capabilities, Set.of())
                .of(Catalogue.scenario("counter").orElseThrow());
        assertTrue(fitted.leftOut().contains("'transfer followers'"), fitted.leftOut()::toString);
        assertTrue(fitted.scenario().breaks());
    }
}
