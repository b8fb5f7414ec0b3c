package dev.minos.testbed.fit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Failpoint;
import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.RaftFault;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.strategy.Nightly;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.testbed.Store;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testbed.minos.MinosFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class FittingTest {
    private static final Scenario SCENARIO = ours("isolated-leader");

    private static Scenario ours(String name) {
        return Catalogue.scenario(name).orElseThrow();
    }

    private static Fitting with(Set<String> modes, String... options) {
        return new Fitting(
                ReadMode.ofNames(modes), Set.of(Capability.DELETE, Capability.CAS, Capability.LEADER), Set.of(options));
    }

    private static Fitting withAll(String... options) {
        return with(Set.of("default", "consistent", "stale"), options);
    }

    @Test
    void whatASystemDoesNotHaveIsLeftOutAndTold() {
        Fitting.Fitted fitted = new Fitting(
                        ReadMode.ofNames(Set.of("consistent", "stale")),
                        Set.of(Capability.CAS, Capability.LEADER),
                        Set.of())
                .of(SCENARIO);
        assertEquals(Set.of("consistent", "stale"), fitted.scenario().workload().modes());
        assertEquals(
                Set.of("delete", "default-read", "node option election-timeout", "node option leader-lease"),
                Set.copyOf(fitted.leftOut()));
        assertEquals(4, fitted.leftOut().size());
        assertEquals(
                Map.of("consistent", Expectation.LINEARIZABLE, "stale", Expectation.ANY),
                fitted.scenario().expectations());
        assertNull(fitted.scenario().until());
        assertEquals(Map.of(), fitted.scenario().nodeOptions());
    }

    @Test
    void aPlanDoesNotRunWithoutAnOperationThatItNames() {
        Set<Capability> capabilities = new HashSet<>(withAll().capabilities());
        capabilities.add(Capability.ofOperation("compact"));
        Fitting system = new Fitting(withAll().readModes(), capabilities, Set.of());
        Plan right = Plan.parse(List.of("0s +1s admin compact n1", "with 5ms +1s kill n1"));
        assertEquals(
                right, system.of(SCENARIO.following("own", right)).scenario().plan());

        Plan misspelled = Plan.parse(List.of("0s +1s admin compat n1", "with 5ms +1s kill n1"));
        assertEquals(
                "'admin compat n1' of own needs 'compat' under 'operations' in the system file",
                assertThrows(Fitting.UnfitException.class, () -> system.of(SCENARIO.following("own", misspelled)))
                        .getMessage());
    }

    @Test
    void whatMinosNodesGetWrongIsNotExpectedOfOthers() {
        Fitting.Fitted fitted = withAll("election-timeout").of(SCENARIO);
        assertEquals(List.of("node option leader-lease", "the expected violation in default reads"), fitted.leftOut());
        assertEquals(Expectation.ANY, fitted.scenario().expected("default"));
        assertEquals(SCENARIO.workload(), fitted.scenario().workload());
    }

    @Test
    void defaultReadsOfMinosNodesMayBeStaleOnlyWithOptionsThatAllowIt() {
        Fitting minos = new Store.Minos().fitting();
        Scenario halves = ours("halves");
        assertEquals(Expectation.LINEARIZABLE, minos.of(halves).scenario().expected("default"));
        assertEquals(Expectation.KEPT, minos.of(ours("set")).scenario().expected("default"));
        assertEquals(
                Expectation.ANY,
                new Fitting(new MinosFactory()).of(halves).scenario().expected("default"));
        Map.of("leader-lease", "500ms", "upgrade-to", "other", "consistent-reads", "ratis")
                .forEach((option, value) -> {
                    Scenario with = ScenarioBuilder.of(halves, draft -> draft.nodeOptions = Map.of(option, value));
                    assertEquals(Expectation.ANY, minos.of(with).scenario().expected("default"), option);
                });
    }

    @Test
    void whatAUsersOwnScenarioExpectsAndWantsToSeeStays() {
        Scenario own = ScenarioFile.parse("own.yaml", """
                name: own
                description: Stale reads are to be seen, and a line in the log.
                workload: {keys: 1, clients: [{count: 1, mix: {write: 1, stale-read: 1, consistent-read: 1}}]}
                time: 1s
                evidence: [installed a snapshot]
                expect: {consistent: linearizable, stale: violation}
                """);
        Fitting.Fitted fitted = withAll().of(own);
        assertEquals(List.of(), fitted.leftOut());
        assertEquals(own, fitted.scenario());
    }

    @Test
    void aScenarioThatCouldNotShowItsPointIsNotRun() {
        for (String name : List.of("snapshots", "transfer", "membership", "slow-disk", "groups", "listener")) {
            Scenario scenario = ours(name);
            Fitting.UnfitException e =
                    assertThrows(Fitting.UnfitException.class, () -> withAll().of(scenario), name);
            assertTrue(String.valueOf(e.getMessage()).contains(name), e.getMessage());
        }
    }

    @Test
    void whereNobodySaysWhoLeadsNothingIsAimedAtTheLeader() {
        Fitting hidden = new Fitting(ReadMode.STANDARD, Set.of(Capability.DELETE, Capability.CAS), Set.of());
        Scenario own = ScenarioBuilder.of(SCENARIO, draft -> draft.name = "own");
        assertThrows(Fitting.UnfitException.class, () -> hidden.of(own));
        assertEquals(
                "cut next>all",
                hidden.of(ours("mute-leader")).scenario().faults().get(0).line());
        assertEquals(
                ours("halves").schedule(), hidden.of(ours("halves")).scenario().schedule());
    }

    @Test
    void whatIsDrawnIsRunWithoutTheFaultsThatNeedOurNodes() {
        List<Scenario> drawn =
                Nightly.suite(Repertoire.complete(Catalogue::scenario), 1, Duration.ofHours(1)).scenarios().stream()
                        .filter(scenario -> scenario.workload().kind().needs().isEmpty())
                        .toList();
        int left = 0;
        for (Scenario scenario : drawn) {
            if (scenario.plan().steps().stream().allMatch(step -> needsOurNodes(step.fault()))) {
                assertThrows(Fitting.UnfitException.class, () -> withAll().of(scenario));
                continue;
            }
            List<String> leftOut = withAll().of(scenario).leftOut();
            scenario.plan().steps().stream()
                    .filter(step -> needsOurNodes(step.fault()))
                    .forEach(step ->
                            assertTrue(leftOut.contains("'" + step.fault().line() + "'"), leftOut::toString));
            for (Plan.Step step : withAll().of(scenario).scenario().plan().steps()) {
                assertFalse(needsOurNodes(step.fault()), step.toString());
                left++;
            }
        }
        assertTrue(left > drawn.size(), "almost nothing is left");
    }

    private static boolean needsOurNodes(Fault fault) {
        return fault instanceof RaftFault
                || fault instanceof Failpoint
                || fault.line().startsWith("wipe ");
    }

    @Test
    void aWorkloadThatNeedsMoreThanASystemHasIsRefusedInASentence() {
        Fitting all = withAll();
        for (WorkloadKind kind : WorkloadKinds.load().usable()) {
            if (!kind.missing(all.capabilities()).isEmpty()) {
                Scenario scenario = Catalogue.scenario(kind.word()).orElseThrow();
                Fitting.UnfitException e =
                        assertThrows(Fitting.UnfitException.class, () -> all.of(scenario), kind.word());
                String message = String.valueOf(e.getMessage());
                assertTrue(
                        message.startsWith(
                                "the workload '" + kind.word() + "' of " + kind.word() + " needs the capabilit"),
                        message);
                for (Capability capability : kind.needs()) {
                    assertEquals(
                            !all.capabilities().contains(capability),
                            message.matches(".*capabilit.* " + capability + ",.*"),
                            message);
                }
            }
        }
    }

    @Test
    void whoHasOneKindOfReadWantsToKnowWhetherItIsLinearizable() {
        Fitting.Fitted fitted = with(Set.of("default"), "election-timeout").of(SCENARIO);
        assertEquals(
                Map.of("default", Expectation.LINEARIZABLE), fitted.scenario().expectations());
        assertTrue(
                fitted.leftOut().contains("the final comparison of replicas (it needs a node-local read mode)"),
                fitted::toString);
        Fitting stale = with(Set.of("stale"));
        assertThrows(Fitting.UnfitException.class, () -> stale.of(SCENARIO));
    }

    @Test
    void aScenarioWithoutReadsIsNone() {
        Fitting writesOnly = with(Set.of());
        assertThrows(Fitting.UnfitException.class, () -> writesOnly.of(SCENARIO));
    }
}
