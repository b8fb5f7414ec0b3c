package dev.minos.scenario.internal.describe.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Validity;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.WorkloadKind;
import dev.minos.system.Guarantee;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CounterWorkloadTest {
    private final HistoryBuilder history = History.builder();

    @Test
    void twoAddsThatSwappedTheSameNumberAreALostUpdate() {
        add(0, 1);
        add(0, 1);
        Anomaly anomaly = checkReading(1).anomalies().get(0);
        assertEquals("wrong-count", anomaly.name());
        assertTrue(anomaly.description().startsWith("An update was lost"), anomaly.description());
        assertEquals(List.of(0, 2), anomaly.operations());
    }

    @Test
    void aNumberThatCameBackProvesNoLoss() {
        add(0, 1);
        add(1, 0);
        add(0, 1);
        assertFalse(checkReading(0).anomalies().get(0).description().contains("lost"));
    }

    @Test
    void theRequestsDoNotChangeAVerdict() {
        add(0, 1);
        add(0, 1);
        assertEquals(Validity.VALID, checkReading(2).validity());
    }

    @ParameterizedTest
    @CsvSource({"0, wrong-count", "2, wrong-count", "3, unwritten-value"})
    void noLossExplainsACountAboveTheAddsSoFar(long count, String name) {
        add(0, 1);
        history.invoke(3, "add", "c0", 1L).info(3);
        history.invoke(1, "add", "c0", 1L).fail(1);
        history.in("consistent").invoke(2, "read", "c0").ok(2, 0L);
        history.in("consistent").invoke(2, "read", "c0").ok(2, count);
        add(2, 3);
        assertEquals(name, checkReading(3).anomalies().get(0).name());
    }

    private void add(long from, long to) {
        history.invoke(1, "add", "c0", to - from).ok(1, Map.of("cas", List.of(from, to)));
    }

    private CheckResult checkReading(long value) {
        history.in("consistent").invoke(2, "read", "c0").ok(2, value);
        CheckContext context = new CheckContext("consistent", null, Guarantee.NONE, 1, CheckOptions.defaults());
        return WorkloadKind.of(new CounterWorkload()).check(history.build(), context);
    }
}
