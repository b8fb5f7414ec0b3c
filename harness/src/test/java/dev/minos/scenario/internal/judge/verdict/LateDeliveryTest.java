package dev.minos.scenario.internal.judge.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckResult;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.Reached;
import dev.minos.scenario.internal.record.Recovery;
import dev.minos.scenario.internal.record.RunConditions;
import dev.minos.scenario.internal.record.RunRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LateDeliveryTest {
    @Test
    void aMissingElementIsUnknownIfMinosDeliveredLate() {
        RunVerdict verdict = verdict("lost-element", 5000, 1, 45.5);
        assertEquals(Conclusion.UNKNOWN, verdict.conclusion());
        assertTrue(verdict.sentence().contains("45 ms late (p99)"), verdict.sentence());
        assertEquals(Conclusion.UNKNOWN, verdict("lost-element", 200, 30, 45).conclusion());
    }

    @Test
    void aShortDelayOrAFewLateMessagesExcuseNothing() {
        assertEquals(Conclusion.VIOLATED, verdict("lost-element", 5000, 1, 19.9).conclusion());
        assertEquals(Conclusion.VIOLATED, verdict("lost-element", 200, 1, 45).conclusion());
    }

    @Test
    void noDelayExcusesAnotherAnomaly() {
        assertEquals(Conclusion.VIOLATED, verdict("duplicate-id", 5000, 30, 45).conclusion());
    }

    @Test
    void afterAFaultOnlyTheMedianCounts() {
        Window cut = new Window(
                1, "isolate n0", false, 0, 1, Map.of(), Window.Left.A_MAJORITY, new Recovery(0, Map.of()), Set.of());
        assertEquals(
                Conclusion.VIOLATED, verdict("lost-element", 5000, 1, 45, cut).conclusion());
        assertEquals(
                Conclusion.UNKNOWN, verdict("lost-element", 5000, 30, 45, cut).conclusion());
    }

    private static RunVerdict verdict(
            String anomaly, long messages, double medianMillis, double p99Millis, Window... faults) {
        CheckResult check = CheckResult.of(20, List.of(Anomaly.of(anomaly, "It is wrong.")));
        ModeResult.Subject subject = new ModeResult.Subject("client reads", "are right", null, false, false);
        ModeResult mode = Judge.result("client", subject, Expectation.KEPT, check, Judge.size(check, 1, "", 0));
        Map<String, Number> figures =
                Map.of("all-msg-count", messages, "added-delay-p50-ms", medianMillis, "added-delay-p99-ms", p99Millis);
        RunConditions conditions = new RunConditions(null, List.of(), figures, Reached.NONE);
        return Verdicts.of(
                List.of(mode),
                new RunRecord(
                        Notes.NONE, LostWrites.NONE, OnlineResult.NONE, 20, List.of(faults), List.of(), conditions));
    }
}
