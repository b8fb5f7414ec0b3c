package dev.minos.scenario.internal.judge.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckResult;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarningsTest {
    @Test
    void aRunKeepsTheWarningsOfACheckThatPasses() {
        CheckResult check = CheckResult.of(3, List.of())
                .withWarning("an element came twice")
                .withDetail("total", List.of("9"))
                .withWarning("an element came twice");
        ModeResult mode = Judge.result(
                "default",
                new ModeResult.Subject("default reads", "are complete", null, false, false),
                Expectation.KEPT,
                check,
                Judge.size(check, 1, "test", 0));
        RunVerdict verdict = Verdicts.of(List.of(mode), RunRecord.NONE);
        assertEquals(Conclusion.EXPECTED, verdict.conclusion());
        assertEquals(List.of("an element came twice"), mode.details().get("warnings"));
        assertTrue(verdict.sentence().endsWith(". Warning: an element came twice."), verdict.sentence());
    }

    @Test
    void anAnomalyDoesNotHideAFailureOfTheStore() {
        RunVerdict verdict =
                Verdicts.of(List.of(violated("availability"), violated("echo")), failing("the replicas differ"));
        assertEquals(Cause.ANOMALY, verdict.cause());
        assertEquals(
                "Guarantee violated (echo holds). Anomaly odd: It is odd. The replicas differ. Also violated: availability.",
                verdict.sentence());
    }

    @Test
    void aCrashComesBeforeTheUnavailabilityThatItCauses() {
        RunVerdict verdict = Verdicts.of(List.of(violated("availability")), failing("node n0 exited"));
        assertEquals(Cause.SYSTEM_FAILURE, verdict.cause());
        assertEquals("Node n0 exited. Also violated: availability.", verdict.sentence());
    }

    private static RunRecord failing(String failure) {
        return RunRecord.NONE.with(Notes.of(Effect.STORE_FAILED.of(failure)));
    }

    private static ModeResult violated(String mode) {
        CheckResult check = CheckResult.of(3, List.of(new Anomaly("odd", "It is odd.", List.of())));
        return Judge.result(
                mode,
                new ModeResult.Subject(mode, "holds", null, false, false),
                Expectation.KEPT,
                check,
                Judge.size(check, 1, "test", 0));
    }
}
