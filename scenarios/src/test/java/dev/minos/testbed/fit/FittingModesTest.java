package dev.minos.testbed.fit;

import static dev.minos.scenario.Expectation.ANY;
import static dev.minos.scenario.Expectation.KEPT;
import static dev.minos.scenario.Expectation.LINEARIZABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Expectation;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.strategy.Nightly;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.ReadMode.Role;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testbed.minos.MinosFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How scenarios are adapted to read modes and capabilities that a system declares under its own names. */
final class FittingModesTest {
    private static final ReadMode QUORUM = new ReadMode("quorum", Guarantee.LINEARIZABLE, Role.STRONGEST);
    private static final ReadMode LEASE = new ReadMode("lease", Guarantee.LINEARIZABLE, Role.LEADER_LOCAL);
    private static final ReadMode WEAK = new ReadMode("weak", Guarantee.NONE, Role.LEADER_LOCAL);
    private static final ReadMode LOCAL = new ReadMode("local", Guarantee.SEQUENTIAL, Role.NODE_LOCAL);
    private static final ReadMode CACHED = new ReadMode("cached", Guarantee.EVENTUAL, Role.OTHER);

    private static Fitting with(ReadMode... modes) {
        return without(Capability.MINOS_NODE, modes);
    }

    private static Fitting without(Capability capability, ReadMode... modes) {
        Set<Capability> capabilities = new HashSet<>(Capability.STANDARD);
        capabilities.removeAll(List.of(Capability.MINOS_NODE, capability));
        return new Fitting(List.of(modes), capabilities, Set.of());
    }

    private static Scenario builtIn(String name) {
        return Catalogue.scenario(name).orElseThrow();
    }

    private static Scenario own(String reads, String expect) {
        return ScenarioFile.parse("own.yaml", """
                name: own
                description: A user's.
                workload: {keys: 1, clients: [{count: 1, mix: {write: 1, %s}}]}
                time: 1s
                expect: {%s}
                """.formatted(reads, expect));
    }

    private static Map<String, Expectation> expected(Scenario scenario, ReadMode... modes) {
        Scenario fitted = with(modes).of(scenario).scenario();
        assertEquals(fitted.workload().modes(), fitted.expectations().keySet());
        return fitted.expectations();
    }

    /** Minos' own nodes have no logs. */
    private static List<Scenario> withoutLogs() {
        return Catalogue.scenarios().stream()
                .filter(scenario -> !scenario.name().equals("log"))
                .toList();
    }

    @Test
    void everyScenarioRunsUnchangedOnMinosNodes() {
        Fitting minos = new Fitting(new MinosFactory());
        List<Scenario> scenarios = new ArrayList<>(withoutLogs());
        scenarios.addAll(Nightly.suite(Repertoire.complete(Catalogue::scenario), 1, Duration.ofMinutes(30))
                .scenarios());
        for (Scenario scenario : scenarios) {
            assertEquals(new Fitting.Fitted(scenario, List.of()), minos.of(scenario));
        }
    }

    @Test
    void aCopyOfABuiltInFileWithItsRoleWordsIsFittedLikeTheOriginal() throws IOException {
        Fitting minos = new Fitting(new MinosFactory());
        for (Scenario scenario : withoutLogs()) {
            assertEquals(scenario, minos.of(copy(scenario.name())).scenario());
        }
        Fitting other = with(QUORUM, WEAK, LOCAL, CACHED);
        for (String name : List.of("healthy", "isolated-leader", "soak", "pages")) {
            assertTrue(copy(name).workload().readModes().contains("strongest"), name);
            assertEquals(other.of(builtIn(name)), other.of(copy(name)));
        }
    }

    @Test
    void aModeThatClaimsReadAfterWriteIsHeldToThatInOnesOwnScenarioToo() {
        Fitting store = with(new ReadMode("quorum", Guarantee.READ_AFTER_WRITE, Role.STRONGEST));
        Scenario set = ScenarioFile.parse("own.yaml", """
                name: own
                description: A user's.
                workload: {kind: set, keys: 1, clients: [{count: 1, mix: {add: 1, strongest-read: 1}}]}
                time: 1s
                expect: {strongest: kept}
                """);
        for (Scenario scenario : List.of(set, own("strongest-read: 1", "strongest: linearizable"))) {
            Fitting.Fitted fitted = store.of(scenario);
            assertEquals(Map.of("quorum", ANY), fitted.scenario().expectations());
            assertTrue(
                    fitted.leftOut().stream().noneMatch(text -> text.contains("must be linearizable")),
                    fitted.leftOut()::toString);
        }
    }

    private static Scenario copy(String name) throws IOException {
        return ScenarioFile.read(Path.of("builtin", name + ".yaml"));
    }

    @Test
    void rolesBecomeTheSystemsNamesAndTheResultCanBeReadAgain() {
        Scenario fitted =
                with(QUORUM, WEAK, LOCAL).of(builtIn("isolated-leader")).scenario();
        assertEquals(Map.of("quorum", LINEARIZABLE, "weak", ANY, "local", ANY), fitted.expectations());
        assertEquals("weak", fitted.until());
        String text = ScenarioYaml.text(fitted);
        assertEquals(text, ScenarioYaml.text(ScenarioFile.parse("scenario.yaml", text)));
        assertEquals(
                Set.of("quorum"),
                with(QUORUM, LOCAL).of(builtIn("soak")).scenario().stopAt());
    }

    @Test
    void aClaimOfLinearizabilityIsHeldInEveryRole() {
        assertEquals(
                LINEARIZABLE,
                expected(builtIn("isolated-leader"), QUORUM, LEASE).get("lease"));
        assertEquals(LINEARIZABLE, expected(builtIn("halves"), QUORUM, LEASE).get("lease"));
        assertEquals(KEPT, expected(builtIn("pages"), QUORUM, LEASE).get("lease"));
        assertEquals(
                Set.of("quorum", "lease"),
                with(QUORUM, LEASE).of(builtIn("soak")).scenario().stopAt());
    }

    @Test
    void nothingMoreIsRequiredThanAModeClaims() {
        ReadMode sync = new ReadMode("sync", Guarantee.SEQUENTIAL, Role.STRONGEST);
        assertEquals(Map.of("sync", ANY, "local", ANY), expected(builtIn("halves"), sync, LOCAL));
        assertTrue(with(sync).of(builtIn("halves")).leftOut().toString().contains("do not fail the run"));
        // A built-in scenario means the role, even if the system uses that role's standard name for another.
        ReadMode plain = new ReadMode("default", Guarantee.SEQUENTIAL, Role.NODE_LOCAL);
        assertEquals(Map.of("quorum", LINEARIZABLE, "default", ANY), expected(builtIn("healthy"), QUORUM, plain));
        assertEquals(LINEARIZABLE, expected(builtIn("healthy"), QUORUM, WEAK).get("weak"));
    }

    @Test
    void modesWithoutAWordGetReaders() {
        ReadMode log = new ReadMode("log", Guarantee.LINEARIZABLE, Role.STRONGEST);
        assertEquals(
                Map.of("quorum", LINEARIZABLE, "log", LINEARIZABLE, "cached", ANY),
                expected(builtIn("halves"), QUORUM, log, CACHED));
        assertEquals(
                Map.of("quorum", LINEARIZABLE, "log", LINEARIZABLE, "fencing", KEPT),
                expected(builtIn("lock"), QUORUM, log, CACHED));
    }

    @Test
    void aScenarioThatNamesModesGetsWhatItSays() {
        Scenario scenario = own("lease-read: 1, local-read: 1", "lease: any, local: linearizable");
        assertEquals(Map.of("lease", ANY, "local", LINEARIZABLE), expected(scenario, QUORUM, LEASE, LOCAL, CACHED));
    }

    @Test
    void standardNamesStandForTheirRoles() {
        Scenario scenario = own("consistent-read: 1, stale-read: 1", "consistent: linearizable, stale: violation");
        assertEquals(
                Map.of("quorum", LINEARIZABLE, "local", Expectation.VIOLATION),
                expected(scenario, QUORUM, LOCAL, CACHED));
    }

    @Test
    void aGeneratedScenarioIsFittedAlikeUnderAnyDescription() {
        String text = """
                name: drawn
                description: %s
                generated: true
                workload: {keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1, default-read: 1}}]}
                time: 1s
                expect: {consistent: linearizable, default: any}
                """;
        for (String description : List.of("Random faults, clients and settings.", "The bug of last week.")) {
            assertEquals(
                    Map.of("quorum", LINEARIZABLE, "lease", LINEARIZABLE, "cached", ANY),
                    expected(ScenarioFile.parse("finding.yaml", text.formatted(description)), QUORUM, LEASE, CACHED));
        }
    }

    @Test
    void twoWordsForOneModeAddTheirWeights() {
        Scenario scenario = own("strongest-read: 2, quorum-read: 3", "quorum: any, strongest: linearizable");
        Scenario fitted = with(QUORUM).of(scenario).scenario();
        assertEquals(Map.of("quorum", LINEARIZABLE), fitted.expectations());
        assertEquals(5, fitted.workload().groups().get(0).mix().get(new OperationKind("read", "quorum")));
    }

    @Test
    void anUnknownModeIsRefusedAndNotLeftOut() {
        Scenario scenario = own("quorum-read: 1, locl-read: 1", "quorum: linearizable, locl: any");
        assertUnfit("Did you mean 'local'?", with(QUORUM, LOCAL), scenario);
        ReadMode page = new ReadMode("page", Guarantee.NONE, Role.OTHER);
        assertUnfit("a result named 'page'", with(QUORUM, page), builtIn("pages"));
    }

    @Test
    void theTransactionsOfEachModeAreHeldToItsClaim() {
        ReadMode snapshot = new ReadMode("snapshot", Guarantee.SNAPSHOT_ISOLATION, Role.STRONGEST);
        ReadMode committed = new ReadMode("committed", Guarantee.READ_COMMITTED, Role.OTHER);
        Scenario stale = builtIn("stale-transactions");
        assertEquals(
                Map.of("snapshot", KEPT, "committed", KEPT, "local", Expectation.ANY),
                expected(stale, snapshot, committed, LOCAL));
        assertEquals(Map.of(), with(snapshot).of(stale).scenario().workload().levels());
        assertEquals(Map.of("snapshot", KEPT), expected(builtIn("bank"), snapshot));
        assertEquals(
                Map.of("committed", Expectation.ANY),
                expected(builtIn("bank"), new ReadMode("committed", Guarantee.READ_COMMITTED, Role.STRONGEST)));

        String copy = ScenarioYaml.text(builtIn("list-append")).replace(": strict-serializable", ": serializable");
        assertEquals(
                Map.of("snapshot", "serializable"),
                with(snapshot)
                        .of(ScenarioFile.parse("copy.yaml", copy))
                        .scenario()
                        .workload()
                        .levels());
    }

    @Test
    void everyIsolationLevelGetsAsManyClientsAsTheStrongestUnlessThoseRunInAClosedLoop() {
        Fitting fitting = with(
                new ReadMode("serial", Guarantee.SERIALIZABLE, Role.STRONGEST),
                new ReadMode("committed", Guarantee.READ_COMMITTED, Role.OTHER),
                LOCAL);
        Scenario isolation = fitting.of(builtIn("isolation").withNodes(1)).scenario();
        assertEquals(Map.of("serial", KEPT, "committed", KEPT), isolation.expectations());
        assertEquals(16, isolation.workload().clients());
        assertEquals(
                Map.of("serial", KEPT),
                fitting.of(builtIn("write-skew")).scenario().expectations());
    }

    @Test
    void aSystemWithOnlyTransactionsSkipsTheOtherWorkloads() {
        Fitting fitting =
                new Fitting(List.of(QUORUM), Set.of(Capability.TRANSACTIONS, Capability.TRANSACTIONS_ONLY), Set.of());
        assertUnfit("has only transactions", fitting, builtIn("healthy"));
        assertEquals(
                Map.of("quorum", KEPT),
                fitting.of(builtIn("isolation")).scenario().expectations());
    }

    @Test
    void eachCapabilityIsNeededSeparately() {
        assertUnfit("capability watch", without(Capability.WATCH, QUORUM), builtIn("watch"));
        assertUnfit("capability membership", without(Capability.MEMBERSHIP, QUORUM), builtIn("membership"));
        assertUnfit("capability raft-control", without(Capability.RAFT_CONTROL, QUORUM), builtIn("transfer"));
        for (String name : List.of("counter", "pages", "transfer")) {
            Scenario scenario = builtIn(name);
            assertEquals(
                    scenario.schedule(),
                    without(Capability.WATCH, QUORUM).of(scenario).scenario().schedule());
        }
    }

    private static void assertUnfit(String words, Fitting fitting, Scenario scenario) {
        String message = assertThrows(Fitting.UnfitException.class, () -> fitting.of(scenario))
                .getMessage();
        assertTrue(String.valueOf(message).contains(words), message);
    }

    @Test
    void theBoundOfARoleFollowsItsModeIntoTheRecordedFile() {
        Scenario written = ScenarioFile.parse("s.yaml", """
                name: bounded
                description: Reads with a bound.
                workload:
                  keys: 1
                  clients: [{count: 1, rate: 1, mix: {write: 1, consistent-read: 1, leader-local-read: 1}}]
                time: 1s
                expect: {consistent: linearizable, leader-local: any}
                max-staleness: {leader-local: 2s}
                """);
        Scenario fitted = new Fitting(new MinosFactory()).of(written).scenario();

        assertEquals(
                Map.of("default", Duration.ofSeconds(2)),
                ScenarioFile.parse("s.yaml", ScenarioYaml.text(fitted))
                        .workload()
                        .maxStaleness());
    }
}
