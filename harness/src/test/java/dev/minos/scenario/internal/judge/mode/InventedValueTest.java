package dev.minos.scenario.internal.judge.mode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Engine;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.ScenarioFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InventedValueTest {
    private static final String SCENARIO = """
            name: invented
            description: A test.
            workload: {keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1}}]}
            time: 1s
            expect: {consistent: linearizable}
            """;

    /** So many keys lose their write. Then x is written, and one key is read once more. */
    @ParameterizedTest
    @CsvSource({"12, x, a, true", "12, x, junk, false", "1, k0, junk, false"})
    void lostWritesHideNoInventedValue(int lost, String key, String value, boolean isExcusable) {
        HistoryBuilder history = History.builder();
        for (int i = 0; i < lost; i++) {
            history.invoke(1, "write", "k" + i, "a").ok(1);
            history.in("consistent").invoke(2, "read", "k" + i).ok(2, null);
        }
        history.invoke(1, "write", "x", "a").ok(1);
        history.in("consistent").invoke(2, "read", key).ok(2, value);

        ModeResult mode = Judge.all(history.build(), ScenarioFile.parse("s.yaml", SCENARIO), Engine.AUTO)
                .get(0);

        assertEquals(ModeResult.Word.VIOLATED, mode.verdict());
        assertEquals(isExcusable, mode.anomalies().stream().allMatch(AnomalyKind::mayFollowLoss));
    }

    @ParameterizedTest
    @CsvSource({
        "wrong-count, true",
        "incompatible-order, true",
        "G0-realtime, true",
        "G1a, false",
        "reordered-appends, false",
        "unwritten-value, false",
        "lost-in-a-workload-of-a-user, false"
    })
    void noPromiseExcusesCorruptData(String anomaly, boolean isExcusable) {
        assertEquals(isExcusable, AnomalyKind.mayFollowLoss(Anomaly.of(anomaly, "It happened.")));
    }
}
