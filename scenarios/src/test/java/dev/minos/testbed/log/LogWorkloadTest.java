package dev.minos.testbed.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Validity;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.WriteModeResult;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.Logs;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testbed.fit.Fitting;
import dev.minos.testbed.minos.MinosFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LogWorkloadTest {
    private static final String SCENARIO = """
            name: mine
            description: Sends and polls.
            nodes: 2
            workload:
              kind: log
              keys: 2
              clients: [{count: 2, rate: 500, mix: {send: 2, consistent-poll: 1, stale-poll: 1}}]
            warm-up: 0s
            time: 100ms
            schedule: [{wait: 100ms, until: {writes: 30, within: %s}}]
            quiet: 0s
            expect: {consistent: kept, stale: kept}
            """;

    private static final Fitting BROKER = new Fitting(
            List.of(new ReadMode("committed", Guarantee.NONE, ReadMode.Role.STRONGEST)),
            Set.of(Logs.CAPABILITY, Logs.ONLY, Capability.LEADER),
            Set.of());

    @TempDir
    private Path directory = Path.of("");

    private RunResult run(FakeBroker broker, String within) throws Exception {
        Console silent = Console.silent();
        ScenarioRun.Setup setup = new ScenarioRun.Setup(1, null, "test", (scenario, run) -> broker, silent);
        Scenario scenario = ScenarioFile.parse("mine.yaml", SCENARIO.formatted(within));
        return new ScenarioRun(scenario, setup, new RunDirectory(directory)).run();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NONE                  | EXPECTED | consistent: holds, stale: holds
            ONLY_UNRELIABLE       | EXPECTED | consistent: holds, stale: holds
            CATCHES_UP            | EXPECTED | consistent: holds, stale: holds
            EMPTY_WEAK_POLLS      | VIOLATED | stale reads on n2 miss the acknowledged send
            LOSES                 | VIOLATED | poll-skip
            DUPLICATES            | VIOLATED | duplicate-message
            REORDERS              | VIOLATED | nonmonotonic-poll
            REUSES_OFFSET         | VIOLATED | inconsistent-offsets
            STORES_REFUSED        | VIOLATED | aborted-read
            TRUNCATES_AT_ONE_NODE | VIOLATED | reads on n2 miss the acknowledged send
            POLLS_NOTHING         | VIOLATED | acknowledged writes lost
            FINAL_READ_BREAKS_OFF | VIOLATED | at n2 still fails
            REFUSES_POLLS         | VIOLATED | at n1 still fails
            LOSES_DURABLE_SENDS   | VIOLATED | lost in the write mode 'durable'
            """)
    void theVerdictNamesTheBrokersBug(FakeBroker.Bug bug, Conclusion conclusion, String words) throws Exception {
        RunResult result = run(new FakeBroker(bug), "30s");

        assertEquals(conclusion, result.conclusion(), result.sentence());
        assertTrue(result.sentence().contains(words), result.sentence());
    }

    @Test
    void aRunWithoutAnAcknowledgedSendIsUnknown() throws Exception {
        RunResult result = run(new FakeBroker(FakeBroker.Bug.REFUSES_SENDS), "200ms");

        assertEquals(Conclusion.UNKNOWN, result.conclusion(), result.sentence());
        assertTrue(result.sentence().contains("no send was acknowledged"), result.sentence());
    }

    @Test
    void theLossesOfAWeakModeAreCountedAndConvictNothingElse() throws Exception {
        FakeBroker broker = new FakeBroker(FakeBroker.Bug.LOSES_WEAK_SENDS);
        RunResult result = run(broker, "30s");

        assertEquals(Conclusion.EXPECTED, result.conclusion(), result.sentence());
        assertTrue(broker.dropped() > 0);
        assertEquals(
                List.of(0L, broker.dropped()),
                result.lostWrites().modes().stream().map(WriteModeResult::lost).toList());
    }

    @Test
    void noLossIsClaimedWhileANodeWithholdsItsLog() throws Exception {
        RunResult result = run(new FakeBroker(FakeBroker.Bug.WITHHOLDS_WEAK_LOGS), "30s");

        WriteModeResult weak = result.lostWrites().modes().get(1);
        assertEquals(0, weak.lost());
        assertTrue(weak.checked() < weak.acknowledged(), weak.text());
    }

    @Test
    void aBuiltInScenarioOfRegistersKeepsItsFaultsOnAStoreWithOnlyLogs() {
        Scenario builtIn = Catalogue.scenario("isolated-leader").orElseThrow();
        Scenario fitted = BROKER.of(builtIn).scenario();

        assertEquals(builtIn.schedule(), fitted.schedule());
        assertEquals("[send, committed-poll]", fitted.workload().operations().toString());
        assertEquals(Map.of("committed", Expectation.KEPT), fitted.expectations());
        // As a replay does.
        Scenario reread = ScenarioFile.parse("scenario.yaml", ScenarioYaml.text(fitted));
        assertEquals(
                ScenarioYaml.text(fitted), ScenarioYaml.text(BROKER.of(reread).scenario()));
    }

    @ParameterizedTest
    @CsvSource({"POLLS_NOTHING, INVALID", "CATCHES_UP, VALID"})
    void theHistoryAloneShowsWhetherATailWasLost(FakeBroker.Bug bug, Validity expected) throws Exception {
        run(new FakeBroker(bug), "30s");

        History history = Histories.read(directory.resolve("history.jsonl"));
        CheckContext context = new CheckContext("consistent", null, Guarantee.NONE, 2, CheckOptions.defaults());
        assertEquals(expected, LogWorkload.checkLogs(history, context).validity());
    }

    @Test
    void otherWorkloadsAndOtherStoresDoNotFit() {
        Scenario own =
                ScenarioFile.parse("mine.yaml", Catalogue.source("healthy").replace("name: healthy", "name: own"));
        for (Scenario scenario : List.of(own, Catalogue.scenario("set").orElseThrow())) {
            String why = assertThrows(Fitting.UnfitException.class, () -> BROKER.of(scenario))
                    .getMessage();
            assertTrue(String.valueOf(why).endsWith("this system has only logs"), why);
        }
        Scenario log = Catalogue.scenario("log").orElseThrow();
        assertThrows(Fitting.UnfitException.class, () -> new Fitting(new MinosFactory()).of(log));
    }
}
