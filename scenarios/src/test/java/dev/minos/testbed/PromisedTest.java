package dev.minos.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.search.Scope;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.system.Capability;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.yaml.FileMistakeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PromisedTest {
    private static final String STORE = """
            name: store
            description: It is never started.
            command: [sh, '{http}']
            status: {get: /status%s}
            requests:
              read: {consistent: {get: '/{key}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}}
              write: {put: '/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
            """;
    static final String LED = STORE.formatted(", id: /id, leader: /leader");

    @TempDir
    Path directory;

    private Place place(String text) throws IOException {
        return Places.of(
                Files.writeString(directory.resolve("store.yaml"), text).toString());
    }

    private Suite fitted(String text, String name) throws IOException {
        Place place = place(text);
        return Testbed.fitted(Testbed.suite(List.of(name), place), List.of(name), place, line -> {});
    }

    @Test
    void aSearchAnnouncesWhatThePromisesRuleOutButNotWhatTheUserDid() throws IOException {
        Place place = place(LED + "promises: {survives: [failover]}");
        Systems systems = (scenario, run) -> {
            throw new IOException("never started");
        };
        Scope scope = new Scope(
                SearchedPlace.of(place, systems, 3, Set.of(), ""),
                new Scope.Wish(
                        WorkloadSource.builtIn(Catalogue::scenario),
                        Map.of(FaultFamily.CLOCK, "unwanted"),
                        false,
                        Set.of()));

        List<String> announced = scope.notableOmissions();
        assertTrue(announced.stream().anyMatch(line -> line.startsWith("unsync-drop")), announced::toString);
        assertTrue(scope.entry().omitted().containsAll(announced));
        assertTrue(scope.entry().omitted().stream().anyMatch(line -> line.endsWith(": unwanted")));
        assertFalse(announced.stream().anyMatch(line -> line.endsWith(": unwanted")));
    }

    @Test
    void onlyAStoreThatSaysSoExpiresByTheWallClock() throws IOException {
        Capability disclaimer = Capability.EXPIRES_BY_WALL_CLOCK;
        assertFalse(place(LED).fitting().capabilities().contains(disclaimer));
        assertFalse(place(LED + "promises: {expires: monotonic}")
                .fitting()
                .capabilities()
                .contains(disclaimer));
        assertTrue(place(LED + "promises: {expires: wall-clock}")
                .fitting()
                .capabilities()
                .contains(disclaimer));
        Exception wrong = assertThrows(Exception.class, () -> place(LED + "promises: {expires: wallclock}"));
        assertTrue(String.valueOf(wrong.getMessage()).contains("wall-clock"), wrong.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"quick", "machine"})
    void nothingIsSkippedForLackOfALeader(String suite) throws IOException {
        assertEquals(Map.of(), fitted(STORE.formatted(""), suite).skipped());
        assertEquals(Map.of(), fitted(LED + "sharded: true", suite).skipped());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash           | quick       | healthy isolated-follower slow-links kill-all
            ''              | quick       | healthy isolated-follower slow-links
            failover, crash | machine     | failing-disk clock-skew lossy-links
            ''              | kill-leader | kill-leader
            """)
    void aSuiteStaysWithinThePromisesAndANamedScenarioDoesNot(String survives, String name, String run)
            throws IOException {
        Suite suite = fitted(LED + "promises: {survives: [" + survives + "]}", name);
        assertEquals(run, suite.scenarios().stream().map(Scenario::name).collect(Collectors.joining(" ")));
        suite.skipped().values().forEach(reason -> assertTrue(reason.contains("--hold-to"), reason));
    }

    @Test
    void aWorkloadThatLosesAllItsFaultsGetsOthers() throws IOException {
        Scenario set = Promised.within(
                Catalogue.scenario("set").orElseThrow(), place(LED + "promises: {survives: [crash]}"), line -> {});
        assertEquals(List.of(Fault.parse("kill all")), set.faults());
    }

    @Test
    void anyFileOfAnotherStoreCanBeTorn() throws IOException {
        assertEquals(
                "torn-write leader",
                fitted(LED, "torn-write").scenarios().get(0).faults().get(0).line());
    }

    @Test
    void aStoreCanBeHeldToMoreAndTheRunRecordsThat() throws IOException {
        Scenario held = ScenarioBuilder.of(
                Catalogue.scenario("kill-leader").orElseThrow(), draft -> draft.holdTo = Set.of("failover"));
        assertEquals(held, Promised.within(held, place(LED + "promises: {survives: []}"), line -> {}));
        assertEquals(
                held.holdTo(),
                ScenarioFile.parse("again.yaml", ScenarioYaml.text(held)).holdTo());
    }

    @Test
    void crashesThatMayOverlapCountTogether() throws IOException {
        Scenario drawn = ScenarioBuilder.of(Catalogue.scenario("latecomer").orElseThrow(), draft -> {
            draft.generated = true;
            draft.plan = Plan.parse(List.of("0s +2s kill n1", "1s +2s kill n2", "2s +1s pause all"));
        });
        assertEquals(
                List.of("0s +2s kill n1", "2s +1s pause all"),
                Promised.within(drawn, place(LED + "promises: {survives: [failover]}"), line -> {})
                        .plan()
                        .lines());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            serves: majorty                      | nodes: 3        | Did you mean 'majority'
            survives: [crsh]                     | nodes: 3        | Did you mean 'crash'
            survive: [crash]                     | nodes: 3        | Did you mean 'survives'
            survives: [power-failure]            | nodes: 3        | Add 'crash'
            serves: leader, survives: [failover] | nodes: 3        | no failover to survive
            serves: all, tolerates: 1            | nodes: 3        | Give either
            tolerates: 3                         | nodes: 3        | leaves no node
            serves: majority                     | failover: false | contradicts
            """)
    void aWrongPromiseNamesItsLine(String promises, String more, String words) {
        String message = assertThrows(
                        FileMistakeException.class, () -> place(LED + "promises: {" + promises + "}\n" + more))
                .getMessage();
        assertTrue(message != null && message.contains("store.yaml:8") && message.contains(words), message);
    }

    @Test
    void aSearchNamesTheWorkloadsThatTheUserLeftOut() throws IOException {
        Systems systems = (scenario, run) -> {
            throw new IOException("never started");
        };
        Scope scope = new Scope(
                SearchedPlace.of(place(LED), systems, 3, Set.of(), ""),
                new Scope.Wish(
                        WorkloadSource.builtIn(Catalogue::scenario), Map.of(), false, Set.of(), Set.of("locks")));

        assertTrue(
                scope.entry().omitted().contains("workload locks: --workload leaves it out"),
                scope.entry().omitted()::toString);
    }
}
