package dev.minos.scenario.internal.judge.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Check;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.judge.service.Traffic;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RunRulesTest {

    @Test
    void aCheckThatDidNotFinishHasNotPassed() {
        FinishedRuns run = calm();
        assertEquals(Check.Status.PASSED, status(run, Checks.CRASHES));
        assertEquals(Check.Status.NOT_MADE, status(run, Checks.CONVERGENCE));

        run.interrupted = true;
        assertEquals(Check.Status.NOT_MADE, status(run, Checks.CRASHES));
        run.doubtful = List.of(Effect.STORE_FAILED.of("the log of n1 reports a crash"));
        assertFalse(run.judged().has(Effect.STORE_FAILED));
        assertTrue(run.judged().remarks().endsWith("the log of n1 reports a crash."));
    }

    @Test
    void theDeathOfAnErlangProcessIsQuotedAndFailsNoRun() {
        FinishedRuns run = calm();
        run.processDeaths = List.of("line 6 of n1: ** {{badmatch,error},");
        assertFalse(run.judged().has(Effect.STORE_FAILED));
        assertTrue(run.judged().remarks().contains("badmatch"));
        assertEquals(
                Clause.Kind.PROCESS_DIED, run.judged().with(Effect.FACT).get(0).kind());
    }

    private static FinishedRuns calm() {
        Scenario scenario = ScenarioFile.parse(
                "calm.yaml",
                "name: calm\ndescription: No faults.\nnodes: 3\nworkload: {keys: 1, clients: [{count: 3, mix: {write: 1, strongest-read: 1}}]}\n"
                        + "time: 1s\nexpect: {strongest: linearizable}\n");
        return FinishedRuns.of(scenario, new Traffic(Map.of(), List.of()));
    }

    private static Check.Status status(FinishedRuns run, String check) {
        return run.judged().checks().stream()
                .filter(one -> one.name().equals(check))
                .findFirst()
                .orElseThrow()
                .status();
    }
}
